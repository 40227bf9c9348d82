// Times the replay of savings, participation and trust from a long export: its one reading, and then other days.
import { execFileSync } from 'node:child_process';
import { createReadStream } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { range } from 'es-toolkit';
import { readExport, Timeline, TimelineTables } from '@jointly/audit';
import { instant, localDay, orThrow } from '@jointly/kernel';
import { translatorFor } from '@jointly/languages';
import { isTiny, type Bench, type Cost } from './figures';
import { association } from './history';
import { directoryWithLog } from './long-log';

const years = 5;

async function exportLog(events: number): Promise<string> {
  const directory = await directoryWithLog(events, years);
  const file = join(directory, 'log.ndjson');
  const command = join(__dirname, '../../apps/cli/src/main.js');
  execFileSync(process.execPath, [command, 'audit', 'export', association, '--data-dir', directory, '--to', file]);
  return file;
}

async function measureSeconds(work: () => unknown): Promise<number> {
  const start = performance.now();
  await work();
  return (performance.now() - start) / 1_000;
}

async function read(file: string, timeline: Timeline): Promise<void> {
  for await (const input of readExport(createInterface({ input: createReadStream(file) }))) timeline.take(input);
}

/** Lists days that jump between the two ends of the log. The last day comes first, when nothing is calculated yet. */
function listDays(firstDay: string, lastDay: string): string[] {
  const span = Date.parse(lastDay) - Date.parse(firstDay);
  const shares = range(isTiny ? 1 : 5).flatMap((index) => [1 - index / 20, index / 10]);
  return shares.map((share) => localDay(instant(Date.parse(firstDay) + Math.round(span * share)), 'UTC'));
}

export const bench: Bench = {
  tinySize: 2_000,
  onRequest: true,
  async run(events = 100_000) {
    const file = await exportLog(events);
    const timeline = new Timeline();
    const reading = await measureSeconds(() => read(file, timeline));
    const { firstDay, lastDay, memberIds, gap } = orThrow(timeline.outline(), 'the outline of the log');
    if (gap) throw new Error(`The figures are unavailable from event ${gap.sequence} on.`);
    const tables = new TimelineTables(timeline, translatorFor('en'));
    const measureSlowest = async (name: string, show: (day: string) => unknown): Promise<Cost> => {
      const times: number[] = [];
      for (const day of listDays(firstDay, lastDay)) times.push(await measureSeconds(() => show(day)));
      return { name, used: [Math.max(...times)], unit: 's', atMost: 2, note: `the slowest of ${times.length} days` };
    };
    return [
      { name: `reading an export of ${events} events for its figures`, used: [reading], unit: 's' },
      await measureSlowest('– another day', (day) => tables.day(day)),
      await measureSlowest('– a day beside the last', (day) => tables.comparison(day, lastDay)),
      await measureSlowest('– a member’s trust', (day) => tables.trust(day, orThrow(memberIds[0], 'a member'))),
      {
        name: `– the ends of all months of ${years} years`,
        used: [await measureSeconds(() => tables.overTime())],
        unit: 's',
      },
    ];
  },
};
