// Follows the running balance in a bank's list. The balance shows which rows don't add up, and what the account held
// at the end. Amounts are in minor units.
import { countBy, sumBy } from 'es-toolkit';

export type Sign = 1 | -1;

export const signs = { IN: 1, OUT: -1 } as const;

/** What a line does to the account. */
export interface Step {
  readonly day: string | undefined;
  /** The amount has no sign. It is 0 for a line that only has a balance, and NaN for one that can't be read. */
  readonly amount: number;
  /** Undefined while it is not known whether the money came in. */
  sign: Sign | undefined;
  /** The fee that leaves the account in addition to the amount. */
  charged: number;
  /** The balance after it, if the line shows one. */
  readonly balance: number | undefined;
}

/** The steps after one balance, up to the next. The first stretch has no balance before it. */
export interface Stretch<Line extends Step> {
  readonly steps: readonly Line[];
  /** The last of the steps, which shows the balance `to`. */
  readonly lastStep: Line;
  readonly from: number | undefined;
  readonly to: number;
}

/** Adds up how the steps change the balance. An amount without a sign counts as money in. */
export const sumChanges = (steps: readonly Step[]): number =>
  sumBy(steps, ({ amount, sign = 1, charged }) => sign * amount - charged);

/** Orders the steps with the oldest first. If the days do not show at which end that is, both orders are returned. */
export function listPossibleOrders<Line extends Step>(steps: readonly Line[]): (readonly Line[])[] {
  const days = steps.flatMap(({ day }) => day ?? []);
  const firstDay = days[0] ?? '';
  const lastDay = days.at(-1) ?? '';
  if (firstDay === lastDay) return [steps, steps.toReversed()];
  return [firstDay < lastDay ? steps : steps.toReversed()];
}

/** Ends a stretch at each step with a balance. The steps after the last balance belong to none. */
export function splitAtBalances<Line extends Step>(steps: readonly Line[]): Stretch<Line>[] {
  const stretches: Stretch<Line>[] = [];
  let start = 0;
  for (const [index, step] of steps.entries()) {
    if (step.balance === undefined) continue;
    stretches.push({
      steps: steps.slice(start, index + 1),
      lastStep: step,
      from: stretches.at(-1)?.to,
      to: step.balance,
    });
    start = index + 1;
  }
  return stretches;
}

/** Each balance is the start of one stretch only, so the copy of a row that was typed twice follows from none. */
function findUnconnected<Line extends Step>(stretches: readonly Stretch<Line>[]): Stretch<Line>[] {
  const unusedBalances = countBy(stretches, ({ to }) => to);
  return stretches.filter(({ steps, to }) => {
    const change = sumChanges(steps);
    // A stretch with an unreadable amount, or without any, is no break.
    if (!change) return false;
    const count = unusedBalances[to - change] ?? 0;
    unusedBalances[to - change] = count - 1;
    return count <= 0;
  });
}

/**
 * Finds the steps whose balance does not follow from any other balance in the list. That other balance need not be
 * the previous one, since banks list the payments of one day in any order.
 */
export function findBreaks<Line extends Step>(steps: readonly Line[]): Line[] {
  const breaksByOrder = listPossibleOrders(steps).map((ordered) => {
    const stretches = splitAtBalances(ordered);
    const unconnectedStretches = findUnconnected(stretches);
    // Without an opening balance, the first payment has no balance to follow from. That is no break.
    const lacksOpeningBalance = Boolean(sumChanges(stretches[0]?.steps ?? []));
    const brokenStretches = lacksOpeningBalance ? unconnectedStretches.slice(1) : unconnectedStretches;
    return brokenStretches.map(({ lastStep }) => lastStep);
  });
  return breaksByOrder.reduce((fewest, breaks) => (breaks.length < fewest.length ? breaks : fewest));
}

/** Finds the balance after the last step. Returns undefined unless each balance follows from the previous one. */
export function findLastBalance(steps: readonly Step[]): number | undefined {
  const withBalance = steps.filter(({ balance }) => balance !== undefined);
  // A single balance in a line by itself can be the opening or the closing one.
  const isFirstBesidePayment = Boolean(withBalance[0]?.amount);
  if (withBalance.length < 2 && !isFirstBesidePayment) return undefined;
  const balances = listPossibleOrders(steps).flatMap((ordered) => followToEnd(ordered) ?? []);
  const [balance] = balances;
  const doOrdersAgree = new Set(balances).size === 1;
  return doOrdersAgree && !Number.isNaN(balance) ? balance : undefined;
}

/** Calculates the balance after steps in this order. Undefined if a balance does not follow from the one before. */
function followToEnd(ordered: readonly Step[]): number | undefined {
  const stretches = splitAtBalances(ordered);
  const lastStretch = stretches.at(-1);
  const isUnbroken = stretches.every(({ steps, from, to }) => from === undefined || from + sumChanges(steps) === to);
  if (!lastStretch || !isUnbroken) return undefined;
  const laterSteps = ordered.slice(ordered.lastIndexOf(lastStretch.lastStep) + 1);
  return lastStretch.to + sumChanges(laterSteps);
}
