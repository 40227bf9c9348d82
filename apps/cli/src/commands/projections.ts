import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Argument, Command } from 'commander';
import {
  holdLock,
  LogLocked,
  LogRows,
  openSqliteEventStore,
  openSqliteFeed,
  verifyLog,
  type EventFeed,
} from '@jointly/event-store';
import { prepareProcesses, registry } from '@jointly/installation';
import { openKeys } from '@jointly/privacy';
import {
  LogShortened,
  type ProjectionFaulted,
  rebuildProjections,
  requireWholeLog,
  readFileStatus,
  withoutFile,
  withRebuiltFile,
  type AnyProjection,
} from '@jointly/projections';
import { readModels } from '@jointly/read-models';
import { Failure } from '@jointly/terminal';
import { faultsInWords } from '../backup/in-words';
import {
  dataDirectory,
  eventStoreUrl,
  keyDirectory,
  logDirectory,
  masterKeySetting,
  type LogOptions,
} from '../options';
import { catchUp } from '../store/catch-up';
import { embedded } from '../store/places';
import { withProgress } from '../with-progress';

/** `jointly projections status|rebuild|prepare` works on the read models of a data directory. A server may run on it. */
export const projectionsCommand = (): Command =>
  new Command('projections')
    .description('show the read models, rebuild them, or prepare them for an upgrade')
    .addCommand(
      new Command('status')
        .description('print how much of the log each read model has processed, and why it stopped if it did')
        .addOption(dataDirectory())
        .addOption(eventStoreUrl())
        .action((options: LogOptions) => withFeed(options, printStatus)),
    )
    .addCommand(
      new Command('rebuild')
        .description('rebuild read models from the first event; a running server goes on, and then takes them over')
        .addArgument(
          new Argument('[names...]', 'the read models; all if none is named').choices(
            readModels.map(({ name }) => name),
          ),
        )
        .addOption(dataDirectory())
        .addOption(eventStoreUrl())
        .action((names: string[], options: LogOptions) => {
          const chosen = readModels.filter(({ name }) => names.length === 0 || names.includes(name));
          return withFeed(options, (log) => rebuild(log, chosen));
        }),
    )
    .addCommand(
      new Command('prepare')
        .description('build what this version changes while the earlier version serves, so that the upgrade is quick')
        .addOption(dataDirectory())
        .addOption(eventStoreUrl())
        // The copy of a log on EventStoreDB is read as it is. Catching up could lock it against the running server.
        .action((options: LogOptions) => withFeed(options, prepare, { catchesUp: false })),
    );

interface OpenLog {
  readonly feed: EventFeed;
  readonly logPath: string;
  readonly dataDir: string;
}

async function withFeed<Result>(
  { dataDir, eventStoreUrl: url }: LogOptions,
  work: (log: OpenLog) => Promise<Result>,
  { catchesUp = true } = {},
): Promise<Result> {
  const logPath = logDirectory(dataDir, url);
  if (!existsSync(logPath))
    throw new Failure(`There is no log in ${dataDir}. Set --data-dir to the server's data directory.`);
  if (catchesUp) await catchUp(logPath, url);
  const feed = openSqliteFeed(logPath);
  try {
    return await work({ feed, logPath, dataDir });
  } finally {
    await feed.close();
  }
}

/** Makes all read models of an embedded log that no server uses. @returns the faults of those that failed */
export const makeReadModels = (dataDir: string): Promise<ProjectionFaulted[]> =>
  withFeed({ dataDir, eventStoreUrl: embedded }, ({ feed }) =>
    buildFromLog(feed, join(dataDir, 'read'), readModels, { isInUse: false }),
  );

async function printStatus({ feed, logPath, dataDir }: OpenLog): Promise<void> {
  // The read models are read before the end of the log, so that none of them appears to be ahead of it.
  const files = readModels.map((readModel) => readFileStatus(join(dataDir, 'read'), readModel));
  const head = await feed.head();
  const rows = new LogRows(logPath);
  const totalEvents = rows.eventsBetween(0n, head);
  for (const { projection, position, error } of files) {
    const done = rows.eventsBetween(0n, position);
    const summary = error === undefined ? `${totalEvents - done} behind` : `stopped: ${error}`;
    console.log(`${projection.padEnd(14)} ${done} of ${totalEvents}, ${summary}`);
  }
  rows.close();
}

