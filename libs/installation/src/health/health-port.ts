import { join } from 'node:path';
import { Worker } from 'node:worker_threads';

/** An answer of the server about its health. */
export interface Page {
  readonly status: number;
  readonly type: string;
  readonly body: string;
}

/** The data that the thread of the health port starts with. */
export interface HealthPortData {
  readonly host: string;
  readonly port: number;
  /** The milliseconds that a request waits for the main thread's answer. */
  readonly patience: number;
  /** After this many milliseconds without an answer, the main thread counts as not running. */
  readonly givenUpAfter: number;
}

export interface HealthPort {
  /** The port that it listens on. */
  readonly port: number;
  close(): Promise<void>;
}

/**
 * Answers questions about health on a separate port and thread, with the pages that `read` returns. If the main thread
 * is too busy, its last answer is repeated.
 * @throws the error of the worker if it can't listen on the port
 */
export async function openHealthPort(
  options: Pick<HealthPortData, 'host' | 'port'> & Partial<HealthPortData>,
  read: (path: string) => Promise<Page>,
): Promise<HealthPort> {
  const workerData: HealthPortData = { patience: 500, givenUpAfter: 60_000, ...options };
  const worker = new Worker(join(__dirname, 'health-port.worker.js'), { workerData });
  // The worker's first message is the port that it listens on. Each later message is a path whose page it needs.
  const port = await new Promise<number>((resolve, reject) => {
    worker.once('message', resolve);
    worker.once('error', reject);
  });
  worker.on('message', (path: string) => {
    void read(path).then((page) => worker.postMessage({ path, page }));
  });
  return { port, close: async () => void (await worker.terminate()) };
}
