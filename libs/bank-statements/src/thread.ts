import { join } from 'node:path';
import { runInThread, shortText } from '@jointly/tables';
import { AmbiguousList, type Answers, type BankList, type Question, type Books } from './list';
import { readBankList } from './read-list';

export interface ListToRead {
  readonly text: string;
  /** The currency of the association's books, for amounts that name none. */
  readonly books: Books;
  /** What the person answered to earlier questions about this list. */
  readonly answers: Answers;
}

export type ListOrQuestion = BankList | { readonly question: Question; readonly example: string };

/** Reads a bank's list without blocking the main thread. @throws UnreadableTable, AmbiguousList */
export async function readList(task: ListToRead): Promise<BankList> {
  if (task.text.length < shortText) return readBankList(task.text, task.books, task.answers);
  const read = await runInThread<ListOrQuestion>(join(__dirname, 'read-list.worker.js'), task);
  if ('question' in read) throw new AmbiguousList(read.question, read.example);
  return read;
}
