// Runs the projections in a thread of their own.
import { isMainThread, parentPort, Worker } from 'node:worker_threads';
import { ProjectionsFailed, ReadModelDamaged } from '../errors';
import { RebuiltFiles } from '../rebuilding/rebuilt-files';
import { Rest } from './rest';
import { runProjections } from './run';
import type { ProgressReport, ProjectionOptions } from './run-options';
import { ProjectionStatus, type FollowedLog } from '../reading/status';

type FromWorker = { readonly report: ProgressReport } | { readonly failed: string };
type ToWorker =
  /** A reader found damage in the file of this projection. */
  | { readonly damaged: string }
  /** A reader waits for events. */
  | 'awaited'
  | 'stop';

const lookForRebuiltEveryMs = 1_000;

/**
 * Called by the entry file of the worker. Folds until the main thread stops it, then closes the given resources. A
 * damaged file is made again meanwhile, and a rebuilt one is taken over.
 */
export async function serveProjections(
  options: Omit<ProjectionOptions, 'onProgress' | 'damaged' | 'rest'>,
): Promise<void> {
  const port = parentPort;
  if (isMainThread || !port) throw new ProjectionsFailed('serveProjections runs in a worker thread.');
  const sendToMain = (message: FromWorker): void => port.postMessage(message);
  const damaged = new Set<string>();
  // Files can only be replaced between two runs. So the run is aborted for that, and the loop below begins another.
  let currentRun = new AbortController();
  let isStopped = false;
  const rest = new Rest();
  port.on('message', (message: ToWorker) => {
    rest.end();
    if (message === 'awaited') return;
    if (message === 'stop') isStopped = true;
    else damaged.add(message.damaged);
    currentRun.abort();
  });
  const rebuiltFiles = new RebuiltFiles(options.directory, options.projections);
  const rebuiltFilesTimer = setInterval(() => {
    if (rebuiltFiles.areWaiting) currentRun.abort();
  }, lookForRebuiltEveryMs).unref();
  try {
    while (!isStopped) {
      currentRun = new AbortController();
      let unreportedReplacements = rebuiltFiles.take();
      const onProgress = (report: ProgressReport): void => {
        // Only the first report of a run names the replaced files.
        const replaced = unreportedReplacements;
        unreportedReplacements = [];
        sendToMain({ report: { ...report, replaced } });
      };
      const run = { ...options, damaged, signal: currentRun.signal, onProgress, rest };
      await runProjections(run).catch((error: unknown) => {
        if (!(error instanceof ReadModelDamaged)) throw error;
        damaged.add(error.projection);
      });
    }
  } catch (error) {
    sendToMain({ failed: error instanceof Error ? error.message : String(error) });
  } finally {
    clearInterval(rebuiltFilesTimer);
    options.snapshots?.close();
    await options.feed.close();
    port.close();
  }
}

export interface RunningProjections {
  readonly status: ProjectionStatus;
  /** Stops after the current batch. */
  stop(): Promise<void>;
}

/**
 * Starts the worker thread `entry`, a compiled file that calls `serveProjections`. Resolves when the projections' files
 * are open. If the thread ends by itself later, all projections are reported as stopped.
 * @throws ProjectionsFailed with the worker's message if it can't start, for example on a restored log
 */
export async function startProjections(
  entry: string | URL,
  workerData: unknown,
  projections: readonly { readonly name: string; readonly foldVersion: number }[],
  log?: FollowedLog,
): Promise<RunningProjections> {
  const worker = new Worker(entry, { workerData });
  const sendToWorker = (message: ToWorker): void => worker.postMessage(message);
  const status = new ProjectionStatus(
    projections,
    (damaged) => sendToWorker({ damaged }),
    () => sendToWorker('awaited'),
    log,
  );
  let isStopping = false;
  const ended = new Promise<void>((resolve) => worker.once('exit', () => resolve()));
  await new Promise<void>((resolve, reject) => {
    const fail = (reason: string): void => {
      if (!isStopping) status.stopped(reason);
      reject(new ProjectionsFailed(reason));
    };
    worker.on('message', (message: FromWorker) => {
      if ('failed' in message) return fail(message.failed);
      status.report(message.report);
      resolve();
    });
    worker.on('error', (error: Error) => fail(error.message));
    worker.once('exit', () => fail('The projections have ended unexpectedly; restart the server.'));
  });
  return {
    status,
    async stop() {
      isStopping = true;
      sendToWorker('stop');
      await ended;
      // A reader that still waits would otherwise look at the log after it is closed.
      status.stopped('The server is stopping.');
    },
  };
}
