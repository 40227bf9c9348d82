import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { openDatabase } from '@jointly/sqlite';
import type { EventFeed } from '@jointly/event-store';
import { projectionPath } from '../folding/projection-file';
import type { AnyProjection } from '../projection';
import { runProjections } from '../running/run';
import type { ProgressReport } from '../running/run-options';
import { registry } from './fixture-log';

const made: string[] = [];

export function temporaryDirectory(): string {
  const path = mkdtempSync(join(tmpdir(), 'projections-'));
  made.push(path);
  return path;
}

export const removeTemporaryDirectories = (): void => {
  for (const path of made.splice(0)) rmSync(path, { recursive: true, force: true });
};

export interface Run {
  /** Resolves with the first report for which `enough` holds. */
  until(enough: (report: ProgressReport) => boolean): Promise<ProgressReport>;
  stop(): Promise<void>;
}

export function start(feed: EventFeed, directory: string, projections: readonly AnyProjection[], batchSize = 100): Run {
  const stop = new AbortController();
  const seen: ProgressReport[] = [];
  const listeners = new Set<(report: ProgressReport) => void>();
  const onProgress = (report: ProgressReport): void => {
    seen.push(report);
    for (const listener of listeners) listener(report);
  };
  const running = runProjections({
    feed,
    registry,
    directory,
    projections,
    onProgress,
    batchSize,
    signal: stop.signal,
  });
  return {
    until: (enough) =>
      new Promise((resolve, reject) => {
        running.catch(reject);
        const listener = (report: ProgressReport): void => {
          if (!enough(report)) return;
          listeners.delete(listener);
          resolve(report);
        };
        listeners.add(listener);
        const last = seen.at(-1);
        if (last) listener(last);
      }),
    stop: async () => {
      stop.abort();
      await running;
    },
  };
}

/** Folds all events that are in the log now, and stops. */
export async function foldAll(
  feed: EventFeed,
  directory: string,
  projections: readonly AnyProjection[],
  batchSize?: number,
): Promise<ProgressReport> {
  const head = await feed.head();
  const run = start(feed, directory, projections, batchSize);
  const report = await run.until((now) =>
    now.projections.every(({ position, state }) => position >= head || state === 'stopped'),
  );
  await run.stop();
  return report;
}

/** All rows of a projection, including its checkpoint, in a fixed order, so that two files can be compared. */
export function contents(directory: string, projection: AnyProjection): Record<string, unknown[]> {
  const database = openDatabase(projectionPath(directory, projection), { readonly: true });
  const read = (table: string): unknown[] => database.prepare(`SELECT * FROM "${table}" ORDER BY 1, 2, 3`).all();
  const found = Object.fromEntries(['checkpoint', ...Object.keys(projection.tables)].map((t) => [t, read(t)]));
  database.close();
  return found;
}
