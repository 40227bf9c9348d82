import { createRequire } from 'node:module';
import { workerData } from 'node:worker_threads';
import { readList } from '../list/read-list';
import { readTable } from '../read-table';
import { textOf } from '../text-of';
import type { AnyKind, Task } from './read';
import { answerFromThread } from './run-in-thread';

function read(task: Task): Promise<unknown> {
  if ('kind' in task) {
    const kinds = createRequire(__filename)(task.kind.file) as Record<string, AnyKind>;
    return readList(kinds[task.kind.name]!, task.list);
  }
  if ('file' in task) return textOf(task.file);
  return readTable(task.table);
}

void answerFromThread(read(workerData as Task));
