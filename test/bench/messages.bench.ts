import { openChannels } from '@jointly/messages';
import { readSettings } from '../../apps/api/src/core/settings/settings';
import { moveClock } from '../support/harness/client';
import { SpawnedServer } from '../support/harness/spawned-server';
import { found } from '../support/scenes/village';
import { enterMembers, inviteAll, phoneOf } from '../api/messages/crowd';
import { Receivers } from '../api/messages/receivers';
import { perBusySecond, type Bench, type Cost, type Figure } from './figures';
import { measureHosting } from './many/hosting';
import { answerTimes, measureNotifications } from './notifications';
import { processorTime } from './processor-time';

/** Sends to the same receiver without Jointly. The processor time includes that of the receiver. */
const bareLoop = ({ settings }: Receivers, people: number): Promise<number> =>
  perBusySecond(async () => {
    const { PHONE: send } = openChannels(readSettings(settings));
    const letter = { type: 'tasks.waiting', language: 'en', subject: '', text: '', short: 'Seed', parts: {} };
    for (let n = 0; n < people; n++) await send!(phoneOf(n), `bare_${n}`, letter);
    return people;
  });

/** Tells all members of an invitation that is due within a day. */
async function measureTextMessages(people = 1_000): Promise<Figure[]> {
  const receivers = await Receivers.start();
  const settings = { ...receivers.settings, JOINTLY_WORK_PER_PERSON: '1000000' };
  const server = await SpawnedServer.start(undefined, settings);
  const village = await found(server, 'village', 0, ['coordinator', 'treasurer']);
  await enterMembers(village, people);
  // The invitations are sent at night, and all messages at 7 o'clock.
  await moveClock(server, '2026-01-05T20:00:00.000Z');
  await inviteAll(village, { demandClosesAt: '2026-01-06T12:00:00Z' });
  const before = processorTime([server.pid]);
  const start = performance.now();
  await moveClock(server, '2026-01-06T04:00:00.000Z');
  const times = await answerTimes(village.by.coordinator, () => receivers.posts.length >= people);
  const seconds = (performance.now() - start) / 1_000;
  const used = processorTime([server.pid]) - before;
  const slowest = times[Math.floor(times.length * 0.99)]!;
  const note = `${seconds.toFixed(0)} s, ${used.toFixed(1)} s of processor time; 99 % of answers meanwhile within ${slowest.toFixed(0)} ms`;
  const bare = await bareLoop(receivers, people);
  await server.discard();
  await receivers.stop();
  return [{ name: `messages to ${people} people`, unit: 'messages', ours: [people / used], bare: [bare], note }];
}

const parts: Record<string, (size?: number) => Promise<readonly (Figure | Cost)[]>> = {
  texts: measureTextMessages,
  push: measureNotifications,
  hosting: (size = 500) => measureHosting(size),
};

/** A word after `messages` runs one part alone. `hosting` takes long, so it runs only then. */
export const bench: Bench = {
  tinySize: 5,
  async run(size, part) {
    const figures: (Figure | Cost)[] = [];
    for (const name of part ? [part] : ['texts', 'push']) {
      const measure = parts[name];
      if (!measure) throw new Error(`There is no part "${name}". Choose one of: ${Object.keys(parts).join(', ')}.`);
      figures.push(...(await measure(size)));
    }
    return figures;
  },
};
