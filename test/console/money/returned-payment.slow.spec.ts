import { caughtUp } from '../../support/harness/caught-up';
import { moveClock, proposals, verdict } from '../../support/harness/client';
import { expectSoundLog } from '../../support/harness/command-line';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { birr, found } from '../../support/scenes/village';
import { choose, confirmColumns, paper, send, signIn, type Page } from '../driver';

test('A payment that the bank returns leaves its bill late', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 2, ['coordinator', 'treasurer']);
  const { by, members } = village;
  const approve = async (mutation: string, input: object) =>
    by.coordinator.does('decide', verdict(await by.treasurer.does(mutation, input, proposals)));
  const period = { periodStartsAt: '2026-01-01T00:00:00Z', periodEndsAt: '2026-12-31T00:00:00Z' };
  await approve('proposeDues', {
    title: 'Dues',
    ...period,
    dueAt: '2026-03-01T09:00:00Z',
    rates: [{ amount: birr(30) }],
  });
  await moveClock(server, '2026-02-27T08:00:00Z');
  const party = { kind: 'MEMBER', id: members[0]!.enterpriseId };
  const cheque = { party, direction: 'IN', amount: birr(30), paidAt: '2026-02-27T07:00:00Z', reference: 'Cheque 7' };
  await approve('enterPayments', { payments: [cheque] });
  await moveClock(server, '2026-03-21T08:00:00Z');
  const [treasurer, coordinator, member] = await signIn(server, village, [
    by.treasurer,
    by.coordinator,
    members[0]!.by,
  ]);

  const read = async (page: Page) => (await page.getByRole('main').innerText()).replace(/\s+/g, ' ');
  async function open(page: Page, path: string): Promise<string> {
    await caughtUp(server);
    await page.goto(`${server.url}/village/${path}`);
    return read(page);
  }
  async function preview(rows = '2026-03-19,UNPAID ITEM Presser 0,-30.00'): Promise<string> {
    await open(treasurer, 'money/bank');
    await treasurer.getByLabel(/^Or paste/).fill(`Date,Text,Amount\n2026-03-02,INTEREST,+1.00\n${rows}`);
    await treasurer.getByRole('button', { name: 'Preview' }).first().click();
    await confirmColumns(treasurer);
    return read(treasurer);
  }
  const findItemId = async (kind: string): Promise<string> =>
    (await by.treasurer.ask(`{ accountItems(first: 1, partyId: "${party.id}", kinds: [${kind}]) { nodes { id } } }`))
      .accountItems.nodes[0].id;

  await step('a payment without a receipt can get one', async () => {
    await open(treasurer, `money/items/${await findItemId('PAYMENT_IN')}`);
    await choose(treasurer, 'Add a receipt');
    await treasurer.locator('input[type=file]').setInputFiles(paper);
    await send(treasurer, 'Submit receipt');
    expect(await read(treasurer)).toContain('A receipt for this payment is waiting for approval.');
    const waiting = await by.coordinator.ask('{ proposals { id } }');
    await by.coordinator.does('decide', verdict(waiting));
  });

  await step('the import points from a return to its payment, also within one list', async () => {
    const rows = '2026-03-10,CHEQUE Presser 1,+30.00\n2026-03-12,UNPAID ITEM Presser 1,-30.00';
    expect(await preview(rows)).toContain('This may return a payment in this list.');
    expect(await preview()).toMatch(/Did the bank return this payment\?.*Cheque 7/);
    await treasurer.getByRole('link', { name: 'Withdraw this payment' }).click();
  });

  await step('the form presets the day and the cause, and refuses new time after a return', async () => {
    expect(await treasurer.locator('[name=cause][value=RETURNED]:checked').count()).toBe(1);
    expect(await treasurer.locator('[name="datedAt.start"]').inputValue()).toBe('2026-03-19');
    await treasurer.getByLabel('Reason').fill('No funds');
    await treasurer.getByLabel('New due date').fill('2026-04-20');
    await treasurer.getByRole('button', { name: 'Withdraw this payment' }).click();
    expect(await treasurer.getByRole('alert').innerText()).toContain('gives no new time to pay');
    await send(treasurer, 'Withdraw this payment', { 'New due date': '' });
  });

  await step('the approver sees the cause, and the bill is late from its due day', async () => {
    expect(await open(coordinator, 'money/confirm')).toContain(
      'Returned by the bank: Yes. Its bills keep their due dates.',
    );
    expect(await read(coordinator)).toMatch(/minus money out: [-−]30\.00/);
    await coordinator.getByRole('row').filter({ hasText: 'Reversal' }).getByRole('checkbox').check();
    await send(coordinator, 'Approve selected');
    expect(await open(treasurer, `money/items/${await findItemId('DUES')}`)).toContain('20 days overdue');
    expect(await preview()).toContain('Recorded already: Reversal');
    await open(member, 'money');
    await member.getByText('Account history').first().click();
    expect(await member.getByRole('main').innerText()).toContain('The bank returned the payment');
    expect(await preview('2026-02-27,Cheque 7,+30.00')).toMatch(
      /Recorded already: Payment received, 30\.00.*Presser 0, returned by the bank/,
    );
  });

  await step('the approver sees that a reversal without a cause gives time', async () => {
    const { proposals: entered } = await by.treasurer.does(
      'enterPayments',
      { payments: [{ ...cheque, reference: 'Cheque 8' }] },
      proposals,
    );
    await by.coordinator.does('decide', verdict({ proposals: entered }));
    const { accountItems } = await by.treasurer.ask(
      '{ accountItems(first: 9, kinds: [PAYMENT_IN]) { nodes { id reference } } }',
    );
    const { id } = accountItems.nodes.find(({ reference }: { reference: string }) => reference === 'Cheque 8');
    await by.treasurer.does('reverseItem', { itemId: id, reason: 'Typed twice' });
    expect(await open(coordinator, 'money/confirm')).toContain('Returned by the bank: No, our mistake.');
  });

  await step('the total to approve has money that went back, and no mistake that is withdrawn', async () => {
    const [mistake, refund] = [7, 5].map((amount) => ({ ...cheque, amount: birr(amount), reference: `No. ${amount}` }));
    for (const payment of [mistake, { ...refund, direction: 'OUT' }])
      await approve('enterPayments', { payments: [payment] });
    await caughtUp(server);
    const { accountItems } = await by.treasurer.ask('{ accountItems(first: 20) { nodes { id reference datedAt } } }');
    const find = (wanted: string) =>
      accountItems.nodes.find(({ reference }: { reference: string }) => reference === wanted);
    await by.treasurer.does('reverseItem', {
      itemId: find('No. 7').id,
      datedAt: find('No. 7').datedAt,
      reason: 'A typo',
    });
    await by.treasurer.does('reverseItem', { itemId: find('No. 5').id, reason: 'It came back' });
    expect(await open(coordinator, 'money/confirm')).toMatch(/minus money out: [-−]25\.00/);
  });

  await expectSoundLog(server, 'village');
});
