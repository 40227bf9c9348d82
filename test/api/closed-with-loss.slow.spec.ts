import { caughtUp } from '../support/harness/caught-up';
import { moveClock } from '../support/harness/client';
import { SpawnedServer } from '../support/harness/spawned-server';
import { afterTest } from '../support/harness/story';
import { birr, evidence, found } from '../support/scenes/village';

// The association is closed from 11 February to 13 March, and the bill is paid on 15 March.
test.each([
  ['2026-02-01', 12],
  ['2026-02-20', 0],
])('A closure adds no days late to a written-off bill that was due on %s', async (dueDay, daysPastDue) => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const { by, members } = await found(server, 'village', 1, ['coordinator', 'treasurer']);
  const { enterpriseId, by: member } = members[0]!;
  const period = { periodStartsAt: '2026-01-01T00:00:00Z', periodEndsAt: '2027-01-01T00:00:00Z' };
  const dues = { title: 'Dues', account: 'revenue:dues', amount: birr(120), dueAt: `${dueDay}T08:00:00Z` };
  await by.coordinator.doesApproved('proposeCharges', { ...dues, ...period, memberIds: [enterpriseId] });
  await moveClock(server, '2026-02-11T08:00:00Z');
  await caughtUp(server);
  const [bill] = (await member.ask('{ myObligations { id } }')).myObligations;
  await by.coordinator.doesApproved('writeOff', { itemId: bill.id, reason: 'It has closed.', beforeDue: true });
  await caughtUp(server);

  await by.coordinator.doesApproved('closeAssociation', {});
  await moveClock(server, '2026-03-13T08:00:00Z');
  await by.coordinator.doesApproved('reopenAssociation', {});
  await moveClock(server, '2026-03-15T08:00:00Z');
  const party = { kind: 'MEMBER', id: enterpriseId };
  const payment = { party, direction: 'IN', amount: birr(120), paidAt: '2026-03-15T07:00:00Z', reference: 'Dues' };
  await by.coordinator.doesApproved('enterPayments', { payments: [{ ...payment, evidence }] });
  await caughtUp(server);

  await member.does('issuePaymentRecord', { enterpriseId });
  await caughtUp(server);
  const query = `{ paymentRecord(enterpriseId: "${enterpriseId}") { figures { bills { daysPastDue } } } }`;
  expect((await member.ask(query)).paymentRecord.figures.bills).toEqual([{ daysPastDue }]);
});
