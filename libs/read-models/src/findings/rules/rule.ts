// What all rules have in common.
import { sortBy } from 'es-toolkit';
import { days, later } from '@jointly/kernel';
import type { Finding } from '../documents';
import type { Observed, Purchase, Step } from '../observed';

type Details = Omit<Finding, 'id' | 'rule' | 'firstAt' | 'lastAt' | 'notes' | 'isAnswered' | 'sequences'>;

export interface Found extends Partial<Details> {
  /** Makes its id. It stays the same when later events join the finding, so that its notes stay with it. */
  readonly key: string | number;
  readonly steps: readonly Step[];
}

export type Rule = (observed: Observed) => readonly Found[];

export const inOrder = <One extends Step>(steps: readonly One[]): One[] => sortBy(steps, ['sequence']);

/** Nothing was bought in a purchase that failed or was cancelled. */
export const standingPurchases = ({ purchase = [] }: Observed) => purchase.filter(({ isCalledOff }) => !isCalledOff);

export const toPart = ({ id, title }: Pick<Purchase, 'id' | 'title'>, { at }: Step) => ({
  actionId: id,
  title,
  recordedAt: at,
});

export const hoursBetween = (from: string, to: string): number =>
  Math.floor((Date.parse(to) - Date.parse(from)) / 3_600_000);

/** A period is judged by this many events at most, so that the work stays in proportion to the number of events. */
const mostInPeriod = 200;

/**
 * Looks at the period that begins with each step. After a period in which `find` finds something, the next begins with
 * the first step after it.
 */
export function inPeriods<One extends Step>(
  steps: readonly One[],
  lengthInDays: number,
  find: (period: readonly One[]) => Found | undefined,
): Found[] {
  const all = inOrder(steps);
  const found: Found[] = [];
  for (let first = 0; first < all.length;) {
    const end = later(all[first]!.at, days(lengthInDays));
    const period = all.slice(first, first + mostInPeriod).filter(({ at }) => at <= end);
    const one = find(period);
    if (one) found.push(one);
    first += one ? period.length : 1;
  }
  return found;
}
