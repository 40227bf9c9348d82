// A hire price of 9,000 should have been 2,000. An hour of the group's press costs 50.
import { caughtUp } from '../../support/harness/caught-up';
import { moveClock, proposals, verdict } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest } from '../../support/harness/story';
import { birr, found } from '../../support/scenes/village';
import { hireRate, pressInService } from '../../support/scenes/workshop';

async function begin() {
  const server = await SpawnedServer.here();
  afterTest(() => server.discard());
  const village = await found(server, 'village', 3);
  const { coordinator, verifier } = village.by;
  const assetId = await pressInService(village);
  async function declare(rate: number, corrects?: string): Promise<string> {
    const declaration = { assetId, ...hireRate, rate: birr(rate), corrects };
    const declared = await coordinator.does('declareHireBaseline', declaration, `baselineId ${proposals}`);
    await verifier.does('decide', verdict(declared));
    return declared['baselineId'];
  }
  /** Each of these members uses the press for an hour. */
  async function use(day: string, places: number[]): Promise<void> {
    await moveClock(server, `${day}T15:00:00Z`);
    for (const place of places) {
      const times = { startsAt: `${day}T1${place}:00:00Z`, endsAt: `${day}T1${place + 1}:00:00Z` };
      await coordinator.does('recordPastUse', {
        assetId,
        enterpriseId: village.members[place]!.enterpriseId,
        ...times,
      });
    }
  }
  async function readSaved(day: string): Promise<number | null> {
    await moveClock(server, `${day}T16:00:00Z`);
    await caughtUp(server);
    const { groupResults } = await village.members[0]!.by.ask('{ groupResults { saved { amount } } }');
    return groupResults.saved && Number(groupResults.saved.amount);
  }
  const wrongId = await declare(9000);
  return { use, readSaved, correct: () => declare(2000, wrongId) };
}

test('The correction of a saving that members never saw is not shown as their loss', async () => {
  const { use, readSaved, correct } = await begin();
  await use('2026-03-25', [0, 1]);
  await use('2026-04-03', [2]);
  await correct();
  expect(await readSaved('2026-07-02')).toBeNull();
});

test('A correction counts once its quarter is over, and is no loss when the saving has left the four quarters', async () => {
  const { use, readSaved, correct } = await begin();
  await use('2026-03-25', [0, 1, 2]);
  const mistaken = await readSaved('2026-04-02');
  await correct();
  expect(await readSaved('2026-04-03')).toBe(mistaken);
  expect(await readSaved('2026-07-02')).toBeLessThan(mistaken! - 3 * 7000);
  // Without uses, a quarter's wear would be left out, and would withhold the saving by itself.
  for (const day of ['2026-07-03', '2026-10-02', '2027-01-04']) await use(day, [0, 1, 2]);
  expect(await readSaved('2027-04-02')).toBeNull();
  await use('2027-04-05', [0, 1, 2]);
  expect(await readSaved('2027-07-02')).toBeGreaterThan(0);
});
