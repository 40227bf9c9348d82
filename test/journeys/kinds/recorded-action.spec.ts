import { caughtUp } from '../../support/harness/caught-up';
import { proposals, repeatLater, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest, step } from '../../support/harness/story';
import { flour, recordRows } from '../../support/scenes/flour';
import { birr, found } from '../../support/scenes/village';

test('A past purchase is recorded, paid, objected to, corrected, refunded and withdrawn', async () => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  afterTest(repeatLater(() => server));
  const village = await found(server, 'village', 3, ['coordinator', 'treasurer']);
  const { coordinator, treasurer } = village.by;
  const billedFlour = flour(village, { settlement: 'BILLED' });
  const entered = await coordinator.does('recordJointAction', billedFlour, `recordId ${proposals}`);
  const { recordId } = entered;
  const look = async (fields: string) =>
    (await treasurer.ask(`{ recordedAction(id: "${recordId}") { ${fields} } }`)).recordedAction;
  const saving = async () => (await look('saved { amount }')).saved.amount;
  const third = { kind: 'MEMBER', id: village.members[2]!.enterpriseId };
  const pay = (party: object, direction: string, amount: number, paidAt: string) =>
    coordinator.doesApproved('enterPayments', {
      payments: [{ party, direction, amount: birr(amount), paidAt, reference: 'Flour' }],
    });
  const endOf = (year: number) => `${year}-12-31T21:00:00Z`;

  /** The assets, the liabilities and the surplus in a year's statement. */
  async function statementOf(year: number): Promise<number[]> {
    await caughtUp(server);
    const fields = 'assets { total { amount } } liabilities { total { amount } } surplus { amount }';
    const { annualStatement } = await treasurer.ask(`{ annualStatement(yearEndsAt: "${endOf(year)}") { ${fields} } }`);
    const { assets, liabilities, surplus } = annualStatement;
    return [assets.total, liabilities.total, surplus].map(({ amount }) => Number(amount));
  }

  await step('counts once the other officer has approved it', async () => {
    expect(await look(`phase ${proposals}`)).toEqual({ phase: 'WAITING', proposals: entered['proposals'] });
    expect(await coordinator.isRefused('decide', verdict(entered))).toBe('SAME_PERSON');
    await treasurer.does('decide', verdict(entered));
    expect(await look('phase isHard evidence { uri } comparisonEvidence { uri }')).toEqual({
      phase: 'RECORDED',
      isHard: true,
      evidence: { uri: 'file:paper.pdf' },
      comparisonEvidence: { uri: 'file:receipt.jpg' },
    });
    expect(await saving()).toBe('150.00');
  });

  await step('is in the statement of its own year, as neither income nor expense', async () => {
    await pay(third, 'IN', 85, '2025-11-20T09:00:00Z');
    await coordinator.doesApproved('closeYear', { yearEndsAt: endOf(2025), cashCounted: birr(0) });
    expect(await statementOf(2025)).toEqual([510, 510, 0]);
  });

  await step('leaves out the part of a member that objects, until it is corrected', async () => {
    const { by, enterpriseId } = village.members[2]!;
    await by.does('objectToRecordedAction', { recordId, enterpriseId, reason: 'We took less.' });
    expect((await look('parts { answer objection }')).parts[2]).toEqual({
      answer: 'OBJECTED',
      objection: 'We took less.',
    });
    expect(await saving()).toBe('125.00');
    const correction = { ...billedFlour, corrects: recordId, rows: recordRows(village, 300, 250, 50) };
    await coordinator.doesApproved('recordJointAction', correction);
    await by.does('confirmRecordedAction', { recordId, enterpriseId });
    expect(await saving()).toBe('150.00');
    expect((await look('earlierVersions { title }')).earlierVersions).toHaveLength(1);
  });

  await step('refunds what that member paid too much', async () => {
    expect(await statementOf(2026)).toEqual([552.5, 552.5, 0]);
    await pay(third, 'OUT', 42.5, '2026-01-02T09:00:00Z');
    expect(await statementOf(2026)).toEqual([510, 510, 0]);
  });

  await step('has bills that a member can dispute', async () => {
    const { by, enterpriseId } = village.members[0]!;
    const [bill] = (await by.ask('{ myObligations { id paymentReference action { title } } }')).myObligations;
    expect(bill).toMatchObject({ paymentReference: expect.any(String), action: { title: 'Flour' } });
    await by.does('openDispute', { enterpriseId, lineId: bill.id, reason: 'NOT_OURS', statement: 'We took none.' });
  });

  await step('is withdrawn by two people', async () => {
    await coordinator.doesApproved('withdrawRecordedAction', { recordId, reason: 'Entered twice.' });
    expect(await look('phase withdrawalReason')).toEqual({ phase: 'WITHDRAWN', withdrawalReason: 'Entered twice.' });
    expect(await statementOf(2025)).toEqual([510, 510, 0]);
    expect(await statementOf(2026)).toEqual([42.5, 42.5, 0]);
  });
});
