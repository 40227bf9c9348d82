import { CallFailed } from '../errors';

/** Creates the error for a call to the database that got no answer in time. */
export const overdue = (call: string, milliseconds: number): CallFailed =>
  new CallFailed(call, `nothing came within ${milliseconds} ms`);

/**
 * Waits for the answer to a call, but no longer than the given milliseconds.
 * @param call describes the call in the error message, such as "an append to …"
 * @throws CallFailed if the time runs out
 */
export function within<Answer>(milliseconds: number, answer: Promise<Answer>, call: string): Promise<Answer> {
  let timer: NodeJS.Timeout | undefined;
  const timeout = new Promise<never>((_, reject) => {
    timer = setTimeout(() => reject(overdue(call, milliseconds)), milliseconds);
  });
  return Promise.race([answer, timeout]).finally(() => clearTimeout(timer));
}
