import { existsSync, mkdirSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { LogMissing } from '../../errors';
import type { LogIdentity } from '../../port';
import { removeDatabase } from '../../sqlite/disposable';
import { logPath, openForReading, prepareLog } from '../../sqlite/log-file';
import { CopyDamaged, NotACopy } from '../errors';
import type { EventStoreDbOptions } from '../options';

/**
 * The table that distinguishes a copy from a real log. It holds the position up to which the server's log has been
 * read.
 */
const checkpointTable = 'checkpoint';

/**
 * Prepares `directory` for the local copy of the server's log that `identity` names. An existing copy is kept, however
 * old it is. The copy is moved aside if it belongs to another log, was made before the log was last restored, or lacks
 * an event. Only an empty copy is deleted, since a copy may be the last place that has its events.
 * @param matchesServer tells whether the last events of the existing copy are those of the server
 * @throws NotACopy, CopyDamaged, the errors of `matchesServer`
 */
export async function prepareCopy(
  directory: string,
  identity: LogIdentity,
  matchesServer: () => Promise<boolean>,
  { keepsCopy, onMended }: Required<Pick<EventStoreDbOptions, 'keepsCopy' | 'onMended'>>,
): Promise<void> {
  const copy = inspectCopy(directory);
  const isOfThisLog =
    copy?.logId === identity.logId && copy.restoreEpoch === identity.restoreEpoch && copy.clock === identity.clock;
  if (copy?.hasEvents) {
    const isUsable = isOfThisLog && (await matchesServer());
    if (!isUsable) {
      if (keepsCopy) throw new CopyDamaged('it differs from the database');
      const newFolder = moveAside(directory);
      const advice = isOfThisLog ? ` ${staleReadModelsAdvice}` : '';
      onMended(`${rebuildNotice} The former copy is kept in ${newFolder}.${advice}`);
    }
  } else {
    removeDatabase(logPath(directory));
  }
  prepareLog(directory, identity.clock, identity);
}

const rebuildNotice = 'The copy of the event log did not hold what the server holds, and is made again.';
const staleReadModelsAdvice =
  'What was read from it may be wrong: stop the server, delete read/ and processes.db, and start it again.';

/** @returns the folder that has the copy now */
function moveAside(directory: string): string {
  const folder = join(directory, `before-${new Date().toISOString().replaceAll(':', '-')}`);
  mkdirSync(folder);
  // The main file is moved last. So even after an interruption, a new database never finds the old one's journal.
  for (const suffix of ['-shm', '-wal', ''])
    if (existsSync(logPath(directory) + suffix)) renameSync(logPath(directory) + suffix, logPath(folder) + suffix);
  return folder;
}

/**
 * Reads the identity of the existing copy, or returns undefined if there is none.
 * @throws NotACopy, UnknownLogFormat
 */
function inspectCopy(directory: string): (LogIdentity & { readonly hasEvents: boolean }) | undefined {
  const log = openIfThere(directory);
  if (!log) return undefined;
  const findTable = log.db.prepare("SELECT 1 FROM sqlite_schema WHERE type = 'table' AND name = ?");
  const isCopy = findTable.get(checkpointTable) !== undefined;
  const hasEvents = log.db.prepare('SELECT 1 FROM events LIMIT 1').get() !== undefined;
  log.db.close();
  if (!isCopy && hasEvents) throw new NotACopy(directory);
  return { ...log.identity, hasEvents };
}

function openIfThere(directory: string): ReturnType<typeof openForReading> | undefined {
  try {
    return openForReading(directory);
  } catch (error) {
    if (error instanceof LogMissing) return undefined;
    throw error;
  }
}
