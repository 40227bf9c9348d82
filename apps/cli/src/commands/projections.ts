import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { Command } from 'commander';
import { LogLocked, openSqliteEventStore, openSqliteFeed, verifyLog, type EventFeed } from '@jointly/event-store';
import { allEvents } from '@jointly/domain';
import { EventRegistry } from '@jointly/kernel';
import {
  LogShortened,
  ProjectionFaulted,
  rebuildProjections,
  requireWholeLog,
  fileStatusOf,
} from '@jointly/projections';
import { readModels } from '@jointly/read-models';
import { Failure, terminalProgress } from '@jointly/terminal';
import { dataDirectory, eventStoreUrl, logDirectory } from '../options';
import { embedded } from '../store/places';

/**
 * `jointly projections status|rebuild` shows or rebuilds the read models of a data directory. No server may run on it.
 */
export const projectionsCommand = (): Command =>
  new Command('projections')
    .description('show the read models, or rebuild them')
    .addCommand(
      new Command('status')
        .description('print how much of the log each read model has processed, and why it stopped if it did')
        .addOption(dataDirectory())
        .addOption(eventStoreUrl())
        .action((options: Options) => withFeed(options, (feed) => status(feed, options.dataDir))),
    )
    .addCommand(
      new Command('rebuild')
        .description('rebuild every read model from the first event; the server has to be stopped')
        .addOption(dataDirectory())
        .addOption(eventStoreUrl())
        .action((options: Options) => withFeed(options, (feed, logPath) => rebuild(feed, logPath, options.dataDir))),
    );

interface Options {
  readonly dataDir: string;
  readonly eventStoreUrl: string;
}

type Work = (feed: EventFeed, logPath: string) => Promise<void>;

async function withFeed({ dataDir, eventStoreUrl: url }: Options, work: Work): Promise<void> {
  const logPath = logDirectory(dataDir, url);
  if (!existsSync(logPath))
    throw new Failure(`There is no log in ${dataDir}. Set --data-dir to the server's data directory.`);
  const feed = openSqliteFeed(logPath);
  try {
    await work(feed, logPath);
  } finally {
    await feed.close();
  }
}

async function status(feed: EventFeed, dataDir: string): Promise<void> {
  const head = await feed.head();
  for (const readModel of readModels) {
    const { projection, position, error } = fileStatusOf(join(dataDir, 'read'), readModel);
    const summary = error === undefined ? `${head - position} behind` : `stopped: ${error}`;
    console.log(`${projection.padEnd(14)} ${position} of ${head}, ${summary}`);
  }
}

async function rebuild(feed: EventFeed, logPath: string, dataDir: string): Promise<void> {
  // The open store locks the log, so that no server starts while the read models are replaced.
  const store = await openSqliteEventStore({ directory: logPath, clock: feed.identity.clock }).catch(
    (error: unknown) => {
      if (error instanceof LogLocked) throw new Failure(`A server runs on ${dataDir}. Stop it, then rebuild.`);
      throw error;
    },
  );
  const progress = terminalProgress();
  progress.begin('Reading the log', Number(await feed.head()));
  const directory = join(dataDir, 'read');
  try {
    // If the log has lost events, the present read models show it, and new ones would not. So this is checked first. The
    // local copy of a log on EventStoreDB is not checked, since it may be incomplete.
    if (logPath === logDirectory(dataDir, embedded)) await requireWholeLog(feed, directory, readModels);
    verifyLog(logPath);
    await rebuildProjections({
      feed,
      registry: new EventRegistry(allEvents),
      directory,
      projections: readModels,
      onProgress: ({ position }) => progress.at(Number(position)),
    });
  } catch (error) {
    if (error instanceof ProjectionFaulted || error instanceof LogShortened)
      throw new Failure(`${error.message} The read models stay as they were.`);
    throw error;
  } finally {
    progress.end();
    await store.close();
  }
  console.log(`${readModels.length} read models were rebuilt.`);
}
