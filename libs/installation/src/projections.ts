import { join } from 'node:path';
import { startProjections, type FollowedLog, type RunningProjections } from '@jointly/projections';
import { readModels } from '@jointly/read-models';

/** The data that the worker thread starts with. */
export interface ProjectionsWorkerData {
  readonly logDirectory: string;
  readonly readDirectory: string;
  readonly snapshotsPath: string;
}

/** Folds the log into the read models in a thread of its own. */
export const startProjectionsWorker = (data: ProjectionsWorkerData, log: FollowedLog): Promise<RunningProjections> =>
  startProjections(join(__dirname, 'projections.worker.js'), data, readModels, log);
