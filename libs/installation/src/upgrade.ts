// What a new version does before and after it replaces a running server.
// A "process" reads the log, and sends the automatic commands that follow from its events ("consequences").
import { join } from 'node:path';
import { allProcesses, findEndOfPause } from '@jointly/domain';
import { CommandExecutor, type EventFeed, type EventStore } from '@jointly/event-store';
import { createSealer, type Keys } from '@jointly/privacy';
import {
  Consequences,
  ControlledClock,
  prepareNewProcesses,
  ProcessDatabase,
  resumingTimers,
} from '@jointly/processes';
import { removeSupersededFiles, type ProjectionStatus } from '@jointly/projections';
import { readModels } from '@jointly/read-models';
import type { Logger } from 'pino';
import { aggregates, registry } from './catalogue';
import { lastRecordedAt } from './log/open-clock';

export const preparedProcessesPath = (dataDir: string): string => join(dataDir, 'read/processes.db.next');

/**
 * Lets the processes that this version adds read the log, while the earlier version still serves. Their commands are
 * decided, but fail as soon as one would record something. The event that led to such a command is set aside
 * ("parked"). So the new server handles only these events and later ones, and not the whole log.
 * @returns the number of new processes
 */
export async function prepareProcesses(dataDir: string, feed: EventFeed, keys: Keys): Promise<number> {
  const now = await lastRecordedAt(feed);
  if (!now) return 0;
  const executor = new CommandExecutor({
    store: asReadOnlyStore(feed),
    // Each new event is sealed first, which could create a key.
    sealer: { ...createSealer(keys.store, keys.secrets), seal: refuseToRecord },
    clock: new ControlledClock(now),
    registry,
    aggregates,
    findEndOfPause,
  });
  const consequences = new Consequences(allProcesses, (request) => executor.execute(request), feed);
  // The processes that keep tables of their own can't be prepared. Every release since 0.3 has them.
  const processes = [...consequences.processes, resumingTimers({ resume: refuseToRecord })];
  const database = new ProcessDatabase(preparedProcessesPath(dataDir));
  return prepareNewProcesses({ feed, registry, database, processes }, join(dataDir, 'processes.db')).finally(() =>
    database.close(),
  );
}

function refuseToRecord(): never {
  throw new Error('A consequence that was found before the upgrade is not recorded yet.');
}

/**
 * Lets the executor read from the feed as if it were the store. `soleWriter` is false, since the running server goes on
 * writing, so that a cached state may be out of date.
 */
const asReadOnlyStore = (feed: EventFeed) =>
  Object.create(feed, { soleWriter: { value: false }, append: { value: refuseToRecord } }) as EventStore;

const tidyEveryMs = 10_000;

/** Deletes the read models of earlier versions, once the server has run for a while and all its own are whole. */
export function tidyAfterUpgrade(directory: string, status: ProjectionStatus, log: Logger) {
  const timer = setInterval(() => {
    if (status.all().some(({ state }) => state !== 'running')) return;
    clearInterval(timer);
    removeSupersededFiles(directory, readModels).catch((err: unknown) =>
      log.warn({ err }, 'the read models of an earlier version could not be deleted; the next start tries again'),
    );
  }, tidyEveryMs).unref();
  return { stop: () => clearInterval(timer) };
}
