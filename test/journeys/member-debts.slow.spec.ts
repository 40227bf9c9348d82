// Debts between members have an ending: they are given up, waived with an erasure, or settled after a closing.
import { range } from 'es-toolkit';
import { caughtUp } from '../support/harness/caught-up';
import { proposals, verdict } from '../support/harness/client';
import { SpawnedServer } from '../support/harness/spawned-server';
import { afterTest } from '../support/harness/story';
import { birr, evidence, found } from '../support/scenes/village';
import { personOf } from '../support/scenes/workshop';

/** The first member paid 1,600 for itself and the second. Alone, each would have paid 1,000. */
async function setUp() {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 3, ['coordinator', 'treasurer', 'cashier']);
  const { by, members } = village;
  const payer = members[0]!;
  const debtor = members[1]!;
  await by.coordinator.doesApproved('changeRules', {
    membersMayStart: true,
    splitsAtOnce: true,
    costLimit: birr(2000),
  });
  const rows = [payer, debtor].map(({ enterpriseId }) => ({ enterpriseId }));
  const split = { enterpriseId: payer.enterpriseId, title: 'Jars', paid: birr(1600), shopPrice: birr(2000), rows };
  const { recordId } = await payer.by.does('splitExpense', split, 'recordId');
  await debtor.by.does('confirmRecordedAction', { recordId, enterpriseId: debtor.enterpriseId });
  const mark = (repayment: object) => {
    const repayments = [{ debtorId: debtor.enterpriseId, ...repayment }];
    return payer.by.does('markRepaid', { recordId, enterpriseId: payer.enterpriseId, repayments });
  };
  return { server, by, payer, debtor, recordId, split, mark };
}

test('A debt that is given up is the payer’s loss, and the debtor saves nothing', async () => {
  const { server, by, debtor, recordId, mark } = await setUp();
  async function readSavings() {
    await caughtUp(server);
    const figures = 'saved { amount } softSaved { amount }';
    const { recordedAction } = await by.treasurer.ask(
      `{ recordedAction(id: "${recordId}") { results { ${figures} } } }`,
    );
    return [recordedAction.results.saved.amount, recordedAction.results.softSaved.amount];
  }
  for (const officer of [by.treasurer, by.coordinator])
    await officer.does('checkSplit', { recordId, version: 1, mayCount: true });
  expect(await readSavings()).toEqual(['0.00', '400.00']);
  await mark({ total: birr(0), givenUp: birr(800) });
  expect(await readSavings()).toEqual(['-800.00', '200.00']);
  const answer = { recordId, enterpriseId: debtor.enterpriseId };
  await debtor.by.does('objectToRecordedAction', { ...answer, reason: 'I won’t pay.' });
  expect(await readSavings()).toEqual(['-800.00', '0.00']);
  await debtor.by.does('confirmRecordedAction', answer);
  await mark({ total: birr(800) });
  expect(await readSavings()).toEqual(['0.00', '400.00']);
});

test('A coordinator whose firm owes a former member can’t erase it, but two other officers can', async () => {
  const { server, by, payer, debtor } = await setUp();
  const mandate = {
    enterpriseId: debtor.enterpriseId,
    personId: await personOf(by.coordinator),
    scopes: ['COMMIT'],
    evidence,
  };
  await by.coordinator.doesApproved('appointDelegate', mandate);
  await by.coordinator.doesApproved('endMembership', { enterpriseId: payer.enterpriseId, reason: 'It moved.' });
  const erasure = { id: payer.enterpriseId, reason: 'NO_LONGER_NEEDED' };
  const readName = async () => (await by.treasurer.ask(`{ enterprise(id: "${erasure.id}") { name } }`)).enterprise.name;
  await expect(by.coordinator.does('eraseEntry', erasure)).rejects.toThrow('ACCOUNT_OPEN');
  await expect(by.coordinator.does('eraseEntry', { ...erasure, waivesDebts: true })).rejects.toThrow('NOT_PERMITTED');

  const proposed = await by.treasurer.does('eraseEntry', { ...erasure, waivesDebts: true }, proposals);
  await expect(by.coordinator.does('decide', verdict(proposed))).rejects.toThrow('NOT_PERMITTED');
  const [{ changes }] = (
    await by.cashier.ask('{ proposals(statuses: [OPEN]) { changes { field after { money { amount } } } } }')
  ).proposals;
  expect(JSON.stringify(changes)).toMatch(/memberDebts.*800\.00/);
  expect(await readName()).toBe('Presser 0');
  await by.cashier.does('decide', verdict(proposed));
  await caughtUp(server);
  expect(await readName()).toBeNull();
});

test('The closing names a debt between members, which can still be settled', async () => {
  const { server, by, mark } = await setUp();
  async function listDebts() {
    await caughtUp(server);
    return (await by.treasurer.ask('{ leaving { memberDebts { debtor { name } amount { amount } } } }')).leaving
      .memberDebts;
  }
  const proposed = await by.coordinator.does('closeAssociation', {}, proposals);
  expect(
    JSON.stringify(
      await by.treasurer.ask('{ proposals(statuses: [OPEN]) { changes { after { money { amount } } } } }'),
    ),
  ).toContain('800.00');
  await by.treasurer.does('decide', verdict(proposed));
  expect(await listDebts()).toEqual([{ debtor: { name: 'Presser 1' }, amount: { amount: '800.00' } }]);
  await mark({ total: birr(800) });
  expect(await listDebts()).toEqual([]);
});

test('Of many splits sent at once, three get through, and ten in a day if each is answered', async () => {
  const { payer, debtor, split } = await setUp();
  const send = (index: number) => payer.by.does('splitExpense', { ...split, title: `Jars ${index}` }, 'recordId');
  const sendAll = async (first: number) =>
    (await Promise.allSettled(range(first, first + 6).map(send))).flatMap((sent) =>
      sent.status === 'fulfilled' ? sent.value['recordId'] : [],
    );
  const counts = [];
  for (const first of [0, 10, 20, 30]) {
    const recordIds = await sendAll(first);
    counts.push(recordIds.length);
    for (const recordId of recordIds)
      await debtor.by.does('objectToRecordedAction', {
        recordId,
        enterpriseId: debtor.enterpriseId,
        reason: 'Not mine.',
      });
  }
  expect(counts).toEqual([3, 3, 3, 0]);
});
