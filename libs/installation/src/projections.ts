import { join } from 'node:path';
import type { Position } from '@jointly/event-store';
import { startProjections, type CountEvents, type RunningProjections } from '@jointly/projections';
import { readModels } from '@jointly/read-models';

/** The data that the worker thread starts with. */
export interface ProjectionsWorkerData {
  readonly logDirectory: string;
  readonly readDirectory: string;
  readonly snapshotsPath: string;
  /** The position at which the log ended when the server started. */
  readonly endAtStart: Position;
}

/** Folds the log into the read models in a thread of its own. */
export const startProjectionsWorker = (data: ProjectionsWorkerData, count: CountEvents): Promise<RunningProjections> =>
  startProjections(join(__dirname, 'projections.worker.js'), data, readModels, { endAtStart: data.endAtStart, count });
