// Faults of the server that are not about what was asked, so that the same request may work later.
import type { ApiError } from '@jointly/console-contract';

const temporaryFaultCodes: readonly unknown[] = [
  'PROJECTION_BEHIND',
  'PROJECTION_FAULTED',
  'OVERLOADED',
  'UNAVAILABLE',
  'RATE_LIMITED',
];

/** Whether a fault with this code leaves it unknown if a form was saved, in whole or in part. */
export const leavesOutcomeOpen = (code: string): boolean => temporaryFaultCodes.includes(code) || code === 'INTERNAL';

/** The server can't answer now. */
export class Unavailable extends Error {
  constructor(
    /** Whether only a read model is late, which passes by itself. */
    readonly isLate: boolean,
    /** Set while a read model is being prepared: how much of that is done. */
    readonly percent?: number,
    /** Set if the server is busy, or the person has used up their work budget: the seconds until that has passed. */
    readonly retryAfter?: number,
    readonly status = 503,
  ) {
    super('The server can’t answer now.');
  }
}

/** A read model has stopped, so that the answer would be incomplete. Only the operator can help. */
export class Incomplete extends Unavailable {
  constructor() {
    super(false);
  }
}

/** For a query that a page can do without, as while its read model is rebuilt. @throws any other error again */
export function nullIfUnavailable(error: unknown): null {
  if (error instanceof Unavailable) return null;
  throw error;
}

/** Files and papers are passed on without the page's notice, so none is made from incomplete answers. */
export function requireComplete(answers: { readonly areIncomplete: boolean } | undefined): void {
  if (answers?.areIncomplete) throw new Incomplete();
}

/**
 * Turns the temporary faults among the API's errors into `Unavailable`, or returns undefined if there are none. If
 * several read models are late, it reports the progress of the one with the most left to do.
 */
export function unavailableBy(errors: readonly ApiError[] = []): Unavailable | undefined {
  const faults = errors
    .map(({ extensions = {} }) => extensions)
    .filter(({ code }) => temporaryFaultCodes.includes(code));
  if (faults.length === 0) return undefined;
  if (faults.some(({ code }) => code === 'PROJECTION_FAULTED')) return new Incomplete();
  const percents = faults.map(({ percent }) => percent).filter((percent) => typeof percent === 'number');
  const isLate = faults.every(({ code }) => code === 'PROJECTION_BEHIND');
  const lowestPercent = isLate && percents.length > 0 ? Math.min(...percents) : undefined;
  return new Unavailable(isLate, lowestPercent);
}

/**
 * Turns a thrown error into `Unavailable` if it says when to retry, or if it comes from a late or faulted read model.
 * Reads that bypass GraphQL, such as those of sign-in codes, fail with such errors.
 * @throws any other error again
 */
export function asUnavailable(error: unknown): Unavailable {
  if (error instanceof Unavailable) return error;
  const { name, percent, status, extensions } = error as Error & Pick<Unavailable, 'percent' | 'status'> & ApiError;
  const retryAfter = extensions?.['retryAfter'];
  if (retryAfter) {
    const isLate = false;
    const noPercent = undefined;
    return new Unavailable(isLate, noPercent, Number(retryAfter), status);
  }
  const isReadModelLate = name === 'ProjectionBehind';
  if (name === 'ProjectionFaulted') return new Incomplete();
  if (isReadModelLate) return new Unavailable(isReadModelLate, percent);
  throw error;
}
