import { moveClock } from '../../support/harness/client';
import { freePort } from '../../support/harness/free-port';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { found } from '../../support/scenes/village';
import { enterMembers, inviteAll, phoneOf } from './crowd';
import { Receivers } from './receivers';
import { isLongRun, longRounds } from '../../support/harness/long-run';

const people = 60;
const kills = isLongRun ? longRounds : 1;
/** A message that is interrupted is tried again after 1, 4, 16 minutes and so on, and given up after a day. */
const killsPerDay = 5;

test('A server that is killed while it sends messages loses none, and repeats none under another id', async () => {
  const receivers = await Receivers.start();
  // People find the server at the same address after each kill.
  const settings = { ...receivers.settings, JOINTLY_PORT: String(await freePort()) };
  let server = await SpawnedServer.start(undefined, settings);
  const recipients = () => new Set(receivers.posts.map(({ to }) => to));
  let now = Date.parse('2026-01-05T08:00:00Z');

  /** Lets the time pass until so many people were told, since what a kill interrupted is tried again later. */
  const haveTold = async (count: number): Promise<void> => {
    for (; recipients().size < count; now += 120_000) {
      await moveClock(server, new Date(now).toISOString());
      await new Promise((wait) => setTimeout(wait, 500));
    }
  };
  try {
    const village = await found(server, 'village', 0, ['coordinator', 'treasurer']);
    await enterMembers(village, people);
    for (let left = kills; left > 0; left -= killsPerDay) {
      const demandClosesAt = new Date(now + 23 * 3_600_000).toISOString();
      const tomorrow = Math.ceil(now / 86_400_000) * 86_400_000 + 5 * 3_600_000;
      receivers.posts.length = 0;
      await inviteAll(village, { demandClosesAt });
      const today = Math.min(left, killsPerDay);
      for (let kill = 0; kill < today; kill++) {
        await haveTold(Math.ceil(((kill + 0.5) * people) / today));
        await server.stop('SIGKILL');
        server = await SpawnedServer.start(server.directory, settings);
      }
      await haveTold(people);
      expect([...recipients()].sort()).toEqual(Array.from({ length: people }, (_, n) => phoneOf(n)));
      expect(new Set(receivers.posts.map(({ id }) => id)).size).toBe(people);
      now = tomorrow;
      await moveClock(server, new Date(now).toISOString());
    }
  } finally {
    await server.discard();
    await receivers.stop();
  }
});
