// What all rules have in common. A rule looks for one unusual pattern in the observations. A "step" is an event, given
// by its number in the log and its time.
import { compact, sortBy } from 'es-toolkit';
import { daysAfter, ifSet, millisecondsBetween, money, orThrow, sumMinor, type Money } from '@jointly/kernel';
import type { FindingRule } from '../documents';
import type { Found, Observed, Purchase, Step } from '../observed';

export type Rule = (observed: Observed, name: FindingRule) => readonly Found[];

/** Returns the findings that were counted up under the rule's name while the log was folded. */
export const tallied = ({ tally = [] }: Observed, name: FindingRule) => tally.filter(({ rule }) => rule === name);

export const inOrder = <AnyStep extends Step>(steps: readonly AnyStep[]): AnyStep[] => sortBy(steps, ['sequence']);

export const dateOf = ({ at, happenedAt = at }: Step) => happenedAt;

/** Like `inOrder`, but a recorded action takes the place of the day on which it happened. */
export const byDate = <AnyStep extends Step>(steps: readonly AnyStep[]): AnyStep[] =>
  sortBy(steps, [dateOf, 'sequence']);

/** Lists the purchases that have neither failed nor been cancelled. */
export const standingPurchases = ({ purchase = [] }: Observed) => purchase.filter(({ isCalledOff }) => !isCalledOff);

/** Lists each award with the fields of its purchase, in the order of the log. */
export const listAwards = (observed: Observed) => {
  const awards = standingPurchases(observed).map((purchase) => purchase.award && { ...purchase, ...purchase.award });
  return inOrder(compact(awards));
};

/** Makes an entry for a finding's `parts`, which list the purchases, rounds or assets that the finding is about. */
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

/** Adds up one or more amounts of one currency. The cap keeps the total a safe integer, even with mistyped amounts. */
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
 * Slides a period of `lengthInDays` over the steps, and collects what `find` returns. A period begins at each step.
 * After a finding, the steps of its period are skipped, so that no step is in two findings.
 */
export function findInPeriods<AnyStep extends Step>(
  steps: readonly AnyStep[],
  lengthInDays: number,
  find: (period: readonly AnyStep[], firstStep: AnyStep) => Found | undefined,
): Found[] {
  const orderedSteps = byDate(steps);
  const findings: Found[] = [];
  let nextStart = 0;
  for (const [index, firstStep] of orderedSteps.entries()) {
    if (index < nextStart) continue;
    const end = daysAfter(dateOf(firstStep), lengthInDays);
    const period = orderedSteps.slice(index, index + mostInPeriod).filter((step) => dateOf(step) <= end);
    const finding = find(period, firstStep);
    if (!finding) continue;
    findings.push(finding);
    nextStart = index + period.length;
  }
  return findings;
}
