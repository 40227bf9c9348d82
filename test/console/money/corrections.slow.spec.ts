import { caughtUp } from '../../support/harness/caught-up';
import { proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { birr, found } from '../../support/scenes/village';
import { choose, menuEntries, paper, send, signIn, type Page } from '../driver';

const text = async (page: Page) => (await page.locator('main').innerText()).replaceAll(/\s+/g, ' ');

test('A treasurer corrects each kind of entry from its own row', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 2);
  const { by, members } = village;
  const enter = async (mutation: string, input: object) => {
    await by.coordinator.does('decide', verdict(await by.treasurer.does(mutation, input, proposals)));
    await caughtUp(server);
  };
  const period = { periodStartsAt: '2026-01-01T00:00:00Z', periodEndsAt: '2026-12-31T00:00:00Z' };
  await enter('proposeOpeningList', { datedAt: '2026-01-02T00:00:00Z', lines: [{ kind: 'CASH', amount: birr(5000) }] });
  await enter('proposeDues', {
    title: 'Dues',
    ...period,
    dueAt: '2026-02-01T00:00:00Z',
    rates: [{ amount: birr(200) }],
  });
  const [treasurer, coordinator, member] = await signIn(server, village, [
    by.treasurer,
    by.coordinator,
    members[0]!.by,
  ]);

  const open = (page: Page, path: string) => page.goto(`${server.url}/village/${path}`);
  const row = (hasText: string) => treasurer.getByRole('row').filter({ hasText });
  const correct = async (path: string, hasText: string) => {
    await open(treasurer, path);
    await choose(treasurer, 'Correct', row(hasText));
  };
  /** Approves the only entry that waits, and resolves to what the approver read. */
  const approve = async () => {
    await open(coordinator, 'money/confirm');
    const shown = await text(coordinator);
    await coordinator.getByRole('checkbox').check();
    await send(coordinator, 'Approve selected');
    await caughtUp(server);
    return shown;
  };
  const listOwed = async () => {
    const { enterprises } = await by.treasurer.ask('{ enterprises(first: 9) { nodes { owed { open { amount } } } } }');
    return enterprises.nodes.map(({ owed }: { owed: { open: { amount: string } } }) => Number(owed.open.amount));
  };

  await step('moves a payment to the right member and account, and it keeps its receipt', async () => {
    await open(treasurer, 'money/receive');
    await row('Presser 0').getByRole('link', { name: 'Record payment' }).click();
    await treasurer.getByLabel('Receipt or bank slip').setInputFiles(paper);
    await send(treasurer, 'Record payment', { Amount: '150' });
    await approve();
    await correct('money', 'Presser 0');
    await treasurer.getByLabel('Member or supplier').selectOption('Presser 1');
    await treasurer.getByLabel('Payment method').selectOption('CASH');
    await treasurer.getByLabel('Amount').fill('15');
    await treasurer.getByRole('button', { name: 'Show what will change' }).click();
    await treasurer.getByText('Paid by Presser 1').waitFor();
    expect(await text(treasurer)).toMatch(
      /Bank 150\.00 ETB less Paid by Presser 0 150\.00 ETB less Cash 15\.00 ETB more/,
    );
    await send(treasurer, 'Save the correction');
    expect(await menuEntries(row('Presser 0'))).toEqual([]);
    expect(await approve()).toMatch(/in cash \(before: .*bank.*\(before: 150\.00 ETB\).*\(before: Presser 0\)/);
    expect(await listOwed()).toEqual([200, 185]);
    const query = '{ accountItems(last: 1, kinds: [PAYMENT_IN]) { nodes { evidence { path } } } }';
    const [payment] = (await by.treasurer.ask(query)).accountItems.nodes;
    expect(await (await fetch(`${server.url}${payment.evidence.path}`)).text()).toBe(paper.buffer.toString());
    await open(treasurer, 'money');
    expect(await text(treasurer)).toContain('Money in 15.00 Money out 0.00 Opening balances 5,000.00');
  });

  await step('corrects a transfer without a question about the wrong one', async () => {
    await enter('enterTransfer', { from: 'CASH', to: 'BANK', amount: birr(4000), reason: 'Slip 7' });
    await correct('money', 'Slip 7');
    await send(treasurer, 'Save the correction', { Amount: '4400' });
    await open(treasurer, 'money');
    expect(await text(treasurer)).toMatch(/Corrects an earlier entry.*4,400\.00.*A correction is waiting.*4,000\.00/);
    expect(await approve()).toContain('4,400.00 ETB (before: 4,000.00 ETB)');
    await open(treasurer, 'money');
    expect(await text(treasurer)).toContain('Bank 4,400.00 Cash 615.00');
    expect(await text(treasurer)).toMatch(/Replaced by a correction, Slip 7.*Corrected, Slip 7/);
  });

  await step('withdraws a waiting correction, and sees what it said', async () => {
    await correct('money/receive', 'Presser 1');
    await send(treasurer, 'Save the correction', { Amount: '30', Reason: 'A small firm' });
    await choose(treasurer, 'Withdraw your correction');
    expect(await text(treasurer)).toMatch(/200\.00.*30\.00/);
    await send(treasurer, 'Withdraw your correction');
    expect(await text(treasurer)).toContain('You withdrew your entry.');
  });

  await step('corrects one member’s dues, which keep their payment', async () => {
    await correct('money/receive', 'Presser 1');
    await send(treasurer, 'Save the correction', { Amount: '20', Reason: 'A small firm' });
    await coordinator.goto(treasurer.url());
    expect(await text(coordinator)).toMatch(/Change this entry by .180\.00 ETB\?.*200\.00.*20\.00/);
    await send(coordinator, 'Approve');
    await caughtUp(server);
    expect(await listOwed()).toEqual([200, 5]);
  });

  await step('corrects a write-off to a part of its bill', async () => {
    await open(treasurer, 'money/receive');
    await treasurer.getByRole('link', { name: 'Presser 0' }).click();
    await send(treasurer, 'Write off 200.00 ETB', { Reason: 'Hardship' });
    await approve();
    await correct('money/payments', 'Hardship');
    await send(treasurer, 'Save the correction', { Amount: '50' });
    await approve();
    expect(await listOwed()).toEqual([150, 5]);
  });

  await step('and a member corrects the payment that it has reported', async () => {
    await open(member, 'money');
    await send(member, 'Tell the treasurer', { Amount: '150' });
    await send(member, 'Save the correction', { Amount: '15' });
    expect(await text(member)).toContain('you reported a payment of 15.00');
  });
});
