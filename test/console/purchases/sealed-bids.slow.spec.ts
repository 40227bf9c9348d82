import { moveClock } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { found } from '../../support/scenes/village';
import { demanded } from '../../support/scenes/tender';
import { flawsOf, withScript } from '../browser/browser';
import { choose, menuEntries, newPage, paper, send, signIn, type Page } from '../driver';
import { chooseInRow, correct } from './correcting';

const names = ['Gojam Grain', 'Metema House', 'Wollo Seed'];

test('Suppliers send sealed bids from their phones, and two officers open and rank them', async () => {
  const suppliers: Page[] = [];
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 3);
  for (const name of names) await village.by.coordinator.does('registerSupplier', { name });
  const purchase = `${server.url}/village/purchases/${await demanded(village)}`;
  const [coordinator, approver] = await signIn(server, village, [village.by.coordinator, village.by.approver]);

  /** The messages that the page lets an officer send, in the order of the suppliers. */
  const messages = async (page: Page): Promise<string[]> => {
    await page.goto(purchase);
    const buttons = await page.getByRole('link', { name: 'WhatsApp' }).all();
    const links = await Promise.all(buttons.map((link) => link.getAttribute('href')));
    return links.map((href) => new URL(href!).searchParams.get('text')!);
  };
  const halves = async (page: Page) => (await messages(page)).map((text) => /http\S+$/.exec(text)![0]);

  await step('begin with an invitation by two officers, who send each supplier half of its link', async () => {
    await coordinator.goto(purchase);
    await coordinator.getByText('Ask suppliers for sealed bids').click();
    for (const box of await coordinator.locator('[name=supplierIds]').all()) await box.check();
    await send(coordinator, 'Prepare invitation', {
      'Where and when to deliver': 'Our store, first week of March',
      'Deadline for bids': '2026-01-14T18:00',
    });
    expect(await halves(coordinator)).toEqual([]);
    await approver.goto(purchase);
    await send(approver, 'Approve');
    const first = await halves(coordinator);
    const second = await halves(approver);
    expect([first.length, second.length]).toEqual([4, 4]);
    await coordinator.goto(`${server.url}/village`);
    await coordinator.getByText('Send the suppliers their links').waitFor();
    await approver.goto(purchase);
    await approver.getByText('the half of the link that Almaz sends').waitFor();
    for (const page of [coordinator, approver]) {
      await page.goto(purchase);
      await send(page, 'Mark links as sent');
    }
    expect(await approver.getByText('the half of the link').count()).toBe(0);
    await coordinator.goto(purchase);
    await send(coordinator, 'Propose the new deadline', { 'Deadline for bids': '2026-01-12T18:00' });
    await approver.goto(purchase);
    await send(approver, 'Approve');
    await coordinator.goto(`${server.url}/village`);
    await coordinator.getByText('Tell the suppliers the new deadline').waitFor();
    expect(await coordinator.getByText('Send the suppliers their links').count()).toBe(0);
    expect((await messages(coordinator)).filter((text) => text.includes('now close 12 January'))).toHaveLength(4);
    expect(await coordinator.getByText('Jointly can’t reach this supplier').count()).toBe(4);
    await send(coordinator, 'Mark as told');
    expect(await coordinator.getByText(/Tell the suppliers the new deadline|Mark links as sent/).count()).toBe(0);
    for (const [place, half] of first.entries()) {
      const phone = newPage();
      await phone.goto(half);
      await phone.getByRole('heading', { name: 'Open the second link too' }).waitFor();
      await phone.goto(second[place]!);
      await phone.getByText('Bids close 12 January, 18:00').waitFor();
      await phone.getByText('50 kg', { exact: true }).waitFor();
      suppliers.push(phone);
    }
  });

  await step('are sent by suppliers, who get a receipt, can replace their bid and never see it again', async () => {
    const [far, second, late, none] = suppliers as [Page, Page, Page, Page];
    const near = await withScript(second);
    const signed = 'Photos or a PDF of your signed offer';
    const seals = async (page: Page, price: string, freight: string): Promise<void> => {
      await page.getByLabel('ETB per kg').first().fill(price);
      await page.getByLabel('Freight (ETB)').fill(freight);
      await page.getByLabel('Valid until').fill('2026-03-01');
      await page.getByRole('button', { name: 'Send sealed bid' }).click();
    };
    const bids = async (page: Page, price: string, freight: string): Promise<void> => {
      await page.reload();
      await seals(page, price, freight);
      const answer = page.locator('[role=alert], main [role=status] b');
      expect(await answer.innerText()).toBe('Your bid is sealed.');
    };
    await bids(far, '590', '210,000');
    expect(await far.getByRole('status').last().innerText()).toMatch(/sealed[^]*Receipt: [0-9a-f]{12}/);
    // The receipt and the link are random, so these digits can be a part of them.
    expect(await far.content()).not.toMatch(/(?<![\w-])590(?![\w-])/);
    await bids(near, '900', '6,000');
    await near.reload();
    await near.getByLabel(signed).setInputFiles({ ...paper, buffer: Buffer.from('no paper') });
    await seals(near, '630', '6,000');
    await near.getByRole('alert').getByText('Evidence is a PDF or a photo').waitFor();
    await near.getByLabel(signed).setInputFiles(paper);
    await seals(near, '630', '6,000');
    await near.getByRole('status').getByText('Receipt:').waitFor();
    await none.getByRole('button', { name: 'Withdraw bid' }).click();
    await none.getByText('You have no bid now').waitFor();
    expect([await flawsOf(near), await flawsOf(none)]).toEqual([[], []]);
    await coordinator.goto(purchase);
    await send(coordinator, 'Publish answer', { Question: 'In bags?', Answer: 'Yes, of 50 kg.' });
    await moveClock(server, '2026-01-11T16:00:00Z');
    await coordinator.goto(`${server.url}/village`);
    await coordinator.getByText('Remind the suppliers').waitFor();
    const reminders = await messages(coordinator);
    expect(reminders.map((text) => text.includes('Reminder from Village'))).toEqual([true, true, true, true]);
    await send(coordinator, 'Mark reminders as sent');
    expect(await coordinator.getByText('Remind the suppliers').count()).toBe(0);
    await late.reload();
    await late.getByText('Yes, of 50 kg.').waitFor();
    await moveClock(server, '2026-01-12T16:00:00Z');
    await seals(late, '500', '');
    await late.getByRole('alert').getByText('on record that you tried later').waitFor();
  });

  await step('are entered from paper by one officer and confirmed by another', async () => {
    await coordinator.goto(purchase);
    await choose(coordinator, 'Add an offer');
    await coordinator.getByLabel('Supplier').first().selectOption('Wollo Seed');
    await send(coordinator, 'Add offer', { 'ETB per kg': '1,000', 'Valid until': '2026-03-01' });
    await approver.goto(purchase);
    expect(await approver.locator('.approval').innerText()).toMatch(
      /Wollo Seed[^]*From\s+Per unit\s+0\s+1,000\.00 ETB/,
    );
    await send(approver, 'Approve');
  });

  await step('are opened by two officers and ranked by cost, and choosing the dearest needs a reason', async () => {
    await coordinator.goto(purchase);
    await send(coordinator, 'Open bids');
    await approver.goto(purchase);
    await approver.getByText('agreed to open the bids').waitFor();
    await send(approver, 'Open bids');
    await coordinator.goto(purchase);
    await coordinator.getByText('No bid came from Metema House.').waitFor();
    const costs = coordinator.getByRole('table', { name: 'Offers' });
    const prices = await costs.locator('[data-label^="All costs"]').allInnerTexts();
    expect(prices.map((cell) => /[\d,.]+/.exec(cell)![0])).toEqual(['640.00', '700.00', '940.00', '1,000.00']);
    expect(await costs.getByText('Written offer').count()).toBe(2);
    const entries = await Promise.all((await costs.locator('tbody tr').all()).map(menuEntries));
    // Only the shop price and the bid from paper can be corrected.
    expect(entries).toEqual([[], ['Correct'], [], ['Correct']]);
    await chooseInRow(coordinator, 'Wollo Seed');
    expect(await correct(coordinator, { 'ETB per kg': '990' })).toContain('10 ETB less');
    await approver.goto(purchase);
    await send(approver, 'Approve');
    await coordinator.goto(purchase);
    expect(await costs.innerText()).toMatch(/^(?![^]*1,000\.00)[^]*990\.00/);
    await coordinator.getByLabel('Offer', { exact: true }).selectOption({ index: 1 });
    await coordinator.getByRole('button', { name: 'Propose this offer' }).click();
    await coordinator.getByRole('alert').getByText('Another offer costs less').waitFor();
    await coordinator.getByLabel('Offer', { exact: true }).selectOption({ index: 0 });
    await send(coordinator, 'Propose this offer');
    await approver.goto(purchase);
    await send(approver, 'Approve');
    const results = await Promise.all(
      suppliers.map(async (phone) => {
        await phone.reload();
        return phone.locator('main').innerText();
      }),
    );
    expect(results.map((text) => /(Your|Another) bid was chosen/.exec(text)?.[1])).toEqual([
      ...['Another', 'Your'],
      ...['Another', 'Another'],
    ]);
  });

  await step('come from suppliers that the association lists', async () => {
    await coordinator.goto(`${server.url}/village/people/suppliers`);
    for (const name of names) await coordinator.getByText(name).waitFor();
  });

  await step('are required above a limit, and raising that limit needs a second person’s approval', async () => {
    const settings = `${server.url}/village/people/settings`;
    const amount = async (): Promise<string> => {
      await coordinator.goto(settings);
      return coordinator.getByLabel('sealed bids above').inputValue();
    };
    await coordinator.goto(settings);
    await send(coordinator, 'Save rules', { 'sealed bids above': '100,000' });
    expect(await amount()).toBe('100,000');
    await send(coordinator, 'Save rules', { 'sealed bids above': '500,000' });
    expect(await amount()).toBe('100,000');
    await approver.goto(`${server.url}/village/tasks`);
    await approver.getByText('500,000.00 ETB').waitFor();
    await send(approver, 'Approve');
    expect(await amount()).toBe('500,000');
  });

  await step('leave one event for each supplier, and the late one is on record as late', async () => {
    const { history } = await village.by.coordinator.ask(
      'query ($id: ID!) { history(id: $id, first: 100) { nodes { says } } }',
      { id: purchase.split('/').at(-1) },
    );
    const told = (history.nodes as { says: string }[]).map(({ says }) => says);
    const count = (of: RegExp): number => told.filter((says) => of.test(says)).length;
    const sentences = [
      /made an offer/,
      /confirmed what the paper bid/,
      /sent no sealed bid/,
      /tried after the deadline/,
    ];
    expect(sentences.map(count)).toEqual([2, 2, 2, 1]);
  });
});
