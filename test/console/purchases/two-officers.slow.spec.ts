import { eventually, moveClock, proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { found } from '../../support/scenes/village';
import { download, lookAt } from '../browser/browser';
import { choose, openTask, paper, send, signIn, type Page } from '../driver';

test('A coordinator and a treasurer run a whole purchase without any other officer', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 2, ['coordinator', 'treasurer']);
  const [phone] = village.members;
  const [coordinator, treasurer, member] = await signIn(server, village, [
    village.by.coordinator,
    village.by.treasurer,
    phone!.by,
  ]);

  /** The coordinator types in what the member without a phone wrote on the list. */
  const typeAnswer = async (quantity: string, fields: Record<string, string> = {}): Promise<void> => {
    await coordinator.getByRole('link', { name: 'Enter answers from a meeting' }).click();
    const row = coordinator.getByRole('row').filter({ hasText: 'Presser 1' });
    await row.getByLabel('Presser 1').fill(quantity);
    for (const [label, value] of Object.entries(fields)) await row.getByLabel(label).fill(value);
    await coordinator.getByRole('button', { name: 'Review answers' }).click();
    await coordinator.getByLabel('Photos of the signed list').setInputFiles(paper);
    await coordinator.getByRole('button', { name: 'Save 1 answer' }).click();
    expect(await coordinator.getByRole('alert').allTextContents()).toEqual([]);
  };

  /** `more` is what the amount is above what the member owes, if the treasurer is asked about it. */
  const takeCash = async (name: string, amount: string, more?: string): Promise<void> => {
    await treasurer.goto(`${server.url}/village/money/cash`);
    const members = treasurer.getByLabel('Member');
    await members.selectOption({ label: await members.locator('option', { hasText: name }).innerText() });
    if (more === undefined) return send(treasurer, 'Record payment', { Amount: amount });
    await treasurer.getByLabel('Amount').fill(amount);
    await treasurer.getByRole('button', { name: 'Record payment' }).click();
    await treasurer.getByRole('alert').getByText(`This is ${more} ETB more than ${name} owes. Is it right?`).waitFor();
    await treasurer.getByLabel('Yes, this amount is right').check();
    await send(treasurer, 'Record payment');
    await treasurer.getByRole('row').filter({ hasText: name }).filter({ hasText: 'Waiting for' }).waitFor();
  };

  const isAsked = async (page: Page, title: string): Promise<boolean> => {
    await page.goto(`${server.url}/village`);
    return (await page.getByRole('listitem').filter({ hasText: title }).count()) > 0;
  };

  await step('ask all members, with and without a phone', async () => {
    await coordinator.goto(`${server.url}/village/purchases/new?way=offers`);
    await send(coordinator, 'Create purchase', {
      'Unit, such as': 'kg',
      Name: 'Seed',
      Product: 'Niger seed',
      'Tax on goods': '0',
      'Total quantity': '500',
      'Number of members': '2',
      'Last day for requests': '2026-01-20',
      'Last day for orders': '2026-02-10',
    });
    await openTask(coordinator, 'Invite members');
    await send(coordinator, 'Invite members');
    const purchase = coordinator.url();
    await coordinator.getByRole('link', { name: 'Share in the chat' }).click();
    // No codes, no names, no quantities: everybody in the group reads it.
    expect(await coordinator.getByLabel('For the group').textContent()).toBe(
      `Niger seed.\nThere is no price yet. Tell us how much you need. This is not an order.\nAnswer by 20 January.\n${purchase}`,
    );
    await openTask(member, 'Seed');
    await member.getByLabel('Quantity (kg)').fill('300');
    await member.getByRole('button', { name: 'Request this quantity for Presser 0' }).click();
    await member.getByText('You requested 300 kg.').waitFor();
    await openTask(coordinator, 'Add the shop price');
    await typeAnswer('200');
  });

  await step('find a supplier, and agree on its offer', async () => {
    await send(coordinator, 'Save shop price', {
      'From quantity (kg)': '0',
      'ETB per kg': '100',
      'Shop or source': 'Merkato',
    });
    await openTask(treasurer, 'Verify the shop price');
    await send(treasurer, 'Approve');
    await coordinator.reload();
    await send(coordinator, 'Close requests');
    const phone = { id: village.supplierId, phone: '+251911000009' };
    await village.by.treasurer.does(
      'decide',
      verdict(await village.by.coordinator.does('correctEntry', phone, proposals)),
    );
    const others = Array.from({ length: 100 }, (_, place) => ({ name: `Trader ${place}` }));
    for (const one of [...others, { name: 'Late Grain' }]) await village.by.coordinator.does('registerSupplier', one);
    await coordinator.goto(`${server.url}/village/people/suppliers`);
    await coordinator.getByLabel('Search', { exact: true }).fill('late grain');
    await coordinator.getByRole('button', { name: 'Apply' }).click();
    await coordinator.getByRole('row').filter({ hasText: 'Late Grain' }).waitFor();
    expect(await coordinator.getByRole('row').filter({ hasText: 'Trader' }).count()).toBe(0);
    await openTask(coordinator, 'Add an offer');
    const suppliers = coordinator.locator('select[name=supplierId]');
    const names = () => suppliers.locator('option:not([value=""])').allInnerTexts();
    expect((await eventually(names, ({ length }) => length > 0)).length).toBe(100);
    for (const name of ['Late Grain', 'Seed Union']) {
      await coordinator.getByLabel('Search for a supplier or buyer').fill(name.toLowerCase());
      await coordinator.getByRole('button', { name: 'Search' }).click();
      expect(await coordinator.locator('.only:has(+ [name=supplierId])').inputValue()).toBe(name);
    }
    await send(coordinator, 'Add offer', {
      'From quantity (kg)': '1',
      'ETB per kg': '80',
      'Valid until': '2026-03-01',
    });
    await openTask(coordinator, 'Choose an offer');
    await send(coordinator, 'Propose this offer', { Why: 'The only one.' });
    await coordinator.getByRole('row').filter({ hasText: 'Seed Union' }).getByText('Proposed').waitFor();
    await openTask(treasurer, 'Accept this offer?');
    await send(treasurer, 'Approve');
  });

  await step('order the goods, and inspect the delivery', async () => {
    await openTask(member, 'Seed');
    await member.getByRole('button', { name: 'Order 300 kg for Presser 0' }).click();
    await member.getByText('You ordered 300 kg.').waitFor();
    await coordinator.reload();
    await coordinator.getByRole('link', { name: 'Enter answers from a meeting' }).click();
    const row = coordinator.getByRole('row').filter({ hasText: 'Presser 1' });
    expect(await row.getByLabel('Maximum price').inputValue()).toBe('80');
    await coordinator.getByRole('link', { name: 'Print list to sign' }).click();
    expect(await row.textContent()).toMatch(
      /Seed · Niger seed · \d+ January 2026 .* You pay at most 80\.00 ETB per kg/,
    );
    await lookAt(coordinator, async (shown) => {
      await shown.emulateMedia({ media: 'print' });
      await shown.setViewportSize({ width: 680, height: 900 });
      const signature = shown.getByRole('row').filter({ hasText: 'Presser 1' }).locator('.sign').last();
      expect((await signature.boundingBox())!.width).toBeGreaterThanOrEqual(260);
    });
    await coordinator.getByRole('link', { name: 'Seed', exact: true }).click();
    await typeAnswer('200', { 'Maximum price': '90' });
    // The signed list also shows what the others take.
    const { by } = village.members[1]!;
    const { proposals } = await eventually(
      () => by.ask('{ proposals { evidence { path } } }'),
      (answer) => answer.proposals.length > 0,
    );
    expect(proposals).toEqual([{ evidence: { path: null } }]);
    await openTask(treasurer, 'Does this match the paper?');
    for (const line of ['Quantity 200 kg', 'Highest price per unit 90.00 ETB'])
      await treasurer.getByText(line).waitFor();
    await send(treasurer, 'Approve');
    await openTask(coordinator, 'Confirm the purchase');
    await send(coordinator, 'Confirm purchase');
    await coordinator.getByRole('heading', { name: 'Send the order to Seed Union' }).waitFor();
    const order =
      'Hello Seed Union, Village orders:\nNiger seed, 500 kg, 80.00 ETB per kg\nPlease confirm the order and say when you deliver.';
    expect(await coordinator.getByLabel('The order').textContent()).toBe(order);
    const message = new URL((await coordinator.getByRole('link', { name: 'SMS' }).getAttribute('href'))!);
    expect([message.pathname, message.searchParams.get('body')]).toEqual(['+251911000009', order]);
    // Money that a member paid early is kept for its bill.
    await takeCash('Presser 1', '17,000', '17,000.00');
    await openTask(coordinator, 'Approve 1 payment');
    // It has a warning, so it is not ticked beforehand.
    await coordinator.getByRole('button', { name: 'Approve selected' }).click();
    await coordinator.getByRole('alert').getByText('Nothing is selected.').waitFor();
    await coordinator.getByRole('checkbox').check();
    await send(coordinator, 'Approve selected');
    await eventually(
      () => treasurer.goto(`${server.url}/village/money/pay`).then(() => treasurer.getByText('17,000.00').count()),
      (count) => count > 0,
    );
    expect(await isAsked(treasurer, 'refund')).toBe(false);
    await treasurer.goto(`${server.url}/village/money/pay`);
    await treasurer.getByRole('heading', { name: 'Paid in advance' }).waitFor();
    await moveClock(server, '2026-02-12T08:00:00Z');
    await openTask(coordinator, 'Record a delivery');
    await send(coordinator, 'Record delivery', {
      'Where and when members collect the goods': 'Store 4, Monday from 9',
    });
    await openTask(treasurer, 'Inspect the delivery');
    await send(treasurer, 'Save inspection');
    await openTask(treasurer, 'Record the supplier’s invoice');
    await send(treasurer, 'Record invoice', { 'Invoice number': 'SU-1', 'Goods (ETB)': '40,000' });
  });

  await step('say where to pay, take cash, and pay the supplier, each confirmed by the other', async () => {
    await member.goto(`${server.url}/village`);
    await member.getByText(/^The account to pay to is not confirmed yet\. Pay in cash to \S/).waitFor();
    await coordinator.goto(`${server.url}/village`);
    await coordinator.getByRole('link', { name: 'Add the account that members pay into' }).waitFor();
    await treasurer.goto(`${server.url}/village/money`);
    await treasurer.getByRole('link', { name: 'Add payment details' }).click();
    const account = {
      'Bank or mobile money service': 'Dashen',
      'Account or telephone number': '100-7',
      'Account holder': 'Village',
    };
    await send(treasurer, 'Send for approval', account);
    expect(await treasurer.locator('dd').allInnerTexts()).toEqual(expect.arrayContaining(Object.values(account)));
    await treasurer.getByText(/^Waiting for .* to approve\.$/).waitFor();
    await openTask(coordinator, 'Approve these payment details?');
    await send(coordinator, 'Approve');
    await member.goto(`${server.url}/village`);
    await member.getByText('100-7').waitFor();
    await member.getByText('Store 4, Monday from 9').waitFor();

    await takeCash('Presser 0', '24,000');
    await openTask(treasurer, '40,000.00 ETB to Seed Union');
    await send(treasurer, 'Record payment', { Reference: 'SU-1' });
    expect(await isAsked(treasurer, 'Seed Union')).toBe(false);
    await openTask(coordinator, 'Approve 2 payments');
    await send(coordinator, 'Approve selected');
    await treasurer.goto(`${server.url}/village/money/payments`);
    await treasurer.getByRole('link', { name: 'Receipt' }).first().click();
    await treasurer.getByRole('heading', { name: 'Receipt' }).waitFor();
  });

  await step('get no task to refund a payment while its reversal awaits approval', async () => {
    await treasurer.goto(`${server.url}/village/money/payments`);
    await treasurer.getByRole('row').filter({ hasText: 'Presser 1' }).getByRole('link', { name: 'Receipt' }).click();
    await choose(treasurer, 'Withdraw this payment');
    await treasurer.getByLabel('Reason').fill('It was 16,000.');
    await treasurer.getByLabel('It was a mistake').check();
    await treasurer.getByRole('button', { name: 'Withdraw this payment' }).click();
    expect(treasurer.url()).toMatch(/money/);
    expect(await isAsked(treasurer, 'refund')).toBe(false);
    await openTask(coordinator, 'Approve 1 payment reversal');
    await coordinator.getByText('It was 16,000.').waitFor();
    await send(coordinator, 'Reject request', { Why: 'It was 17,000.' });
  });

  await step('pay back what a member paid too much', async () => {
    await openTask(treasurer, 'Pay 1 refund');
    await treasurer.getByRole('link', { name: 'Record payment' }).click();
    await send(treasurer, 'Record payment');
    expect(await isAsked(treasurer, 'refund')).toBe(false);
    await openTask(coordinator, 'Approve 1 payment');
    await coordinator.getByRole('row').filter({ hasText: 'Payment sent' }).waitFor();
    await send(coordinator, 'Approve selected');
    const nothing = treasurer.getByRole('heading', { name: 'Nothing to pay' });
    await eventually(
      () => treasurer.goto(`${server.url}/village/money/pay`).then(() => nothing.count()),
      (count) => count > 0,
    );
    expect(await nothing.count()).toBe(1);
  });

  await step('see the results, and download the list', async () => {
    const total = coordinator.locator('.saved .figure b');
    await eventually(
      () => coordinator.goto(`${server.url}/village/results`).then(() => total.allInnerTexts()),
      ([saved]) => saved === '10,000.00',
    );
    expect((await download(coordinator, 'CSV', coordinator.locator('.head'))).text).toMatch(
      /Seed.*,10000.00,.*Compared with buying alone/,
    );
    await coordinator.locator('#breakdown').getByRole('link', { name: 'Members' }).click();
    expect((await download(coordinator, 'CSV')).name).toBe('Members.csv');
    await coordinator.goto(`${server.url}/village/purchases`);
    expect(await coordinator.getByRole('row').filter({ hasText: 'Seed' }).innerText()).toContain('Complete');
    await coordinator.getByRole('link', { name: 'Seed' }).first().click();
    expect(await coordinator.locator('.stat').first().innerText()).toMatch(/Members saved\s+10,000\.00 ETB/);
  });

  await step('take back a payment that was entered wrongly', async () => {
    await treasurer.goto(`${server.url}/village/money/payments`);
    await choose(treasurer, 'Withdraw', treasurer.getByRole('row').filter({ hasText: 'Presser 0' }));
    await treasurer.getByLabel('It was a mistake').check();
    await send(treasurer, 'Withdraw this payment', { Reason: 'It was another amount.' });
    await openTask(coordinator, 'Approve 1 payment reversal');
    await coordinator.getByRole('row').filter({ hasText: 'Reversal' }).getByRole('checkbox').check();
    await send(coordinator, 'Approve selected');
    const owed = treasurer.getByRole('heading', { name: '1 unpaid bill' });
    await eventually(
      () => treasurer.goto(`${server.url}/village/money/receive`).then(() => owed.count()),
      (count) => count > 0,
    );
    expect(await owed.count()).toBe(1);
  });
});
