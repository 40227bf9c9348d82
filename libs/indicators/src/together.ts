// A plan sets targets, such as how many members take part. These functions give the actual figures to compare them
// with, for a set of joint actions such as those of one cluster. KEPT is a percentage. The figures are counted in
// two ways: by the obligations that members met, and by the results of the joint actions.
import { Decimal, moneyToDecimal, type Currency, type Instant } from '@jointly/kernel';
import type { Ratio } from './figure';
import type { Participation } from './participation/participation';
import type { ResultLine } from './results/line';
import type { ResultRow } from './results/row-shape';
import { linesByEnd } from './results/rows';
import { addUpLists, ResultSums } from './results/sums';

/** Returns the ratio of k out of n as a percentage with one decimal, or null if n is 0. */
export const inPercent = ({ k, n }: Ratio): Decimal | null =>
  n === 0 ? null : new Decimal(k).times(100).div(n).toDecimalPlaces(1);

/**
 * Returns the actual figures, counted by obligations. A member takes part by meeting an obligation. An obligation that
 * was met late counts as kept.
 */
export const targetsByObligations = ({ members, actions, obligations }: Participation) => ({
  TAKING_PART: new Decimal(members.filter(({ tookPart }) => tookPart > 0).length),
  JOINT_ACTIONS: new Decimal(actions),
  KEPT: inPercent(obligations),
});

const toTargetFigures = ({ participants, saved, kept }: ResultRow) => ({
  TAKING_PART: new Decimal(participants.k),
  SAVED: moneyToDecimal(saved),
  KEPT: inPercent(kept),
});

/**
 * Returns the actual figures, counted by results. A member takes part by doing something, such as receiving goods. Only
 * a commitment that was met on time counts as kept.
 */
export const targetsByResults = (linesByAction: readonly (readonly ResultLine[])[], currency: Currency) =>
  toTargetFigures(addUpLists(linesByAction, currency));

/** Gives the figures of `targetsByResults` for the lines before each of these moments, which must be in order. */
export function targetsByResultsBefore(ends: readonly Instant[], lines: readonly ResultLine[], currency: Currency) {
  const linesOfPeriods = linesByEnd(lines, ends);
  const runningTotal = new ResultSums();
  return ends.map((end) => {
    runningTotal.add(linesOfPeriods.get(end) ?? []);
    return toTargetFigures(runningTotal.row(currency));
  });
}
