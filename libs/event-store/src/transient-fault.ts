import { setTimeout as sleep } from 'node:timers/promises';
import { NamedError } from '@jointly/kernel/without-schemas';
import { onAbort } from './on-abort';

/**
 * A fault that may be over when the work is repeated: another writer was faster, the log is unreachable, or the clock
 * is uncertain.
 */
export class TransientFault extends NamedError {}

/**
 * The code that SQLite or the operating system gives the error. The error's class can't be used: it differs if the
 * library is loaded twice in one process.
 */
export function codeOf(error: unknown): string {
  if (typeof error !== 'object' || error === null) return '';
  return 'code' in error ? String(error.code) : '';
}

/** The database is busy or locked, or the disk is full or failing. */
const transientCodes = /^(SQLITE_(BUSY|LOCKED|IOERR|FULL|PROTOCOL|CANTOPEN|READONLY)|ENOSPC|EIO|EROFS|EMFILE)/;

/** Whether the same work may succeed later. Any other error will happen again, and somebody has to look at it. */
export function isTransient(error: unknown): error is Error {
  if (error instanceof TransientFault) return true;
  return error instanceof Error && transientCodes.test(codeOf(error));
}

const firstPauseMs = 20;
const longestPauseMs = 5_000;

/** The milliseconds to wait after this many failed attempts in a row. */
export const pauseAfter = (tries: number): number => Math.min(firstPauseMs * 2 ** (tries - 1), longestPauseMs);

/**
 * Repeats the work with growing pauses, as long as its fault may be over later.
 * @throws any other error of `attempt`; AbortError when `signal` aborts during a pause
 */
export async function retryTransientFaults<Result>(
  attempt: () => Promise<Result> | Result,
  signal: AbortSignal,
  onFailure: (error: Error) => void,
): Promise<Result> {
  for (let tries = 1; ; tries++) {
    try {
      return await attempt();
    } catch (error) {
      if (!isTransient(error)) throw error;
      onFailure(error);
      await pause(pauseAfter(tries), signal);
    }
  }
}

async function pause(milliseconds: number, signal: AbortSignal): Promise<void> {
  const ending = new AbortController();
  if (signal.aborted) ending.abort();
  const stopListening = onAbort(signal, () => ending.abort());
  await sleep(milliseconds, undefined, { signal: ending.signal }).finally(stopListening);
}
