// Reads lists and files in a thread of their own, since a large list takes seconds.
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import {
  readTable,
  UnreadableTable,
  type FileText,
  type ListChoices,
  type PriceListColumns,
  type PriceListOptions,
  type ReadPriceList,
  type Rows,
  type UnreadableReason,
} from '@jointly/tables';
import { AmbiguousList, type Answers, type BankList, type Question } from './list';
import { readBankList } from './read-list';
import type { Books } from './table';

interface Text {
  readonly text: string;
  /** The currency of the association's books, for amounts that name none. */
  readonly books: Books;
  /** What the person answered to earlier questions about this list. */
  readonly answers: Answers;
}

interface Prices {
  readonly prices: Uint8Array | string;
  readonly choices: ListChoices;
  /** Without them, only the columns are read. */
  readonly options?: PriceListOptions;
}

/** The task for the thread: a bank's list or a price list to read, or a file whose text or rows are needed. */
export type Task = Text | Prices | { readonly file: Uint8Array } | { readonly table: Uint8Array | string };

/** The thread's answer: what it read, a question for the person, or why nothing can be read. */
export type Answer =
  | { readonly list: BankList }
  | FileText
  | ReadPriceList
  | PriceListColumns
  | { readonly rows: Rows }
  | { readonly question: Question; readonly example: string }
  | { readonly reason: UnreadableReason };

/** Shorter texts are read faster than a thread starts. */
const shortText = 20_000;
/** A thread that takes longer is stopped. */
const maxMs = 30_000;

/** Ends with the last task that was begun. Tasks are done one after another, so that they use one core only. */
let lastTask: Promise<unknown> = Promise.resolve();

/** Reads a bank's list without blocking the main thread. @throws UnreadableTable, AmbiguousList */
export async function readList(task: Text): Promise<BankList> {
  if (task.text.length < shortText) return readBankList(task.text, task.books, task.answers);
  const answer = await inTurn(task);
  if ('question' in answer) throw new AmbiguousList(answer.question, answer.example);
  return (answer as { readonly list: BankList }).list;
}

/** The text of a file, which may be a workbook. @throws UnreadableTable */
export async function textIn(file: Uint8Array): Promise<FileText> {
  return (await inTurn({ file })) as FileText;
}

/** The rows of a list that somebody brings as a file or pasted. @throws UnreadableTable */
export async function tableIn(table: Uint8Array | string): Promise<Rows> {
  if (typeof table === 'string' && table.length < shortText) return readTable(table);
  return ((await inTurn({ table })) as { readonly rows: Rows }).rows;
}

/** The articles of a supplier's price list. @throws UnreadableTable */
export const pricesIn = (task: Required<Prices>) => inTurn(task) as Promise<ReadPriceList>;

/** Its columns. @throws UnreadableTable */
export const priceColumnsIn = (task: Omit<Prices, 'options'>) => inTurn(task) as Promise<PriceListColumns>;

async function inTurn(task: Task): Promise<Answer> {
  const reading = lastTask.then(() => inThread(task));
  lastTask = reading.catch(() => undefined);
  const answer = await reading;
  if ('reason' in answer) throw new UnreadableTable(answer.reason);
  return answer;
}

/** Runs a task in a new thread. If it takes too much time or memory, the list is refused as too large. */
async function inThread(workerData: Task): Promise<Answer> {
  const worker = new Worker(join(__dirname, 'read-list.worker.js'), {
    workerData,
    resourceLimits: { maxOldGenerationSizeMb: 512 },
  });
  const timer = setTimeout(() => void worker.terminate(), maxMs);
  try {
    return await new Promise<Answer>((answered, failed) => {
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
