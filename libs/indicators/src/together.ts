// The figures of some joint actions, such as those of one cluster, in the form of a plan's targets.
import { Decimal, moneyToDecimal, type Currency } from '@jointly/kernel';
import type { Ratio } from './figure';
import type { Participation } from './participation/participation';
import type { ResultLine } from './results/line';
import { addUpResults } from './results/rows';

const inPercent = ({ k, n }: Ratio): Decimal | null =>
  n === 0 ? null : new Decimal(k).times(100).div(n).toDecimalPlaces(1);

/** A member takes part by meeting an obligation, and one that is met late counts as kept. */
export const targetsByObligations = ({ members, actions, obligations }: Participation) => ({
  TAKING_PART: new Decimal(members.filter(({ tookPart }) => tookPart > 0).length),
  JOINT_ACTIONS: new Decimal(actions),
  KEPT: inPercent(obligations),
});

/** A member takes part by doing something, and only what is met on time counts as kept. */
export function targetsByResults(lines: readonly ResultLine[], currency: Currency) {
  const { participants, saved, kept } = addUpResults(lines, currency);
  return { TAKING_PART: new Decimal(participants.k), SAVED: moneyToDecimal(saved), KEPT: inPercent(kept) };
}
