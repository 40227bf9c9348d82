// Reads a list in a thread of its own, since a large one takes seconds.
import { hash } from 'node:crypto';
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
/** A thread that takes longer is stopped. */
const maxMs = 30_000;

export interface Task {
  readonly name: string;
  readonly file: string;
  readonly list: ListToRead<unknown>;
}

/** Ends with the last task that was begun. Tasks are done one after another, so that they use one core only. */
let lastTask: Promise<unknown> = Promise.resolve();

/** One preview asks for the same reading several times, and again for each page of its rows. */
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
  if (!readings.has(key)) lastTask = reading.catch(() => readings.delete(key));
  readings.set(key, reading);
  return reading as Promise<Reading<Value, Summary>>;
}

/** If the thread takes too much time or memory, the list is refused as too large. */
async function runThread(workerData: Task): Promise<unknown> {
  const resourceLimits = { maxOldGenerationSizeMb: 512 };
  const worker = new Worker(join(__dirname, 'read.worker.js'), { workerData, resourceLimits });
  const timer = setTimeout(() => void worker.terminate(), maxMs);
  try {
    return await new Promise((answered, failed) => {
      const refuse = (reason: UnreadableReason = 'TOO_LARGE') => failed(new UnreadableTable(reason));
      worker.once('message', answered);
      // An error arrives without its class, but with its fields.
      worker.once('error', (error: Error & { code?: string; reason?: UnreadableReason }) =>
        error.reason || error.code === 'ERR_WORKER_OUT_OF_MEMORY' ? refuse(error.reason) : failed(error),
      );
      worker.once('exit', () => refuse());
    });
  } finally {
    clearTimeout(timer);
    await worker.terminate();
  }
}
