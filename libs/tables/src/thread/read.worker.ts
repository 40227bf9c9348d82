import { workerData } from 'node:worker_threads';
import { priceListColumns, readPriceList } from '../price-list/read';
import { readTable } from '../read-table';
import { textOf } from '../text-of';
import type { Task } from './read';
import { answerFromThread } from './run-in-thread';

function read(task: Task): Promise<unknown> {
  if ('file' in task) return textOf(task.file);
  if ('table' in task) return readTable(task.table);
  const { prices, options, choices } = task;
  return options ? readPriceList(prices, options, choices) : priceListColumns(prices, choices);
}

void answerFromThread(read(workerData as Task));
