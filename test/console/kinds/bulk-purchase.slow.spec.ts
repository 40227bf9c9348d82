import { zipObject } from 'es-toolkit';
import { eventually, moveClock, proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { found } from '../../support/scenes/village';
import { flawsOf, isOnOnePage, lookAt, withScript } from '../browser/browser';
import { choose, confirmColumns, openTask, send, signIn, updatePreview, type Page } from '../driver';

test('A bulk purchase goes from its opening to its savings, using only the console', async () => {
  let purchase: string;
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 3);
  const { coordinator, approver, verifier, inspector, treasurer, cashier } = village.by;
  const officers = { coordinator, approver, verifier, inspector, treasurer, cashier };
  const people = [...Object.values(officers), ...village.members.map(({ by }) => by)];
  const pages = await signIn(server, village, people);
  const staff = zipObject(Object.keys(officers) as (keyof typeof officers)[], pages);
  const members = pages.slice(Object.keys(officers).length);

  const at = (page: Page): Promise<unknown> => page.goto(`${server.url}${purchase}`);
  const stage = (page: Page) => page.locator('.steps [aria-current]').innerText();

  await step('is opened by a coordinator, and every member requests a quantity', async () => {
    const { coordinator } = staff;
    await coordinator.goto(`${server.url}/village/purchases/new?way=offers`);
    await send(coordinator, 'Create purchase', {
      'Unit, such as': 'kg',
      Name: 'Oilseed for spring',
      Product: 'Niger seed',
      'Tax on goods': '0',
      'Total quantity': '500',
      'Number of members': '2',
      'Last day for requests': '2026-01-20',
      'Last day for orders': '2026-02-10',
    });
    purchase = new URL(coordinator.url()).pathname;
    await send(coordinator, 'Invite members');
    await at(members[0]!);
    await lookAt(members[0]!, async (shown) => {
      expect((await shown.getByLabel('Quantity (kg)').boundingBox())!.width).toBeGreaterThan(48);
    });
    const phone = await withScript(members[0]!);
    await phone.getByRole('link', { name: '200 kg more' }).click();
    await eventually(
      async () => phone.url(),
      (url) => url.includes('quantity=200'),
    );
    expect(await phone.getByLabel('Quantity (kg)').inputValue()).toBe('200');
    // This member changes its mind below.
    await at(members[2]!);
    await members[2]!.getByRole('link', { name: 'Not this time' }).click();
    await members[2]!.getByRole('button', { name: 'Not this time' }).click();
    await members[2]!.getByText('You are not ordering this time. You can change this until').waitFor();
    for (const [index, page] of [phone, ...members.slice(1)].entries()) {
      await at(page);
      await page.getByLabel('Quantity (kg)').fill(`${(index + 1) * 100}`);
      await page.getByLabel('Quantity (kg)').press('Enter');
      await page.getByRole('button', { name: /^Request this/ }).click();
      await page.getByText(`You requested ${(index + 1) * 100} kg.`).waitFor();
    }
  });

  await step('gets a baseline price and an offer, which a second person approves', async () => {
    const { coordinator, verifier, approver } = staff;
    await at(coordinator);
    await send(coordinator, 'Save shop price', {
      'From quantity (kg)': '0',
      'ETB per kg': '100',
      'Shop or source': 'Merkato list',
      'Date of the price': '2026-01-04',
    });
    await at(verifier);
    await send(verifier, 'Approve');
    await at(coordinator);
    await send(coordinator, 'Close requests');
    await send(coordinator, 'Add offer', {
      'From quantity (kg)': '1',
      'ETB per kg': '84.50',
      'Freight (ETB)': '600',
      'Valid until': '2026-03-01',
    });
    await send(coordinator, 'Add offer', {
      'From quantity (kg)': '1',
      'ETB per kg': '80',
      'Freight (ETB)': '15000',
      'Valid until': '2026-03-01',
    });
    await coordinator.getByText('Compared for 600 kg, with freight and fees').waitFor();
    expect(await coordinator.getByRole('table', { name: 'Offers' }).locator('tbody tr').allInnerTexts()).toEqual([
      expect.stringMatching(/Lowest cost.*85\.50.*86\.50 for half.*85\.00 for double.*51,300\.00/s),
      expect.stringMatching(/Buying alone.*100\.00.*60,000\.00/s),
      expect.stringMatching(/105\.00.*130\.00 for half.*92\.50 for double.*63,000\.00/s),
    ]);
    await coordinator.getByLabel('Offer', { exact: true }).selectOption({ index: 1 });
    await coordinator.getByRole('button', { name: 'Propose this offer' }).click();
    await coordinator.getByRole('alert').getByText('Another offer costs less').waitFor();
    await send(coordinator, 'Propose this offer', { Why: 'It has the lowest price.' });
    await at(approver);
    await approver.getByText('It costs 11,700 ETB more than the offer of').waitFor();
    await approver.getByText('It costs 3,000 ETB more than buying alone').waitFor();
    await send(approver, 'Reject request', { Why: 'The freight makes it expensive.' });
    await at(coordinator);
    await send(coordinator, 'Propose this offer');
    await at(approver);
    expect(await approver.locator('.notice.bad').count()).toBe(0);
    await send(approver, 'Approve');
    expect(await stage(approver)).toContain('Orders');
  });

  await step('does not record an order if the field was changed after the button showed its quantity', async () => {
    const page = members[0]!;
    await at(page);
    const field = page.getByLabel('Quantity (kg)');
    expect(await field.inputValue()).toBe('100');
    await field.fill('2000');
    await page.getByRole('button', { name: 'Order 100 kg for Presser 0' }).click();
    await page.getByRole('alert').getByText('Nothing was sent').waitFor();
    expect(await field.inputValue()).toBe('2,000');
    expect(await page.getByRole('button', { name: 'Order 2,000 kg for Presser 0' }).count()).toBe(1);
    const { bulkPurchases } = await village.by.coordinator.ask(
      '{ bulkPurchases(first: 1) { nodes { committed { members } } } }',
    );
    expect(bulkPurchases.nodes).toEqual([{ committed: { members: 0 } }]);
  });

  await step('is committed to by members who see what they pay at most, and confirmed', async () => {
    for (const page of [await withScript(members[0]!), ...members.slice(1)]) {
      await at(page);
      await page.getByRole('heading', { name: 'You pay at most' }).waitFor();
      await page.getByRole('button', { name: /^Order/ }).click();
      await page.getByText(/^You ordered \d/).waitFor();
    }
    const { coordinator } = staff;
    await at(coordinator);
    await send(coordinator, 'Confirm purchase');
    expect(await stage(coordinator)).toBe('Delivery');
  });

  await step('is delivered, checked, billed and shared', async () => {
    const { coordinator, inspector, treasurer } = staff;
    await moveClock(server, '2026-02-12T08:00:00Z');
    await at(coordinator);
    await send(coordinator, 'Record delivery', { 'Arrived on': '2026-02-11T09:00' });
    await at(inspector);
    await send(inspector, 'Save inspection');
    await at(treasurer);
    await send(treasurer, 'Record invoice', {
      'Invoice number': 'SU-1',
      'Goods (ETB)': '50,700',
      'Freight (ETB)': '600',
    });
    expect(await stage(treasurer)).toBe('Payment');
  });

  await step('has a bill that a member disputes, and two uninvolved people settle the dispute', async () => {
    const { coordinator, approver, cashier } = staff;
    const { by } = village;
    for (const who of ['approver', 'cashier'] as const) {
      const { me } = await by[who].ask('{ me { person { id } } }');
      const given = await by.coordinator.does('grantRole', { personId: me.person.id, role: 'MEDIATOR' }, proposals);
      await by.treasurer.does('decide', verdict(given, 'FOR', undefined, { subject: `${who}@village` }));
    }
    const [member] = members as [Page];
    await member.goto(`${server.url}/village/money`);
    await choose(member, 'Report a problem');
    await member.getByLabel('Why').selectOption({ label: 'It is not what we agreed on' });
    await member.getByLabel('What happened').fill('Two sacks were wet.');
    await member.getByRole('button', { name: 'Open dispute for Presser 0' }).click();
    await member.getByText('Waiting for a mediator.').waitFor();
    expect(await flawsOf(member)).toEqual([]);

    await openTask(coordinator, 'Respond to a dispute');
    await send(coordinator, 'Add statement', { 'What happened': 'They were weighed dry.' });
    await openTask(approver, 'Respond to a dispute');
    await send(approver, 'Propose outcome', { Why: 'The inspector weighed them dry.' });
    await openTask(cashier, 'Approve this outcome of the dispute?');
    await send(cashier, 'Approve');
    await member.reload();
    await member.getByText('This dispute is decided.').waitFor();
    await member.getByText('The original entry stands').waitFor();
  });

  await step('is paid by members, from the bank’s list, and to the supplier: each takes two people', async () => {
    const { cashier, treasurer } = staff;
    await members[0]!.goto(`${server.url}/village/money`);
    const owed = await members[0]!.locator('.figure b').innerText();
    await cashier.goto(`${server.url}/village/money/bank`);
    const rows = [0, 1, 2].map((n) => `12 Feb 2026\t${Number(owed.replace(',', '')) * (n + 1)}\tPRESSER ${n}`);
    // Dated a year ahead, the last is refused alone: what was entered beside it is not offered again.
    await cashier.getByLabel('Paste').fill([...rows.slice(0, 2), rows[2]!.replace('2026', '2027')].join('\n'));
    await cashier.getByRole('button', { name: 'Preview' }).click();
    await confirmColumns(cashier);
    await cashier.getByRole('button', { name: 'Enter 3' }).click();
    await cashier.getByText('2 recorded already').waitFor();
    await cashier.getByText('Edit row 3').click();
    await cashier.getByLabel('Cell A3').fill('12 Feb 2026');
    await updatePreview(cashier);
    await send(cashier, 'Enter 1 payment');
    await cashier.goto(`${server.url}/village/money/pay`);
    await cashier.getByRole('link', { name: 'Record payment' }).click();
    await send(cashier, 'Record payment', { Reference: 'SU-1' });
    await treasurer.goto(`${server.url}/village/money/confirm`);
    await send(treasurer, 'Approve selected');
    await members[0]!.reload();
    await members[0]!.getByRole('heading', { name: 'Nothing to pay' }).waitFor();
  });

  await step(
    'gives each member a statement with a signed checkpoint of the log, and a receipt without one',
    async () => {
      const { treasurer } = staff;
      await treasurer.goto(`${server.url}/village/members/${village.members[0]!.enterpriseId}`);
      await treasurer.getByRole('link', { name: 'Statement of account' }).click();
      await isOnOnePage(treasurer);
      expect(await treasurer.locator('.seal code').innerText()).toMatch(/^\d+ \S{32}$/);
      await treasurer.getByRole('link', { name: 'You paid' }).click();
      await isOnOnePage(treasurer);
      expect(await treasurer.locator('.seal').count()).toBe(0);
    },
  );

  await step('shows each member what it saved, and how that was calculated', async () => {
    const [page] = members;
    const saved = page!.getByRole('link', { name: /Oilseed for spring/ });
    await eventually(
      () => page!.goto(`${server.url}/village/benefits`).then(() => saved.count()),
      (count) => count > 0,
    );
    await saved.click();
    await page!.getByRole('link', { name: 'See the prices that were compared' }).click();
    await page!.getByText('Verified by verifier.').waitFor();
    expect(await page!.locator('.facts .total').first().innerText()).toContain('1,450.00');
  });
});
