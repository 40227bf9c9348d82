// The thread that folds the log into the read models.
import { workerData } from 'node:worker_threads';
import { LogRows, openSqliteFeed, openSqliteSnapshotReader } from '@jointly/event-store';
import { serveProjections } from '@jointly/projections';
import { directory, readModels } from '@jointly/read-models';
import { registry } from './catalogue';
import type { ProjectionsWorkerData } from './projections';

const { logDirectory, readDirectory, snapshotsPath, endAtStart } = workerData as ProjectionsWorkerData;
const rows = new LogRows(logDirectory);

void serveProjections({
  feed: openSqliteFeed(logDirectory),
  registry,
  directory: readDirectory,
  projections: readModels,
  endAtStart,
  // All queries need the read model `directory`, so it is rebuilt before the others.
  first: directory.name,
  count: (after, upTo) => rows.eventsBetween(after, upTo),
  // The main thread, which writes the snapshots, reports their faults.
  snapshots: openSqliteSnapshotReader(snapshotsPath, () => undefined),
}).finally(() => rows.close());
