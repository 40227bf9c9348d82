// What all rules have in common.
import { sortBy } from 'es-toolkit';
import { daysAfter, ifSet, millisecondsBetween, money, sumMinor, type Money } from '@jointly/kernel';
import type { FindingRule } from '../documents';
import type { Found, Observed, Purchase, Step } from '../observed';

export type Rule = (observed: Observed, name: FindingRule) => readonly Found[];

/** The rule for what the fold has counted. */
export const tallied = ({ tally = [] }: Observed, name: FindingRule) => tally.filter(({ rule }) => rule === name);

export const inOrder = <One extends Step>(steps: readonly One[]): One[] => sortBy(steps, ['sequence']);

/** Nothing was bought in a purchase that failed or was cancelled. */
export const standingPurchases = ({ purchase = [] }: Observed) => purchase.filter(({ isCalledOff }) => !isCalledOff);

/** Each award with the fields of its purchase, in order. */
export const listAwards = (observed: Observed) =>
  inOrder(
    standingPurchases(observed).flatMap((purchase) => (purchase.award ? [{ ...purchase, ...purchase.award }] : [])),
  );

/** A step of a purchase or a round, with its value if it has one. */
export const toPart = ({
  id,
  title,
  at,
  value,
}: Step & Pick<Purchase, 'id' | 'title'> & { readonly value?: Money }) => ({
  actionId: id,
  title,
  recordedAt: at,
  ...ifSet({ amount: value }),
});

/** The cap keeps the total a safe integer, even with mistyped amounts. */
export const addUp = (amounts: readonly Money[]): Money =>
  money(Math.min(1e15, sumMinor(amounts)), amounts[0]!.currency);

export const hoursBetween = (from: string, to: string): number => Math.floor(millisecondsBetween(from, to) / 3_600_000);

/** Whole days, to the nearest one. */
export const daysBetween = (from: string, to: string): number => Math.round(hoursBetween(from, to) / 24);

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
    const end = daysAfter(all[first]!.at, lengthInDays);
    const period = all.slice(first, first + mostInPeriod).filter(({ at }) => at <= end);
    const one = find(period);
    if (one) found.push(one);
    first += one ? period.length : 1;
  }
  return found;
}
