// Reads a list or a file in a thread of its own.
import { parentPort, workerData } from 'node:worker_threads';
import { priceListColumns, readPriceList, readTable, textOf, UnreadableTable } from '@jointly/tables';
import { AmbiguousList } from './list';
import { readBankList } from './read-list';
import type { Answer, Task } from './thread';

const task = workerData as Task;

async function answerTo(): Promise<Answer> {
  if ('file' in task) return textOf(task.file);
  if ('prices' in task)
    return task.options
      ? readPriceList(task.prices, task.options, task.choices)
      : priceListColumns(task.prices, task.choices);
  if ('table' in task) return { rows: await readTable(task.table) };
  return { list: await readBankList(task.text, task.books, task.answers) };
}

void answerTo()
  .then(
    (answer) => answer,
    (error: unknown): Answer => {
      if (error instanceof AmbiguousList) return { question: error.question, example: error.example };
      if (error instanceof UnreadableTable) return { reason: error.reason };
      throw error;
    },
  )
  .then((answer) => parentPort!.postMessage(answer));
