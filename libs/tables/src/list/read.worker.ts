// The worker thread that reads large lists. A message names the kind of list and the module that exports it, since
// functions can't be sent to a thread. The thread answers with what it has read.
import { createRequire } from 'node:module';
import { parentPort } from 'node:worker_threads';
import type { ListKind } from './kind';
import { readList } from './read-list';
import type { Task } from './thread';

parentPort?.on('message', ({ name, file, list }: Task) => {
  const kinds = createRequire(__filename)(file) as Record<string, ListKind<string, unknown, unknown, unknown>>;
  const kind = kinds[name];
  // A failure ends the thread, which passes the error on.
  if (!kind) throw new Error(`${file} exports no kind of list that is called ${name}.`);
  void readList(kind, list).then((reading) => parentPort?.postMessage(reading));
});
