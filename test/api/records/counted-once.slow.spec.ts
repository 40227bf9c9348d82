import { caughtUp } from '../../support/harness/caught-up';
import { moveClock, proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { cheeseDelivered } from '../../support/scenes/cheese';
import { flour, recordRows } from '../../support/scenes/flour';
import { agreed, billed, opened } from '../../support/scenes/mill';
import { birr, evidence, found, type Village } from '../../support/scenes/village';
import { local, pressInService } from '../../support/scenes/workshop';

let server: SpawnedServer;
let village: Village;

beforeAll(async () => {
  server = await SpawnedServer.here();
  village = await found(server, 'village', 3);
});
afterAll(() => server.discard());

const enter = (changes: object) =>
  village.by.coordinator.does('recordJointAction', flour(village, changes), `recordId ${proposals}`);
const refusalOf = (changes: object) => village.by.coordinator.isRefused('recordJointAction', flour(village, changes));
const named = (partyName?: string) => ({ supplierId: undefined, partyName });

async function record(changes: object): Promise<string> {
  const entered = await enter(changes);
  await village.by.treasurer.does('decide', verdict(entered));
  return entered['recordId'];
}

async function look(id: string, fields: string) {
  await caughtUp(server);
  return (await village.by.coordinator.ask(`{ recordedAction(id: "${id}") { ${fields} } }`)).recordedAction;
}

test('An invoice number is taken until its record is withdrawn, and a repeated call gets its first answer', async () => {
  const { coordinator, treasurer } = village.by;
  const first = { reference: 'INV-0042', idempotencyKey: 'the-first-entry-of-flour' };
  const entered = await enter(first);
  const { recordId } = entered;
  const again = { title: 'Meal', reference: 'no. 42', ...named('the SEED UNION Ltd.') };
  expect(await refusalOf(again)).toBe('INVOICE_RECORDED');
  await treasurer.does('decide', verdict(entered));
  await record({ reference: '42', corrects: recordId });
  await record({ ...again, ...named('North Mill') });
  await coordinator.doesApproved('withdrawRecordedAction', { recordId, reason: 'Wrong.' });
  await record(again);
  expect((await enter(first))['recordId']).toBe(recordId);
});

test('A record is not repeated under its corrected title, by its supplier’s name, or by a correction', async () => {
  await record({ title: 'Sugar', corrects: await record({ title: 'Suger' }) });
  const repeats = [{}, named('Seed Union Ltd'), { corrects: await record({ title: 'Honey' }) }];
  for (const changes of repeats) expect(await refusalOf({ title: 'Sugar', ...changes })).toBe('ALREADY_RECORDED');
});

test('A record counts only in the cluster to which it was corrected', async () => {
  const town = await found(server, 'town', 3, ['coordinator', 'treasurer']);
  const { coordinator, treasurer } = town.by;
  const cluster = { name: 'Millers', sector: 'Flour', territory: 'Adama', stage: 'PRE_CLUSTER' };
  const { clusterId } = await coordinator.does('createCluster', cluster, 'clusterId');
  async function savedIn(id: string) {
    await caughtUp(server);
    const period = 'periodStartsAt: "2025-11-01T00:00:00Z", periodEndsAt: "2025-12-01T00:00:00Z"';
    const { results } = await coordinator.ask(
      `{ results(clusterId: "${id}", ${period}) { total { saved { amount } } } }`,
    );
    return Number(results.total.saved.amount);
  }
  const entered = await coordinator.does('recordJointAction', flour(town, { clusterId }), `recordId ${proposals}`);
  await treasurer.does('decide', verdict(entered));
  expect(await savedIn(clusterId)).toBe(150);
  await coordinator.doesApproved(
    'recordJointAction',
    flour(town, { clusterId: town.clusterId, corrects: entered['recordId'] }),
  );
  expect([await savedIn(clusterId), await savedIn(town.clusterId)]).toEqual([0, 150]);
});

test('A supplier’s joint actions include its records', async () => {
  const id = await record({ title: 'Oats' });
  await record({ title: 'Oats', ...named('North Mill') });
  await caughtUp(server);
  const query = `{ jointActions(first: 1, supplierId: "${village.supplierId}") { nodes { id } } }`;
  expect((await village.by.coordinator.ask(query)).jointActions.nodes).toEqual([{ id }]);
});

test('The proposal of an opening list names the records that were billed until its day', async () => {
  const { coordinator, treasurer } = village.by;
  await record({ title: 'Barley', settlement: 'BILLED' });
  const list = { datedAt: '2025-12-30T21:00:00Z', lines: [{ kind: 'BANK', amount: birr(900) }] };
  await treasurer.does('proposeOpeningList', list);
  await caughtUp(server);
  const waiting = await coordinator.ask('{ proposals { changes { field after { text } } } }');
  expect(waiting.proposals.at(-1).changes).toContainEqual({ field: 'billedRecords', after: [{ text: 'Barley' }] });
});

test('A round and a record can’t have the same invoice, whichever comes first', async () => {
  const { by, enterpriseId } = village.members[0]!;
  const roundId = await opened(village, (await agreed(village)).agreementId, 1);
  await by.does('setBasket', { roundId, enterpriseId, lines: [{ article: 'S1', quantity: '100' }] });
  await record({ reference: 'R 1' });
  await expect(billed(village, roundId, 'r-01')).rejects.toThrow('INVOICE_RECORDED');
  await village.by.treasurer.does('recordRoundInvoice', { roundId, number: 'R-2', total: birr(530), evidence });
  expect(await refusalOf({ reference: 'r 2' })).toBe('INVOICE_RECORDED');
});

test('Officers are warned of the same total within seven days, with the same party or members', async () => {
  const salt = { title: 'Salt', evidence: undefined, amount: birr(70), happenedAt: '2025-12-01T09:00:00Z' };
  const id = await record(salt);
  async function isSimilar(day: string, party: string, by = village.by.treasurer) {
    const terms = `kind: PURCHASE, happenedAt: "2025-12-${day}T19:00:00Z", total: { amount: "100", currency: "ETB" }`;
    return (await by.ask(`{ similarActions(${terms}, partyName: "${party}") { id } }`)).similarActions.length > 0;
  }
  expect(await isSimilar('08', 'seed union')).toBe(true);
  expect(await isSimilar('09', 'seed union')).toBe(false);
  expect(await isSimilar('08', 'North Mill')).toBe(false);
  expect(await isSimilar('08', 'seed union', village.members[0]!.by)).toBe(false);
  const { recordId } = await enter({ ...salt, ...named() });
  expect(await look(id, 'similarActions { id }')).toEqual({ similarActions: [{ id: recordId }] });
});

test('The server names the member that was the party, and keeps the cluster of a corrected record', async () => {
  const { coordinator } = village.by;
  const { enterprise } = await coordinator.ask(`{ enterprise(id: "${village.members[1]!.enterpriseId}") { id name } }`);
  const cluster = { name: 'Bakers', sector: 'Bread', territory: 'Adama', stage: 'PRE_CLUSTER' };
  const { clusterId } = await coordinator.does('createCluster', cluster, 'clusterId');
  const corrects = await record({ title: 'Yeast', clusterId });
  await record({ title: 'Yeast', corrects, ...named(enterprise.name.toUpperCase()) });
  expect(await look(corrects, 'cluster { id } partyMember { id }')).toEqual({
    cluster: { id: clusterId },
    partyMember: { id: enterprise.id },
  });
});

test('A member with a row can’t be joined to another, and a joined duplicate gets no row', async () => {
  const twins = await found(server, 'twins', 3, ['coordinator', 'treasurer']);
  const { coordinator } = twins.by;
  const [first, second, third] = twins.members.map(({ enterpriseId }) => enterpriseId);
  await coordinator.doesApproved('recordJointAction', flour(twins, { rows: recordRows(twins, 1, 1) }));
  expect(await coordinator.isRefused('joinEntries', { duplicateId: second, originalId: third })).toBe(
    'ENTRY_HAS_HISTORY',
  );
  await coordinator.doesApproved('joinEntries', { duplicateId: third, originalId: first });
  expect(await coordinator.isRefused('recordJointAction', flour(twins, { title: 'Salt' }))).toBe('ENTRY_IS_DUPLICATE');
});

test('A machine’s use counts in its log or in one record', async () => {
  const { coordinator } = village.by;
  const assetId = await pressInService(village);
  await moveClock(server, '2026-01-09T12:00:00Z');
  const { enterpriseId } = village.members[0]!;
  const useOn = (day: number) => ({ enterpriseId, startsAt: local(day, '09:00'), endsAt: local(day, '11:00') });
  const recordOn = (day?: number, changes = {}) => ({
    kind: 'MACHINE',
    title: 'January on the filter press',
    happenedAt: local(8, '09:00'),
    rows: [{ enterpriseId, quantity: '2', usedAt: day && local(day, '15:00') }],
    ...changes,
  });
  await coordinator.does('recordPastUse', { assetId, ...useOn(6) });
  expect(await refusalOf(recordOn(7, { machineId: 'asset_unknown' }))).toBe('NOT_FOUND');
  expect([await refusalOf(recordOn(6)), await refusalOf(recordOn())]).toEqual(['USE_COUNTED', 'USE_COUNTED']);
  await record(recordOn(6, { title: 'Hired tractor' }));
  await record(recordOn(7));
  expect(await refusalOf(recordOn(7, { title: 'Oil', machineId: assetId }))).toBe('USE_COUNTED');
  expect(await coordinator.isRefused('recordPastUse', { assetId, ...useOn(7) })).toBe('USE_COUNTED');
  expect(await coordinator.isRefused('recordPastUses', { assetId, uses: [useOn(8), useOn(7)] })).toBe('USE_COUNTED');
});

test('A purchase and a record can’t have the same invoice, whichever comes first', async () => {
  const { by, supplierId } = village;
  const purchaseId = await cheeseDelivered(server, village);
  const invoicedAt = '2026-01-09T09:00:00Z';
  const invoice = { purchaseId, supplierId, invoicedAt, lines: [{ kind: 'GOODS', amount: birr(150) }], evidence };
  await record({ reference: 'D 7', ...named('Seed union') });
  expect(await by.treasurer.isRefused('recordInvoice', { ...invoice, number: 'd-007' })).toBe('INVOICE_RECORDED');
  const waiting = await enter({ reference: 'D 8' });
  await by.treasurer.does('recordInvoice', { ...invoice, number: 'D-8' });
  expect(await by.treasurer.isRefused('decide', verdict(waiting))).toBe('INVOICE_RECORDED');
  const { recordId } = await enter({
    happenedAt: invoicedAt,
    evidence: undefined,
    amount: birr(120),
    ...named('The dairy'),
  });
  expect(await look(recordId, 'similarActions { id }')).toEqual({ similarActions: [{ id: purchaseId }] });
  const samePaper = await enter({ title: 'Curd', amount: birr(7), evidence });
  expect((await look(samePaper['recordId'], 'similarActions { id }')).similarActions).toContainEqual({
    id: purchaseId,
  });
});
