import { caughtUp } from '../../support/harness/caught-up';
import { moveClock, proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { flour, recordRows } from '../../support/scenes/flour';
import { birr, found, giveRole } from '../../support/scenes/village';

test('The bills of a record count against a member once it has confirmed them, or had time to object', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 4, ['coordinator', 'treasurer']);
  const { coordinator, treasurer } = village.by;
  const billed = flour(village, { settlement: 'BILLED', rows: recordRows(village, 1, 1, 1, 1) });
  const entered = await coordinator.does('recordJointAction', billed, `recordId ${proposals}`);
  const { recordId } = entered;
  await treasurer.does('decide', verdict(entered));
  const { by: member, enterpriseId } = village.members[0]!;
  const ask = (query: string, by = treasurer) => caughtUp(server).then(() => by.ask(query));
  const billOf = async (by = member) => (await ask('{ myObligations { id paymentReference } }', by)).myObligations[0];

  await step('finds a bill by its first payment reference, after its day was corrected', async () => {
    const { paymentReference } = await billOf();
    await coordinator.doesApproved('recordJointAction', {
      ...billed,
      corrects: recordId,
      happenedAt: '2026-01-02T09:00:00Z',
    });
    const { bankRows } = await ask(
      `{ bankRows(text: "2026-01-04;CASH ${paymentReference};127.50") { certainty items { id } } }`,
    );
    expect(bankRows).toEqual([{ certainty: 'SURE', items: [{ id: (await billOf()).id }] }]);
  });

  await step('leaves the invoice and the payments out of the association’s record', async () => {
    for (const { by, enterpriseId: id } of village.members.slice(1)) {
      const payment = { direction: 'IN', amount: birr(100), paidAt: '2025-11-20T09:00:00Z', reference: 'Flour' };
      const payments = [{ ...payment, party: { kind: 'MEMBER', id }, obligationId: (await billOf(by)).id }];
      await coordinator.doesApproved('enterPayments', { payments });
    }
    await moveClock(server, '2026-04-02T09:00:00Z');
    const { associationRecord } = await ask(
      '{ associationRecord { quarters { suppliersPaid { n } recordedPromptly { n } } } }',
    );
    expect(associationRecord.quarters).toEqual([{ suppliersPaid: null, recordedPromptly: null }]);
  });

  await step('counts an overdue bill from the confirmation on', async () => {
    const query = `{ enterprise(id: "${enterpriseId}") { reliability { n overdue } unpaidBills { overdue } } }`;
    const withOverdue = (overdue: number) => ({ reliability: { n: 0, overdue }, unpaidBills: { overdue } });
    expect((await ask(query)).enterprise).toEqual(withOverdue(0));
    await member.does('confirmRecordedAction', { recordId, enterpriseId });
    expect((await ask(query)).enterprise).toEqual(withOverdue(1));
    await coordinator.doesApproved('recordJointAction', { ...billed, corrects: recordId });
    expect((await ask(query)).enterprise).toEqual(withOverdue(1));
    await member.does('objectToRecordedAction', { recordId, enterpriseId, reason: 'We took less.' });
    expect((await ask(query)).enterprise).toEqual(withOverdue(0));
    await coordinator.doesApproved('recordJointAction', { ...billed, corrects: recordId, upholds: [enterpriseId] });
    expect((await ask(query)).enterprise).toEqual(withOverdue(1));
  });

  await step('counts the bill of a silent member after 90 days, although nothing else has happened', async () => {
    const query = `{ enterprise(id: "${village.members[1]!.enterpriseId}") { reliability { overdue } unpaidBills { overdue } } }`;
    for (const [overdue, now] of ['2026-04-03T09:00:00Z', '2026-04-20T09:00:00Z'].entries()) {
      await moveClock(server, now);
      expect((await ask(query)).enterprise).toEqual({ reliability: { overdue }, unpaidBills: { overdue } });
    }
  });

  const { by: debtor, enterpriseId: debtorId } = village.members[1]!;
  async function loadOverdue(): Promise<string[]> {
    const { enterprise, debtsByAge } = await ask(`{ enterprise(id: "${debtorId}") { owed { overdue { amount } } }
      debtsByAge(first: 9) { nodes { party { id } notDue { amount } } } }`);
    const row = debtsByAge.nodes.find(({ party }: { party: { id: string } }) => party.id === debtorId);
    return [enterprise.owed.overdue.amount, row.notDue.amount];
  }

  await step('leaves a bill overdue while its increase is disputed', async () => {
    for (const name of ['one', 'two']) await giveRole(server, village, name, { role: 'MEDIATOR' });
    await coordinator.doesApproved('recordJointAction', { ...billed, corrects: recordId, amount: birr(520) });
    const lineId = (await ask('{ myObligations { id } }', debtor)).myObligations[1].id;
    await debtor.does('openDispute', {
      enterpriseId: debtorId,
      lineId,
      reason: 'WRONG_FIGURE',
      statement: 'Too much.',
    });
    expect(await loadOverdue()).toEqual(['27.50', '10.00']);
  });

  await step('gives a week for a bill that looked paid on its due day', async () => {
    const party = { kind: 'MEMBER', id: debtorId };
    const obligationId = (await billOf(debtor)).id;
    const payments = [
      { party, obligationId, direction: 'IN', amount: birr(37.5), paidAt: '2026-04-20T09:00:00Z', reference: 'Slip' },
    ];
    await coordinator.doesApproved('enterPayments', { payments });
    await moveClock(server, '2026-06-20T09:00:00Z');
    const { accountItems } = await ask(
      `{ accountItems(first: 20, partyId: "${debtorId}") { nodes { id reference } } }`,
    );
    const itemId = accountItems.nodes.find(({ reference }: { reference: string }) => reference === 'Slip').id;
    await coordinator.doesApproved('reverseItem', { itemId, reason: 'Another member paid it.' });
    expect(await loadOverdue()).toEqual(['27.50', '10.00']);
    await moveClock(server, '2026-06-28T09:00:00Z');
    expect(await loadOverdue()).toEqual(['37.50', '0.00']);
    expect((await ask('{ myObligations { extendedDueAt } }', debtor)).myObligations).toEqual([
      { extendedDueAt: null },
      { extendedDueAt: expect.stringMatching(/^2026-06-27/) },
    ]);
  });
});
