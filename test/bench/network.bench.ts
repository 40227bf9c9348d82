import { range } from 'es-toolkit';
import { daysBefore, instant } from '@jointly/kernel';
import { caughtUp } from '../support/harness/caught-up';
import { signedIn } from '../support/harness/sign-in';
import { freshDirectory, SpawnedServer } from '../support/harness/spawned-server';
import { boughtTogether } from '../support/scenes/ties';
import { found, type Village } from '../support/scenes/village';
import type { Bench } from './figures';
import { measure, type Measured } from './pages/meter';

const groupCount = 6;

/** Each week for two years, most members of one group buy together with one member of the next group. */
async function recordTwoYears(village: Village): Promise<void> {
  for (const week of range(104)) {
    const group = week % groupCount;
    const buyers = range(group, village.members.length, groupCount).filter((index) => (index + week) % 5 > 0);
    const day = daysBefore(instant('2025-12-31T09:00:00Z'), 7 * week);
    await boughtTogether(village, `Seed ${week}`, day, [...buyers, (group + 1) % groupCount]);
  }
}

/** A coordinator opens the page with the networks of two years. */
export const bench: Bench = {
  tinySize: 30,
  async run(memberCount = 600) {
    const server = await SpawnedServer.start(freshDirectory(), {
      JOINTLY_WORK_PER_PERSON: '1000000',
      JOINTLY_LOG_LEVEL: 'error',
    });
    try {
      const village = await found(server, 'village', memberCount);
      await recordTwoYears(village);
      await caughtUp(server);
      const open = await signedIn(server, village.by.coordinator);
      const openPage = async () => {
        const answer = await open(`/village/clusters/${village.clusterId}/network?from=2025-01-01&until=2025-12-31`);
        if (!answer.ok) throw new Error(`The page answered ${answer.status}.`);
        return answer;
      };
      const first = await measure(server.pid, openPage);
      const visits: Measured[] = [];
      while (visits.length < 7) visits.push(await measure(server.pid, openPage));
      const note = `processor time; the first visit ${first.time.toFixed(0)} ms; ${first.kilobytes.toFixed(0)} kB`;
      const used = visits.map(({ time }) => time);
      return [{ name: `the network of ${memberCount} members`, used, unit: 'ms', atMost: 300, note }];
    } finally {
      await server.discard();
    }
  },
};
