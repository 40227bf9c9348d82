// Reads the events of a log or of an export, one after another.
import { createReadStream, existsSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { countTreeEvents, evidenceInTree, readExport, type AuditInput } from '@jointly/audit';
import { LogRows } from '@jointly/event-store';
import { Failure, terminalProgress } from '@jointly/terminal';
import { logDirectory } from '../options';
import { catchUp } from '../store/catch-up';
import { embedded } from '../store/places';
import type { OperatorAccess } from './owner';

/**
 * Returns all events and checkpoints, from the first event on, each time it is called. The progress bar shows `task`,
 * such as "Verifying".
 */
export type Source = (task: string) => AsyncIterable<AuditInput>;

const logAddress = (): string => process.env['JOINTLY_EVENT_STORE_URL'] ?? embedded;

/**
 * The path of the log in a data directory or a backup. After a move to EventStoreDB or back, a data directory has two
 * logs. The one that the server uses is then taken.
 * @throws Failure
 */
export function requireLog(directory: string): string {
  const inUse = logDirectory(directory, logAddress());
  const places = [directory, inUse, join(directory, 'log'), join(directory, 'log-copy')];
  const log = places.find((place) => existsSync(join(place, 'log.db')));
  if (!log) throw new Failure(`There is no log in ${directory}. Name the data directory of a server, or an export.`);
  return log;
}

/** Like `requireLog`, but the copy of a log on EventStoreDB catches up first. */
export async function requireCurrentLog(directory: string): Promise<string> {
  const log = requireLog(directory);
  await catchUp(log, logAddress());
  return log;
}

/**
 * Opens an export or a data directory.
 * @param owner signs checkpoints and opens names in a data directory; an export contains its own
 * @throws Failure if the path is neither
 */
export async function openSource(path: string, owner?: OperatorAccess): Promise<Source> {
  if (!existsSync(path)) throw new Failure(`There is no ${path}. Name an export, or the data directory of a server.`);
  if (!statSync(path).isDirectory()) return (task) => readFromExport(path, task);
  const log = await requireCurrentLog(path);
  return (task) => readFromLog(log, task, owner);
}

async function* readFromExport(path: string, task: string): AsyncGenerator<AuditInput> {
  const progress = terminalProgress();
  progress.begin(task, statSync(path).size);
  const file = createReadStream(path);
  try {
    for await (const input of readExport(createInterface({ input: file, crlfDelay: Infinity }))) {
      yield input;
      progress.at(file.bytesRead);
    }
  } finally {
    progress.end();
  }
}

async function* readFromLog(directory: string, task: string, owner?: OperatorAccess): AsyncGenerator<AuditInput> {
  const rows = new LogRows(directory);
  const trees = rows.trees();
  const progress = terminalProgress();
  progress.begin(task, countTreeEvents(trees));
  try {
    for (const tree of trees) yield* evidenceInTree(rows, tree, progress.step, owner);
  } finally {
    progress.end();
    rows.close();
  }
}
