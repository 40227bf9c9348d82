// A member pays weekly dues. Years later, the server has packed these items, and officers take some of them back.
import { join } from 'node:path';
import { account, accountStream, allAggregates } from '@jointly/domain';
import { associationId } from '@jointly/kernel';
import { caughtUp } from '../../support/harness/caught-up';
import { moveClock, proposals, verdict } from '../../support/harness/client';
import { jointly } from '../../support/harness/command-line';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { step } from '../../support/harness/story';
import { birr, found, type Village } from '../../support/scenes/village';

let server: SpawnedServer;
let village: Village;
const inUse = allAggregates.find(({ category }) => category === account.category)!;
const compact = jest.spyOn(inUse, 'compact');
const week = (nth: number): string => new Date(Date.UTC(2026, 2, 1 + 7 * nth)).toISOString();
const memberId = (): string => village.members[0]!.enterpriseId;
const batchIds: string[] = [];

async function approved(verb: string, input: object, selection = '') {
  const entered = await village.by.treasurer.does(verb, input, `${selection} ${proposals}`);
  await village.by.cashier.does('decide', verdict(entered));
  return entered;
}

/** Charges the dues of these weeks. The member pays each with a payment of its own when the last week is over. */
async function paysDues(first: number, count: number): Promise<void> {
  const weeks = Array.from({ length: count }, (_, n) => first + n);
  await moveClock(server, week(first));
  for (const nth of weeks) {
    const period = { periodStartsAt: week(nth), periodEndsAt: week(nth + 1), dueAt: week(nth + 1) };
    const run = { title: `Week ${nth}`, ...period, rates: [{ amount: birr(100) }] };
    batchIds.push((await approved('proposeDues', run, 'batchId'))['batchId']);
  }
  await moveClock(server, week(first + count));
  const paid = { party: { kind: 'MEMBER', id: memberId() }, direction: 'IN', amount: birr(100) };
  await approved('enterPayments', {
    payments: weeks.map((nth) => ({ ...paid, paidAt: week(nth + 1), reference: `Week ${nth}` })),
  });
}

async function items(filter: string): Promise<{ id: string; purpose: string; open: { amount: string } }[]> {
  await caughtUp(server);
  const query = `{ accountItems(first: 100, ${filter}) { nodes { id purpose open { amount } } } }`;
  return (await village.by.treasurer.ask(query)).accountItems.nodes;
}
const owed = async () => (await items('open: true')).map(({ purpose, open }) => [purpose, open.amount]);

beforeAll(async () => {
  server = await SpawnedServer.here();
  village = await found(server, 'village', 1, ['coordinator', 'treasurer', 'cashier']);
  await paysDues(0, 32);
  await paysDues(160, 2);
}, 300_000);

// This also lets the processes start over, and fails if they post anything again.
afterAll(() => server.discard());

test('Officers can still reverse a payment and dues after three years, when the account’s old items have been compacted', async () => {
  await step('the server has packed the 64 old items of its account', () => {
    const { items } = compact.mock.results.at(-1)!.value;
    expect(items.size - items.unpacked.size).toBe(64);
  });

  await step('two officers take back the first payment, once, and the first dues are owed again', async () => {
    expect(await owed()).toEqual([]);
    const [payment] = await items('kinds: [PAYMENT_IN]');
    const reversal = { itemId: payment!.id, reason: 'It was somebody else’s.' };
    await approved('reverseItem', reversal);
    expect(await owed()).toEqual([['Week 0', '100.00']]);
    expect(await village.by.treasurer.isRefused('reverseItem', reversal)).toBe('ALREADY_REVERSED');
  });

  await step('after a restart they reverse the second week’s dues, whose payment settles the first', async () => {
    await server.stop();
    server = await SpawnedServer.here(server.directory);
    const { by } = village;
    village = { ...village, by: { ...by, treasurer: by.treasurer.on(server), cashier: by.cashier.on(server) } };
    await approved('reverseBatch', { batchId: batchIds[1], reason: 'The workshop was closed.' });
    expect(await owed()).toEqual([]);
  });

  await step('an auditor finds no fault, and replays the account with all its items', async () => {
    const file = join(server.directory, 'log.ndjson');
    await jointly(server.directory, ['audit', 'export', 'village', '--to', file]);
    expect(await jointly(server.directory, ['audit', 'verify', file])).toMatchObject({ code: 0 });
    const stream = accountStream(associationId('village'), memberId());
    const { out } = await jointly(server.directory, ['audit', 'replay', file, stream]);
    expect(Object.keys(JSON.parse(out).state.items)).toHaveLength(70);
  });
});