type Projections = readonly AnyProjection[];

async function rebuild({ feed, logPath, dataDir }: OpenLog, projections: Projections): Promise<void> {
  const directory = join(dataDir, 'read');
  const lock = await lockForRebuild(dataDir);
  // Opening the store locks the log, so that no server starts while the read models are replaced. If a server is
  // running, it holds that lock already, and `store` is undefined.
  const store = await unlessLocked(() => openSqliteEventStore({ directory: logPath, clock: feed.identity.clock }));
  const isServerRunning = store === undefined;
  let faults: ProjectionFaulted[];
  try {
    // If the log has lost events, the present read models are ahead of it, and rebuilding them would hide the loss. So
    // this is checked first. A running server has made this check itself. The local copy of a log on EventStoreDB is
    // not checked, since it may be incomplete.
    const isEmbeddedLog = logPath === logDirectory(dataDir, embedded);
    if (!isServerRunning && isEmbeddedLog) await requireWholeLog(feed, directory, readModels);
    verifyLog(logPath);
    faults = await buildFromLog(feed, directory, projections, { isInUse: isServerRunning });
  } catch (error) {
    if (error instanceof LogShortened) throw new Failure(`${error.message} The read models stay as they were.`);
    throw error;
  } finally {
    await store?.close();
    lock.close();
  }
  const length = projections.length - faults.length;
  console.log(length === 1 ? '1 read model was rebuilt.' : `${length} read models were rebuilt.`);
  if (isServerRunning && length > 0) console.log(await awaitHandOver(directory, projections));
  if (faults.length > 0) throw new Failure(faultsInWords(faults));
}

/**
 * Leaves files that only a server of this version takes over, at its start. The present server's read models and
 * checkpoints stay as they are, and its log is not locked. So it can be restarted meanwhile, and can stay if the
 * upgrade is given up.
 */
async function prepare({ feed, dataDir }: OpenLog): Promise<void> {
  const directory = join(dataDir, 'read');
  const lock = await lockForRebuild(dataDir);
  const keys = openKeys(keyDirectory(dataDir), masterKeySetting());
  try {
    // The read models are built last, so that they are least behind at the upgrade. Pages wait until they catch up.
    const processCount = await prepareProcesses(dataDir, feed, keys);
    const changed = withoutFile(directory, readModels);
    const faults = changed.length > 0 ? await buildFromLog(feed, directory, changed, { isInUse: true }) : [];
    if (faults.length > 0) throw new Failure([...faults.map(({ message }) => message), adviceOnUpgrade].join('\n'));
    console.log(`The upgrade is prepared. Changed read models: ${changed.length}. New processes: ${processCount}.`);
  } finally {
    keys.store.close();
    lock.close();
  }
}

const adviceOnUpgrade =
  'With this version, some pages would lack entries. Your server is unchanged: keep it until a version corrects this fault.';

async function lockForRebuild(dataDir: string) {
  const lock = await unlessLocked(async () => holdLock(join(dataDir, 'read')));
  if (!lock) throw new Failure(`Another rebuild runs on ${dataDir}. Wait until it has ended.`);
  return lock;
}

/** Returns what `open` opens, or undefined if another process holds its lock. */
const unlessLocked = <Opened>(open: () => Promise<Opened>): Promise<Opened | undefined> =>
  open().catch((error: unknown) => {
    if (error instanceof LogLocked) return undefined;
    throw error;
  });

async function buildFromLog(
  feed: EventFeed,
  directory: string,
  projections: Projections,
  { isInUse }: { readonly isInUse: boolean },
): Promise<ProjectionFaulted[]> {
  return withProgress('Reading the log', await feed.head(), (onProgress) =>
    rebuildProjections({
      feed,
      registry,
      directory,
      projections,
      isInUse,
      returnsFaults: true,
      onProgress: ({ position }) => onProgress(position),
    }),
  );
}

const maxHandOverMs = 30_000;

/** Waits for the server to take the new files, and says whether it did. */
async function awaitHandOver(directory: string, projections: Projections): Promise<string> {
  const deadline = Date.now() + maxHandOverMs;
  while (Date.now() < deadline) {
    if (withRebuiltFile(directory, projections).length === 0) return 'The running server has taken over the new files.';
    await sleep(100);
  }
  return 'The server has not taken over the new files. It does so at its next start.';
}
