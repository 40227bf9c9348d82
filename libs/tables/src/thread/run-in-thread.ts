// Runs the reading of a list in a thread of its own, since a large list takes seconds.
import { parentPort, Worker } from 'node:worker_threads';
import { UnreadableTable, type UnreadableReason } from '../unreadable';

/** Texts with fewer characters are read faster than a thread starts. */
export const shortText = 20_000;
/** A thread that takes longer is stopped. */
const maxMs = 30_000;

type Answer<Result> = { readonly result: Result } | { readonly reason: UnreadableReason };

/** Ends with the last task that was begun. Tasks are done one after another, so that they use one core only. */
let lastTask: Promise<unknown> = Promise.resolve();

/** Gives a task to the script `file`, which calls `answerFromThread`. @throws UnreadableTable */
export async function runInThread<Result>(file: string, task: unknown): Promise<Result> {
  const reading = lastTask.then(() => startThread<Result>(file, task));
  lastTask = reading.catch(() => undefined);
  const answer = await reading;
  if ('reason' in answer) throw new UnreadableTable(answer.reason);
  return answer.result;
}

/** Sends what was read to the main thread, or why nothing can be read. */
export async function answerFromThread(reading: Promise<unknown>): Promise<void> {
  try {
    parentPort!.postMessage({ result: await reading });
  } catch (error) {
    if (!(error instanceof UnreadableTable)) throw error;
    parentPort!.postMessage({ reason: error.reason });
  }
}

/** If the thread takes too much time or memory, the list is refused as too large. */
async function startThread<Result>(file: string, workerData: unknown): Promise<Answer<Result>> {
  const worker = new Worker(file, { workerData, resourceLimits: { maxOldGenerationSizeMb: 512 } });
  const timer = setTimeout(() => void worker.terminate(), maxMs);
  try {
    return await new Promise((answered, failed) => {
      worker.once('message', answered);
      worker.once('error', (error: Error & { code?: string }) =>
        failed(error.code === 'ERR_WORKER_OUT_OF_MEMORY' ? new UnreadableTable('TOO_LARGE') : error),
      );
      worker.once('exit', () => failed(new UnreadableTable('TOO_LARGE')));
    });
  } finally {
    clearTimeout(timer);
    await worker.terminate();
  }
}
