import { caughtUp } from '../../support/harness/caught-up';
import { moveClock, proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { flour, recordRows } from '../../support/scenes/flour';
import { birr, found, type Village } from '../../support/scenes/village';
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

async function ask(query: string) {
  await caughtUp(server);
  return village.by.coordinator.ask(query);
}

/** Enters a record without a paper, reads its warnings, and rejects it. */
async function warningsOf(changes: object) {
  const entered = await enter({ evidence: undefined, ...changes });
  const { recordedAction } = await ask(`{ recordedAction(id: "${entered['recordId']}") { similarActions { id } } }`);
  await village.by.treasurer.does('decide', verdict(entered, 'AGAINST', 'Entered twice.'));
  return recordedAction.similarActions;
}

describe('A purchase of flour', () => {
  const later = { happenedAt: '2025-11-24T09:00:00Z', amount: birr(9) };
  let id: string;
  beforeAll(async () => {
    id = (await enter({ reference: 'INV-0042' }))['recordId'];
  });

  it.each<[string, () => object]>([
    ['its file', () => ({ ...later, title: 'Meal', evidence: flour(village).evidence })],
    ['its goods without freight', () => ({ title: 'Wheat', costs: undefined })],
    ['its goods with tax', () => ({ title: 'White flour', tax: birr(72) })],
    [
      'its title, its day and two members',
      () => ({ title: 'FLOUR.', amount: birr(400), rows: recordRows(village, 3, 2) }),
    ],
    [
      'its number and a misspelt supplier',
      () => ({ ...later, supplierId: undefined, partyName: 'Seed Unoin', reference: '42' }),
    ],
  ])('is recognised by %s', async (_sign, changes) => expect(await warningsOf(changes())).toEqual([{ id }]));

  it('is listed under its own day', async () => {
    const list = async (period: string) =>
      (await ask(`{ jointActions(first: 20, ${period}) { nodes { id } } }`)).jointActions.nodes;
    expect(await list('start: "2025-11-01T00:00:00Z", end: "2025-12-01T00:00:00Z"')).toContainEqual({ id });
    expect(await list('start: "2025-12-01T00:00:00Z"')).not.toContainEqual({ id });
  });
});

describe('A record without a party', () => {
  const plain = { title: 'Shared expense', supplierId: undefined, happenedAt: '2025-08-20T09:00:00Z' };
  let id: string;
  beforeAll(async () => {
    id = (await enter({ ...plain, evidence: undefined }))['recordId'];
  });

  it.each([
    ['its amount', { title: 'Rope' }],
    ['its title, even that of splits', { amount: birr(77), partyName: 'Corner shop' }],
  ])('is recognised by %s', async (_sign, changes) =>
    expect(await warningsOf({ ...plain, ...changes, rows: recordRows(village, 3, 2) })).toEqual([{ id }]),
  );
});

describe('A spreadsheet', () => {
  const toList = (rows: string[]) =>
    ['Kind;Supplier;Date;Title;Invoice;Presser 0 ETB;Presser 1 ETB', ...rows].join('\nPurchase;North Mill;');
  const send = (rows: string[]) => village.by.coordinator.does('importPastActions', { text: toList(rows) });

  it('of an honest year gets no warning, even with orders on 6 March and 3 June', async () => {
    const days = ['01-05', '02-05', '03-06', '04-05', '05-06', '06-03', '07-05'];
    await send(days.flatMap((day) => [`2024-${day};Rye;;30;10`, `2024-${day};Sugar;;8;4`]));
    const { recordedActions } = await ask('{ recordedActions(first: 14) { nodes { similarActions { id } } } }');
    expect(recordedActions.nodes).toEqual(Array.from({ length: 14 }, () => ({ similarActions: [] })));
  });

  it('gets a warning for a mended date, and for an added number with a changed amount', async () => {
    await send(['2025-06-03;Oil;;50;20', '2025-07-20;Salt;;5;2']);
    const text = JSON.stringify(toList(['2025-03-06;Oil;;50;20', '2025-07-20;Salt;S-1;5;3']));
    const { pastActionList } = await ask(`{ pastActionList(text: ${text}) { actions { similarActions { title } } } }`);
    expect(pastActionList.actions).toEqual(['Oil', 'Salt'].map((title) => ({ similarActions: [{ title }] })));
  });
});

test('An invoice on the opening list can be recorded, but not billed', async () => {
  const party = { kind: 'SUPPLIER', id: village.supplierId };
  const lines = [{ kind: 'PAYABLE', party, amount: birr(510), document: 'INV-0077' }];
  const list = await village.by.treasurer.does(
    'proposeOpeningList',
    { datedAt: '2025-10-31T09:00:00Z', lines },
    proposals,
  );
  await village.by.coordinator.does('decide', verdict(list));
  expect(await refusalOf({ reference: '77', settlement: 'BILLED' })).toBe('INVOICE_RECORDED');
  await enter({ reference: '77' });
  await enter({ reference: '78', settlement: 'BILLED' });
});

describe('The logbook of the filter press', () => {
  let assetId: string;
  beforeAll(async () => {
    assetId = await pressInService(village);
    await moveClock(server, '2026-01-09T12:00:00Z');
  });
  const useOn = (day: number, from: string, until: string) => ({
    enterpriseId: village.members[0]!.enterpriseId,
    startsAt: local(day, from),
    endsAt: local(day, until),
  });

  it('is compared with records that name the machine in other ways', async () => {
    await village.by.coordinator.does('recordPastUse', { assetId, ...useOn(6, '09:00', '11:00') });
    const recordOn = (day: number, title: string) => ({ kind: 'MACHINE', title, happenedAt: local(day, '09:00') });
    expect(await refusalOf(recordOn(6, 'Filterpress'))).toBe('USE_COUNTED');
    expect(await warningsOf(recordOn(6, 'Oil'))).toEqual([{ id: assetId }]);
    expect(await warningsOf(recordOn(8, 'Press, January'))).toEqual([{ id: assetId }]);
    expect(await warningsOf(recordOn(8, 'Tractor'))).toEqual([]);
  });

  it('refuses overlapping rows that would both wait for approval', async () => {
    const { by, personId, login } = village.members[0]!;
    const granted = await village.by.coordinator.does('grantRole', { personId, role: 'COORDINATOR' }, proposals);
    await village.by.treasurer.does('decide', verdict(granted, 'FOR', undefined, login));
    const withSecondFrom = (from: string) => ({ assetId, uses: [useOn(7, '09:00', '11:00'), useOn(7, from, '12:00')] });
    for (const from of ['09:00', '10:00']) {
      const { userErrors } = await by.say('recordPastUses', withSecondFrom(from));
      expect(userErrors).toMatchObject([{ code: 'USE_OVERLAPS', path: 'uses.1.startsAt' }]);
    }
    expect((await by.does('recordPastUses', withSecondFrom('11:00'), proposals))['proposals']).toHaveLength(2);
  });
});
