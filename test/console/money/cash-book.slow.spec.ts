import { cheeseDelivered } from '../../support/scenes/cheese';
import { eventually, moveClock, proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { birr, evidence, found } from '../../support/scenes/village';
import { confirmColumns, paper, send, signIn, type Page } from '../driver';

test('A treasurer bills and pays a purchase that was quoted in dollars, and reads the result in the cash book', async () => {
  let treasurer: Page;
  let coordinator: Page;
  let member: Page;

  const open = (page: Page, path: string) => page.goto(`${server.url}/village/${path}`);
  const plain = (text: string) => text.replaceAll(/\s+/g, ' ').trim();
  const words = async (page: Page) => plain(await page.locator('main').innerText());
  const rows = async (name: string) =>
    (await treasurer.getByRole('table', { name }).locator('tbody tr').allInnerTexts()).map(plain);
  const openItem = async (list: string, name: string) => {
    await open(treasurer, `money/${list}`);
    await treasurer.getByRole('link', { name }).first().click();
  };
  const approve = async () => {
    await open(coordinator, 'money/confirm');
    for (const entry of await coordinator.getByRole('checkbox').all()) await entry.check();
    await send(coordinator, 'Approve selected');
  };
  const bring = async (...lines: string[]) => {
    await open(treasurer, 'money/bank');
    await treasurer.locator('textarea[name=text]').fill(['Date,Details,Amount,Balance', ...lines].join('\n'));
    await treasurer.getByRole('button', { name: 'Preview' }).click();
    await confirmColumns(treasurer);
  };
  const billsOf = (count: number) =>
    eventually(
      () => open(treasurer, 'money/receive').then(() => rows('To receive')),
      (items) => items.length === count,
    );
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 2);
  const { by, members } = village;
  const purchaseId = await cheeseDelivered(server, village, {
    tiers: [{ from: '1', unitPrice: { amount: '0.415', currency: 'USD' } }],
    exchange: { rate: '24', source: 'National Bank', publishedAt: '2026-01-04T00:00:00Z' },
  });
  const rule = await by.coordinator.does('changeRules', { smallDifferenceLimit: birr(1) }, proposals);
  await by.treasurer.does('decide', verdict(rule));
  [treasurer, coordinator, member] = await signIn(server, village, [by.treasurer, by.coordinator, members[0]!.by]);

  await step('records the invoice in dollars, and members are billed at the rate of the offer', async () => {
    await open(treasurer, `purchases/${purchaseId}`);
    await treasurer.locator('input[name=evidence]').first().setInputFiles(paper);
    await treasurer.locator('input[name=number]').fill('U-1');
    await treasurer.getByLabel(/^Goods.*USD/).fill('4.15');
    await treasurer.locator('form:has(input[name=number]) button').last().click();
    expect((await billsOf(2))[0]).toContain('49.80');
    const freight = { purchaseId, supplierId: village.supplierId, number: 'F-1', evidence };
    const lines = [{ kind: 'FREIGHT', amount: birr(1) }];
    await village.by.treasurer.does('recordInvoice', { ...freight, lines });
    await billsOf(4);
  });

  await step('sees the members’ debts by age', async () => {
    await moveClock(server, '2026-04-20T08:00:00Z');
    const { by, members } = village;
    [treasurer, coordinator, member] = await signIn(server, village, [by.treasurer, by.coordinator, members[0]!.by]);
    await open(treasurer, 'money/ageing');
    expect((await rows('Debts by age')).sort()).toEqual(['Presser 0 50.30 50.30', 'Presser 1 50.30 50.30']);
    expect(await treasurer.locator('tfoot td').allInnerTexts()).toEqual([
      '0.00',
      '0.00',
      '100.60',
      '0.00',
      '0.00',
      '100.60',
    ]);
  });

  await step('imports a bank list with one transfer for two bills, and sees what the cash book lacks', async () => {
    const list = ['2026-04-01,PRESSER 0,50.30,50.30', '2026-04-02,LEDGER FEE,-3.50,46.80'];
    await bring(...list);
    expect(await words(treasurer)).toContain('Presser 0 Pays 2 bills');
    expect(await words(treasurer)).not.toContain('differ by');
    await treasurer.getByRole('button', { name: /^Enter 1/ }).click();
    expect(await words(treasurer)).toMatch(/Saved.*differ by 46\.80 ETB on 2 April/);
    const fee = 'LEDGER FEE 2 Apr Not in the cash book -3.50';
    expect(await rows('What explains')).toEqual(['PRESSER 0 1 Apr Recorded, but does not count here yet 50.30', fee]);
    await treasurer.getByRole('button', { name: 'Enter the remaining rows' }).click();
    await treasurer.getByText('1 recorded already').waitFor();
    await open(treasurer, 'money/receive?q=presser+0');
    expect((await rows('To receive')).map((row) => /waiting|Waiting/.test(row))).toEqual([true, true]);
    await approve();
    await bring(...list);
    await treasurer.getByRole('button', { name: 'Compare with the cash book' }).click();
    expect(await rows('What explains')).toEqual([fee]);
    await bring(list[0]!);
    await treasurer.getByText('have the same balance on 1 April').waitFor();
    await treasurer.getByLabel('Closing balance').fill('1,050.30');
    await treasurer.getByRole('button', { name: 'Compare' }).click();
    expect(await words(treasurer)).toMatch(/Difference from before 1 April.* 1,000\.00 ETB/);
  });

  await step('takes 49.50 in cash for a bill of 49.80, and the receipt shows the waived difference', async () => {
    await open(treasurer, 'money/receive');
    await treasurer.getByRole('row').filter({ hasText: '49.80' }).getByRole('link', { name: 'Presser 1' }).click();
    await treasurer.getByLabel('Payment method').selectOption('Cash');
    await treasurer.getByLabel('Paid on').fill('2026-03-30');
    await treasurer.locator('[name="payments.0.amount.amount"]').fill('49.50');
    await treasurer.getByRole('button', { name: 'Record payment' }).click();
    await treasurer.getByLabel('Save without a receipt').check();
    await send(treasurer, 'Record payment');
    await approve();
    await open(treasurer, 'money/receive');
    expect(await rows('To receive')).toEqual([expect.stringContaining('0.50')]);
    await open(treasurer, 'money?from=2026-03-01&until=2026-03-31');
    await treasurer.getByRole('link', { name: 'Receipt' }).click();
    expect(await words(treasurer)).toMatch(/49\.50.*Small difference, no longer owed 0\.30 ETB/);
  });

  await step('records the payment in dollars and in birr, and the approver sees the exchange gain', async () => {
    await open(treasurer, 'money/pay');
    await treasurer.getByRole('row').filter({ hasText: 'U-1' }).getByRole('link', { name: 'Seed Union' }).click();
    expect(await treasurer.getByLabel('Sent to the supplier (USD)').inputValue()).toBe('4.15');
    await send(treasurer, 'Record payment', { 'Taken from your account': '95.45', Reference: 'TT-7' });
    await open(coordinator, 'money/confirm');
    expect(await words(coordinator)).toMatch(/4\.15 USD.*Exchange gain.{0,3}4\.15 ETB/);
    await approve();
    await open(treasurer, 'money/pay');
    expect(await rows('To pay')).toEqual([expect.stringContaining('F-1')]);
  });

  await step('reads the month in the cash book, with the balances before, in between and after', async () => {
    await open(treasurer, 'money');
    expect(await rows('Cash book')).toEqual([
      'Opening balance 1 Apr 0.00 49.50',
      expect.stringMatching(/^Presser 0 Oilseed.*PRESSER 0 1 Apr \+50\.30 50\.30 Document$/),
      'Seed Union Oilseed for spring, Invoice U-1, TT-7 20 Apr −95.45 -45.15 Receipt',
      'Closing balance 20 Apr -45.15 49.50',
    ]);
    await open(treasurer, 'money?from=&until=&show=CASH');
    expect((await rows('Cash book')).map((row) => row.split(' ')[0])).toEqual(['Opening', 'Presser', 'Closing']);
    expect(await treasurer.getByText('CSV').getAttribute('href')).toContain('/money/cashbook?from=&until=&show=CASH');
  });

  await step('writes off a member’s credit, and the member is told', async () => {
    const party = { kind: 'MEMBER', id: village.members[0]!.enterpriseId };
    const payment = { party, direction: 'IN', amount: birr(20), paidAt: '2026-04-19T08:00:00Z', reference: 'Twice' };
    const entered = await village.by.treasurer.does('enterPayments', { payments: [payment] }, proposals);
    await village.by.coordinator.does('decide', verdict(entered));
    await openItem('pay', 'Presser 0');
    await send(treasurer, 'Write off 20.00 ETB', { Reason: 'Given as a gift' });
    await approve();
    await open(member, 'money');
    expect(await words(member)).toContain('20.00 ETB of your credit was written off');
  });

  await step('prints all statements in one go, and a member sees none of this', async () => {
    await open(treasurer, 'print/statements/all?from=2026-04-01');
    expect((await treasurer.locator('article.print').allInnerTexts()).map(plain)).toEqual([
      expect.stringMatching(/Presser 0.*brought forward 50\.30/),
      expect.stringMatching(/Presser 1.*brought forward 0\.50.*Presser 1 owes 0\.50 ETB/),
    ]);
    for (const path of ['print/statements/all', 'money/cashbook', 'money/ageing'])
      expect((await open(member, path))!.status()).toBe(403);
  });
});
