// The only writer of the log. It runs in a thread of its own, so that no other thread waits for the disk. If the disk
// makes it fail, the thread ends and is started again.
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { BroadcastChannel, parentPort, receiveMessageOnPort, workerData } from 'node:worker_threads';
import { orThrow } from '@jointly/kernel/without-schemas';
import type { RecordedAppend } from '../record';
import { openForWriting } from './log-file';
import { LogWriter } from './log-writer';
import { commitChannel, type FromWriter, type ToWriter, type WriterStart } from './messages';

const port = orThrow(parentPort, 'the port to the main thread');
const { directory, logId } = workerData as WriterStart;
const db = withPlainErrors(() => openForWriting(directory));
const writer = new LogWriter(db);
const commits = new BroadcastChannel(commitChannel(logId));

port.on('message', (message: ToWriter) => {
  if (message === 'close') return close();
  const group = collectWaitingAppends(message);
  answer(withPlainErrors(() => writer.write(group)));
  commits.postMessage(null); // a signal for readers, which find the new events in the file
});

withPlainErrors(() => {
  writer.touch();
  requireRoom();
});
// Tells the store that the disk accepts writes.
answer([]);

/**
 * Tests the disk by writing a file as large as the largest append. After a smaller test, this thread would report
 * success on a nearly full disk, and fail again at the next large append.
 */
function requireRoom(): void {
  const path = join(directory, 'room');
  try {
    writeFileSync(path, Buffer.alloc(2 ** 20));
  } finally {
    rmSync(path, { force: true });
  }
}

/** Group commit: everything that arrived while the last group was being written is written together. */
function collectWaitingAppends(first: readonly RecordedAppend[]): readonly RecordedAppend[] {
  const group = [...first];
  // All these messages are appends, since the store sends `close` only when no append is waiting.
  let received = receiveMessageOnPort(port);
  while (received) {
    group.push(...(received.message as RecordedAppend[]));
    received = receiveMessageOnPort(port);
  }
  return group;
}

function answer(outcomes: FromWriter): void {
  port.postMessage(outcomes);
}

/** An SqliteError loses its message when it is sent to another thread, so an ordinary error is thrown instead. */
function withPlainErrors<Result>(work: () => Result): Result {
  try {
    return work();
  } catch (error) {
    throw new Error((error as Error).message, { cause: error });
  }
}

/** Merges the write-ahead log into `log.db`, so that a copy of this one file from a stopped server is complete. */
function close(): void {
  db.pragma('wal_checkpoint(TRUNCATE)');
  commits.close();
  db.close();
  port.close();
}
