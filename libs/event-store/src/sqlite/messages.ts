import type { RecordedAppend } from '../record';
import type { Outcome } from './log-writer';

/** What the SQLite store sends to its writer thread: appends to write, or the order to close the file. */
export type ToWriter = readonly RecordedAppend[] | 'close';

/**
 * What the writer thread answers: one outcome for each append, in the order in which the appends were sent. At its
 * start the thread sends an empty list, which means that the disk accepted a test write.
 */
export type FromWriter = readonly Outcome[];

/** The data that the writer thread starts with. */
export interface WriterStart {
  readonly directory: string;
  readonly logId: string;
}

/** The channel on which every commit to a log is announced to all threads of the process. */
export const commitChannel = (logId: string): string => `jointly-log-${logId}`;
