// Restoring a backup loses the events that were recorded after it was made. A restore sets the earlier log aside, so
// this file can find those events by comparing that log with the present one, for each association.
import { existsSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { maxBy } from 'es-toolkit';
import { DatabaseInspection, isSetAsideLog, LogRows, type LostEvents } from '@jointly/event-store';
import type { AssociationId } from '@jointly/kernel';
import { Failure } from '@jointly/terminal';
import { requireCurrentLog, requireLog } from '../../audit/source';
import { logDirectory, type LogOptions } from '../../options';
import { embedded } from '../places';

export interface Loss {
  /** The folder or the file that has the lost events. */
  readonly earlier: string;
  /** The log in it. */
  readonly log: string;
  readonly lost: readonly LostEvents[];
}

/**
 * Compares an earlier log with the present one. If none is named, it is this server's copy of the log on EventStoreDB,
 * or else the embedded log that was set aside last.
 * @throws Failure
 */
export async function findLoss(named: string | undefined, { dataDir, eventStoreUrl: url }: LogOptions): Promise<Loss> {
  if (named === undefined && url !== embedded) return compareWithDatabase(logDirectory(dataDir, url), url);
  const earlier = named ?? findLastSetAside(dataDir);
  const log = isSetAsideLog(earlier) ? earlier : requireLog(earlier);
  return { earlier, log, lost: compareLogs(log, await requireCurrentLog(dataDir)) };
}

async function compareWithDatabase(copy: string, url: string): Promise<Loss> {
  if (!existsSync(copy))
    throw new Failure(`There is no copy of the log in ${copy}. If you moved it aside, name the folder that has it.`);
  const database = new DatabaseInspection(url);
  try {
    return { earlier: copy, log: copy, lost: await database.findLostEvents(copy) };
  } catch (error) {
    throw new Failure((error as Error).message);
  } finally {
    await database.close();
  }
}

const listPaths = (folder: string): string[] =>
  existsSync(folder) ? readdirSync(folder).map((name) => join(folder, name)) : [];

/** `backup restore` sets a folder aside, and `store restore` a file. */
function findLastSetAside(dataDir: string): string {
  const folders = listPaths(dataDir).filter((path) => /[\\/]before-restore-[^\\/]+$/.test(path));
  const files = listPaths(logDirectory(dataDir, embedded)).filter(isSetAsideLog);
  const last = maxBy([...folders, ...files], (path) => statSync(path).ctimeMs);
  if (last) return last;
  throw new Failure(
    `No restore has set a log aside in ${dataDir}. If you have a later copy of the data directory, name its folder.`,
  );
}

function compareLogs(earlierLog: string, presentLog: string): LostEvents[] {
  const earlier = new LogRows(earlierLog);
  const present = new LogRows(presentLog);
  try {
    return earlier.trees().flatMap(({ association, size }) => {
      const kept = countSharedEvents(association, earlier, present);
      return kept < size ? [{ association, from: kept + 1, count: size - kept }] : [];
    });
  } finally {
    earlier.close();
    present.close();
  }
}

/** Two logs agree up to some event, and differ from there on. Bisection finds that event. */
function countSharedEvents(association: AssociationId, earlier: LogRows, present: LogRows): number {
  const readText = (log: LogRows, sequence: number) => log.numbered(association, [sequence])[0]?.body;
  let lastShared = 0;
  let firstLost = earlier.sizeOf(association) + 1;
  while (firstLost - lastShared > 1) {
    const middle = Math.floor((lastShared + firstLost) / 2);
    if (readText(earlier, middle) === readText(present, middle)) lastShared = middle;
    else firstLost = middle;
  }
  return lastShared;
}
