// Reads a list in a thread of its own, since a large one takes seconds.
import { hash } from 'node:crypto';
import { once } from 'node:events';
import { join } from 'node:path';
import { serialize } from 'node:v8';
import { Worker } from 'node:worker_threads';
import { LRUCache } from 'lru-cache';
import { UnreadableTable, type UnreadableReason } from '../unreadable';
import type { ListKind } from './kind';
import type { ListToRead, Reading } from './reading';
import { readList } from './read-list';

/** Texts with fewer characters are read faster than a thread starts. A small file may unpack to a long list. */
const shortText = 20_000;
/** A thread that takes longer is stopped. It gets more time if a busy machine has given the process less than half. */
const maxMs = 30_000;

/**
 * A thread is kept this long after its task, since a new thread takes a second to load its code. People answer the
 * questions about a list one by one, and each answer makes a new task.
 */
const idleMs = 20_000;

export interface Task {
  readonly name: string;
  readonly file: string;
  readonly list: ListToRead<unknown>;
}

/** Settles when the latest task has ended. Each task waits for the one before, so that they use one core only. */
let lastTask: Promise<unknown> = Promise.resolve();

/**
 * The latest results, by the hash of their task. A preview asks for one reading several times, and again for each page.
 */
const readings = new LRUCache<string, Promise<unknown>>({ max: 2, ttl: 120_000, ttlAutopurge: true });

/** @throws UnreadableTable */
export function readListInThread<Meaning extends string, Value, Known, Summary>(
  kind: ListKind<Meaning, Value, Known, Summary>,
  list: ListToRead<Known>,
): Promise<Reading<Value, Summary>> {
  if (typeof list.content === 'string' && list.content.length < shortText) return readList(kind, list);
  const task = { name: kind.name, file: kind.file, list };
  const key = hash('sha256', serialize(task));
  const reading = readings.get(key) ?? lastTask.then(() => runThread(task));
  // A reading that fails is removed from the cache, so that it can be tried again.
  if (!readings.has(key)) lastTask = reading.catch(() => readings.delete(key));
  readings.set(key, reading);
  return reading as Promise<Reading<Value, Summary>>;
}

/** The thread that waits for another task, with the timer that ends it if none comes. */
let idle: { readonly worker: Worker; readonly timer: NodeJS.Timeout } | undefined;

function startThread(): Worker {
  const worker = new Worker(join(__dirname, 'read.worker.js'), { resourceLimits: { maxOldGenerationSizeMb: 512 } });
  // A thread that fails between two tasks must neither end the server nor get the next one.
  return worker.on('error', () => {
    if (idle?.worker === worker) takeThread();
  });
}

/** Returns the idle thread, which then stops being idle, or else starts a new thread. */
function takeThread(): Worker {
  const worker = idle?.worker ?? startThread();
  clearTimeout(idle?.timer);
  idle = undefined;
  worker.ref();
  return worker;
}

/** Keeps a thread for the next task. An idle thread does not keep the process alive. */
function keepThread(worker: Worker): void {
  worker.unref();
  idle = { worker, timer: setTimeout(() => void takeThread().terminate(), idleMs).unref() };
}

/** Runs a task in a thread. If the thread takes too much time or memory, the list is refused as too large. */
async function runThread(task: Task): Promise<unknown> {
  const worker = takeThread();
  const timeout = new AbortController();
  const usageBefore = process.cpuUsage();
  const timer = setInterval(() => {
    if (process.cpuUsage(usageBefore).user / 1_000 >= maxMs / 2) timeout.abort();
  }, maxMs);
  try {
    worker.postMessage(task);
    const [reading] = (await once(worker, 'message', { signal: timeout.signal })) as [unknown];
    keepThread(worker);
    return reading;
  } catch (error) {
    await worker.terminate();
    // An error arrives without its class, but with its fields.
    const { code, reason } = error as { code?: string; reason?: UnreadableReason };
    if (reason) throw new UnreadableTable(reason);
    throw code === 'ABORT_ERR' || code === 'ERR_WORKER_OUT_OF_MEMORY' ? new UnreadableTable('TOO_LARGE') : error;
  } finally {
    clearInterval(timer);
  }
}
