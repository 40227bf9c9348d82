// Reads files and lists without blocking the main thread. Each function may throw `UnreadableTable`.
import { join } from 'node:path';
import type { ListKind } from '../list/kind';
import { readList, type ListToRead } from '../list/read-list';
import { readTable, type Rows } from '../read-table';
import type { FileText } from '../text-of';
import { runInThread, shortText } from './run-in-thread';

export type AnyKind = ListKind<string, unknown, unknown, unknown>;

export type Task =
  | { readonly kind: Pick<AnyKind, 'name' | 'file'>; readonly list: ListToRead<unknown> }
  | { readonly file: Uint8Array }
  | { readonly table: Uint8Array | string };

const read = <Result>(task: Task): Promise<Result> => runInThread(join(__dirname, 'read.worker.js'), task);

/** A list of any kind. A file is never read in the main thread, since a small one can unpack to a long list. */
export const readListInThread: typeof readList = (kind, list) =>
  typeof list.content === 'string' && list.content.length < shortText
    ? readList(kind, list)
    : read({ kind: { name: kind.name, file: kind.file }, list });

/** The text of a file, which may be a workbook. */
export const readTextInThread = (file: Uint8Array): Promise<FileText> => read({ file });

/** The rows of a list that somebody brings as a file or pasted. */
export const readTableInThread = (table: Uint8Array | string): Promise<Rows> =>
  typeof table === 'string' && table.length < shortText ? readTable(table) : read({ table });
