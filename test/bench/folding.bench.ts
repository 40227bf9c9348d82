// Counts the work of each read model while a log is folded, as at a first start: `npm run bench -- folding [events]`.
// The counts are the same in each run, however busy the machine is.
import { basename, join } from 'node:path';
import { orderBy, sumBy } from 'es-toolkit';
import { openSqliteFeed } from '@jointly/event-store';
import { registry } from '@jointly/installation';
import { getOrAdd } from '@jointly/kernel';
import { runProjections } from '@jointly/projections';
import { readModels } from '@jointly/read-models';
import { openDatabase, type Statement } from '@jointly/sqlite';
import type { Bench, Cost } from './figures';
import { directoryWithLog } from './long-log';

interface Work {
  statements: number;
  rows: number;
  characters: number;
  decodings: number;
}

type Method = (this: Statement, ...values: unknown[]) => unknown;

const noWork = (): Work => ({ statements: 0, rows: 0, characters: 0, decodings: 0 });

/** Counts from now on, by the name of the file. A decoding counts for the file that was used last. */
function countWork(): Map<string, Work> {
  const files = new Map<string, Work>();
  let current = noWork();
  const statement = Object.getPrototypeOf(openDatabase(':memory:').prepare('SELECT 1')) as Record<string, Method>;
  for (const name of ['run', 'get', 'all', 'iterate']) {
    const method = statement[name]!;
    statement[name] = function (...values) {
      current = getOrAdd(files, basename(this.database.name).replace(/\..*/, ''), noWork);
      current.statements++;
      const result = method.apply(this, values);
      if (name !== 'run') return result;
      current.rows += (result as { changes: number }).changes;
      current.characters += sumBy(values.flat(), (value) => (typeof value === 'string' ? value.length : 0));
      return result;
    };
  }
  const { parse } = JSON;
  JSON.parse = (text, reviver): unknown => {
    current.decodings++;
    return parse(text, reviver);
  };
  return files;
}

/** Returns the number of events. */
async function foldLog(directory: string): Promise<number> {
  const feed = openSqliteFeed(join(directory, 'log'));
  const end = await feed.head();
  const done = new AbortController();
  await runProjections({
    feed,
    registry,
    projections: readModels,
    directory: join(directory, 'read'),
    signal: done.signal,
    onProgress({ projections }) {
      const stopped = projections.find(({ state }) => state === 'stopped');
      if (stopped) throw new Error(`${stopped.projection} has stopped: ${stopped.error}`);
      if (projections.every(({ position }) => position >= end)) done.abort();
    },
  });
  await feed.close();
  return Number(end);
}

function costOf(file: string, { statements, rows, characters, decodings }: Work, events: number): Cost {
  const forEach = (count: number, digits = 2): string => (count / events).toFixed(digits);
  return {
    name: `${file}, for each event`,
    used: [statements / events],
    unit: 'statements',
    note: `${forEach(rows)} rows and ${forEach(characters, 0)} characters written, ${forEach(decodings)} decodings`,
  };
}

export const bench: Bench = {
  tinySize: 500,
  async run(size = 30_000) {
    const directory = await directoryWithLog(size, 2);
    const files = countWork();
    const events = await foldLog(directory);
    const busy = [...files].filter(([, work]) => work.statements + work.decodings > events / 100);
    return orderBy(busy, [([, work]) => work.statements], ['desc']).map(([file, work]) => costOf(file, work, events));
  },
};
