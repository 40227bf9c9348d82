// What all rules have in common. A rule looks for one unusual pattern in the observations. A "step" is an event, given
// by its number in the log and its time.
import { compact, sortBy } from 'es-toolkit';
import { daysAfter, ifSet, millisecondsBetween, money, orThrow, sumMinor, type Money } from '@jointly/kernel';
import type { FindingRule } from '../documents';
import type { Found, Observed, Purchase, Step } from '../observed';

export type Rule = (observed: Observed, name: FindingRule) => readonly Found[];

/** The rule for what the fold has counted. */
export const tallied = ({ tally = [] }: Observed, name: FindingRule) => tally.filter(({ rule }) => rule === name);

export const inOrder = <AnyStep extends Step>(steps: readonly AnyStep[]): AnyStep[] => sortBy(steps, ['sequence']);

/** Nothing was bought in a purchase that failed or was cancelled. */
export const standingPurchases = ({ purchase = [] }: Observed) => purchase.filter(({ isCalledOff }) => !isCalledOff);

/** Each award with the fields of its purchase, in order. */
export const listAwards = (observed: Observed) => {
  const awards = standingPurchases(observed).map((purchase) => purchase.award && { ...purchase, ...purchase.award });
  return inOrder(compact(awards));
};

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
export function addUp(amounts: readonly Money[]): Money {
  const { currency } = orThrow(amounts[0], 'an amount to add up');
  return money(Math.min(1e15, sumMinor(amounts)), currency);
}

export const hoursBetween = (from: string, to: string): number => Math.floor(millisecondsBetween(from, to) / 3_600_000);

/** Whole days, to the nearest one. */
export const daysBetween = (from: string, to: string): number => Math.round(hoursBetween(from, to) / 24);

/** A period is judged by this many events at most, so that the work stays in proportion to the number of events. */
const mostInPeriod = 200;

/**
 * Looks at the period that begins with each step. After a period in which `find` finds something, the next begins with
 * the first step after it.
 */
export function findInPeriods<AnyStep extends Step>(
  steps: readonly AnyStep[],
  lengthInDays: number,
  find: (period: readonly AnyStep[], firstStep: AnyStep) => Found | undefined,
): Found[] {
  const ordered = inOrder(steps);
  const findings: Found[] = [];
  let nextStart = 0;
  for (const [index, firstStep] of ordered.entries()) {
    if (index < nextStart) continue;
    const end = daysAfter(firstStep.at, lengthInDays);
    const period = ordered.slice(index, index + mostInPeriod).filter(({ at }) => at <= end);
    const finding = find(period, firstStep);
    if (!finding) continue;
    findings.push(finding);
    nextStart = index + period.length;
  }
  return findings;
}
