// The thread that folds the log into the read models.
import { workerData } from 'node:worker_threads';
import { openSqliteFeed, openSqliteSnapshotReader } from '@jointly/event-store';
import { serveProjections } from '@jointly/projections';
import { readModels } from '@jointly/read-models';
import { registry } from './catalogue';
import type { ProjectionsWorkerData } from './projections';

const { logDirectory, readDirectory, snapshotsPath } = workerData as ProjectionsWorkerData;

void serveProjections({
  feed: openSqliteFeed(logDirectory),
  registry,
  directory: readDirectory,
  projections: readModels,
  // The main thread, which writes the snapshots, reports their faults.
  snapshots: openSqliteSnapshotReader(snapshotsPath, () => undefined),
});
