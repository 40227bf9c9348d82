import { range } from 'es-toolkit';
import { Dice } from '../../laws/simulation/dice';
import { caughtUp } from '../../support/harness/caught-up';
import { moveClock, proposals, verdict, type Client } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest } from '../../support/harness/story';
import { flour } from '../../support/scenes/flour';
import { birr, found, giveRole, guest, type Village } from '../../support/scenes/village';

/** The nth member saves 10 ** n in each action. So a quarter's sum has a digit from -4 to 4 for each member. */
function countMembersIn(sum: number): number {
  if (sum === 0) return 0;
  return Number(sum % 10 !== 0) + countMembersIn(Math.round(sum / 10));
}

const dayOf = (quarter: number, day: number) => new Date(Date.UTC(2026, 3 * quarter, day, 8)).toISOString();

const query = '{ groupResults { saved { amount } softSaved { amount } participants { k n } kept { k n } } }';
const read = async (reader: Client) => (await reader.ask(query)).groupResults;

/** Records a purchase of random members, or corrects who took part in an earlier one. */
async function buy(village: Village, dice: Dice, happenedAt: string, earlier: object[]): Promise<void> {
  const start = dice.below(5);
  const buyers = range(dice.pick([1, 2, 3, 3, 4, 4, 5])).map((step) => (start + step) % 5);
  const rows = buyers.map((n) => ({ enterpriseId: village.members[n]!.enterpriseId, quantity: String(10 ** n) }));
  const amount = birr(buyers.reduce((sum, n) => sum + 10 ** n, 0));
  const evidence = { uri: 'file:bill.pdf', sha256: String(earlier.length).padStart(64, '0') };
  const isCorrection = earlier.length > 0 && dice.oneIn(4);
  const record = isCorrection ? dice.pick(earlier) : { happenedAt, comparedAt: happenedAt, evidence };
  const input = flour(village, { ...record, title: happenedAt, rows, amount, costs: undefined, priceAlone: birr(2) });
  const entered = await village.by.coordinator.does('recordJointAction', input, `recordId ${proposals}`);
  await village.by.treasurer.does('decide', verdict(entered));
  earlier.push({ ...record, corrects: entered['recordId'] });
}

test.each([1, 2])('The group’s figures reveal no saving of one or two members, with seed %i', async (seed) => {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 5, ['coordinator', 'treasurer']);
  const agency = await giveRole(server, village, 'agency', { role: 'PROGRAMME' });
  const member = village.members[0]!.by;
  const dice = new Dice(seed);
  const records: object[] = [];
  const shown: number[] = [];
  const leftOut: number[] = [];
  for (const quarter of range(6)) {
    const before = await read(member);
    expect(before === null).toBe(quarter === 0);
    await moveClock(server, dayOf(quarter, 20));
    for (const day of range(10, 12 + dice.below(3))) await buy(village, dice, dayOf(quarter, day), records);
    await caughtUp(server);
    expect(await read(member)).toEqual(before);

    await moveClock(server, dayOf(quarter + 1, 2));
    const after = await read(member);
    expect(await read(agency)).toEqual(after);
    // Whoever keeps all readings can work out each quarter.
    const saved = Number(after.saved?.amount ?? 0) - Number(before?.saved?.amount ?? 0) + (shown[quarter - 4] ?? 0);
    shown.push(saved);
    const { quarterTotals } = await agency.ask(`{ quarterTotals(at: "${dayOf(quarter, 20)}") { saved { amount } } }`);
    if (quarterTotals?.saved) leftOut.push(Number(quarterTotals.saved.amount) - saved);
  }
  expect([...shown, ...leftOut].filter((sum) => [1, 2].includes(countMembersIn(sum)))).toEqual([]);
  expect([shown.some(Boolean), leftOut.some(Boolean)]).toEqual([true, true]);
  expect((await read(member)).participants).toEqual({ k: 5, n: 5 });
  expect(await read((await guest(server, village)).by)).toBeNull();
});
