// The figures of some joint actions, such as those of one cluster, in the form of a plan's targets.
import { Decimal, moneyToDecimal, type Currency, type Instant } from '@jointly/kernel';
import type { Ratio } from './figure';
import type { Participation } from './participation/participation';
import type { ResultLine } from './results/line';
import type { ResultRow } from './results/row-shape';
import { linesByEnd } from './results/rows';
import { addUpLists, ResultSums } from './results/sums';

const inPercent = ({ k, n }: Ratio): Decimal | null =>
  n === 0 ? null : new Decimal(k).times(100).div(n).toDecimalPlaces(1);

/** A member takes part by meeting an obligation, and one that is met late counts as kept. */
export const targetsByObligations = ({ members, actions, obligations }: Participation) => ({
  TAKING_PART: new Decimal(members.filter(({ tookPart }) => tookPart > 0).length),
  JOINT_ACTIONS: new Decimal(actions),
  KEPT: inPercent(obligations),
});

const targetsOf = ({ participants, saved, kept }: ResultRow) => ({
  TAKING_PART: new Decimal(participants.k),
  SAVED: moneyToDecimal(saved),
  KEPT: inPercent(kept),
});

/** A member takes part by doing something, and only what is met on time counts as kept. */
export const targetsByResults = (linesByAction: readonly (readonly ResultLine[])[], currency: Currency) =>
  targetsOf(addUpLists(linesByAction, currency));

/** The same for the lines before each of these moments, which must be in order. */
export function targetsByResultsBefore(ends: readonly Instant[], lines: readonly ResultLine[], currency: Currency) {
  const byEnd = linesByEnd(lines, ends);
  const sums = new ResultSums();
  return ends.map((end) => targetsOf(sums.add(byEnd.get(end) ?? []).row(currency)));
}
