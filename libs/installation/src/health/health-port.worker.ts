import { EventEmitter, once } from 'node:events';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { parentPort, workerData } from 'node:worker_threads';
import type { HealthPortData, Page } from './health-port';

// This thread listens on the health port. It asks the main thread for each page, and answers even if that thread is
// busy. A request waits `patience` milliseconds for a fresh page, and otherwise gets the previous page. When the main
// thread has been silent for `givenUpAfter` milliseconds, the answer is 503.
const { host, port, patience, givenUpAfter } = workerData as HealthPortData;
if (!parentPort) throw new Error('The health port runs only in a worker thread.');
const mainThread = parentPort;
const paths = ['/health/live', '/health/ready', '/metrics'];

/** The main thread's last answer for each path. It is repeated while that thread is too busy. */
const lastAnswers = new Map<string, Page>();
/** Emits a path whenever the main thread has answered for it. */
const answers = new EventEmitter().setMaxListeners(0);
/** Since when the main thread has not answered. */
let silentSince: number | undefined;

mainThread.on('message', ({ path, page }: { path: string; page: Page }) => {
  lastAnswers.set(path, page);
  silentSince = undefined;
  answers.emit(path);
});

const noAnswer: Page = { status: 503, type: 'application/json', body: '{"status":"the main thread does not answer"}' };

async function askMainThread(path: string): Promise<Page> {
  silentSince ??= Date.now();
  // Requests for the same path share one question to the main thread.
  if (answers.listenerCount(path) === 0) mainThread.postMessage(path);
  await once(answers, path, { signal: AbortSignal.timeout(patience) }).catch(() => undefined);
  const isMainThreadGone = silentSince !== undefined && Date.now() - silentSince > givenUpAfter;
  if (isMainThreadGone) return noAnswer;
  return lastAnswers.get(path) ?? noAnswer;
}

function answer(response: ServerResponse, { status, type, body }: Page): void {
  response.writeHead(status, { 'content-type': type }).end(body);
}

const server = createServer((request, response) => {
  const path = request.url?.split('?', 1)[0] ?? '';
  if (!paths.includes(path))
    return answer(response, { status: 404, type: 'text/plain', body: `Ask for ${paths.join(', ')}.` });
  void askMainThread(path).then((page) => answer(response, page));
});
server.listen(port, host, () => mainThread.postMessage((server.address() as AddressInfo).port));
