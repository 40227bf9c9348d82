// Says whether a target is behind. Its figure is compared with a straight line from the plan's start to the goal.
import type { Static } from '@sinclair/typebox';
import { clamp, sortBy } from 'es-toolkit';
import { localTime } from '@jointly/domain';
import { Decimal, enumSchema, instant, millisecondsBetween, type Instant } from '@jointly/kernel';
import type { ClusterDocument } from '@jointly/read-models';
import { findEnteredFigure, isReportedByFirms } from './figures';
import { findLastPeriod, type Now, type Plan } from './reporting-periods';

export const standingSchema = enumSchema('TargetStanding', 'How a target stands against its plan.', {
  REACHED: 'The figure has reached the goal.',
  ON_TRACK: 'The goal is not reached yet, and the figure is not behind.',
  BEHIND: 'The figure misses `expected` by more than a tenth of the way to the goal, or the plan ended below the goal.',
  INCOMPLETE:
    'The figure looks behind, but fewer firms reported than for `baseline`. For the role PROGRAMME, and in a member’s saving, a part may also be withheld or recorded later.',
  UNKNOWN: 'There is no figure, or the viewer may not see it.',
});

/** The share of the way to the goal by which a figure may miss the line. */
const tolerance = 0.1;

interface MeasuredTarget extends Pick<Plan['targets'][number], 'indicator' | 'every' | 'value' | 'isLowerBetter'> {
  readonly baseline: string | null;
  readonly achieved: string | null;
  readonly isIncomplete?: boolean;
}

interface Judgement {
  readonly expected: string;
  readonly standing: Static<typeof standingSchema>;
}

/** A figure that is reported at intervals can't be newer than the end of the last interval. */
function findLastMeasurement({ indicator, every }: MeasuredTarget, plan: Plan, now: Now): Instant {
  if (isReportedByFirms(indicator))
    return instant(localTime(now.at, now.timeZone).with({ month: 1, day: 1 }).startOfDay().epochMilliseconds);
  if (indicator || !every) return now.at;
  return findLastPeriod(plan, every, now)?.until ?? plan.startsAt;
}

function computeElapsedShare(target: MeasuredTarget, plan: Plan, now: Now): number {
  if (now.at >= plan.endsAt) return 1;
  if (now.at <= plan.startsAt) return 0;
  const elapsed = millisecondsBetween(plan.startsAt, findLastMeasurement(target, plan, now));
  return clamp(elapsed / millisecondsBetween(plan.startsAt, plan.endsAt), 0, 1);
}

/** A target that should fall can't start at zero. Without a figure on the plan's first day, it starts at its first. */
export function findLateBaseline(cluster: ClusterDocument, target: Plan['targets'][number], asOf: Instant) {
  if (target.indicator || !target.isLowerBetter) return null;
  const first = sortBy(cluster.figures, ['countedAt']).find(({ name }) => name === target.name)?.countedAt;
  return first && first <= asOf ? findEnteredFigure(cluster, target.name, first) : null;
}

/**
 * Only a figure that people report can have a goal below its start, such as waste. For a computed one, more is always
 * better. The share of obligations kept does not grow from zero, so without a baseline its goal applies at once.
 */
export function findStartOfLine({
  indicator,
  baseline,
  value,
  isLowerBetter,
}: Omit<MeasuredTarget, 'achieved'>): Decimal {
  const start = new Decimal(baseline ?? (indicator === 'KEPT' ? value : 0));
  if (indicator) return Decimal.min(start, value);
  return isLowerBetter ? Decimal.max(start, value) : start;
}

export function judgeTarget(target: MeasuredTarget, plan: Plan, now: Now): Judgement {
  const { achieved, value: goal } = target;
  const start = findStartOfLine(target);
  const way = new Decimal(goal).minus(start);
  const lineAt = (share: number) => start.plus(way.times(share));
  const elapsed = computeElapsedShare(target, plan, now);
  const decimals = Math.max(...[goal, start, achieved ?? 0].map((figure) => new Decimal(figure).decimalPlaces()));
  const expected = lineAt(elapsed).toDecimalPlaces(decimals).toFixed();
  if (achieved === null) return { expected, standing: 'UNKNOWN' };
  const shouldFall = way.lt(0) || (target.isLowerBetter && !target.indicator);
  const misses = (mark: Decimal) => (shouldFall ? mark.lt(achieved) : mark.gt(achieved));
  if (!misses(lineAt(1))) return { expected, standing: 'REACHED' };
  // `expected` is rounded, so that nobody is behind by a fraction of a member.
  const isBehind = elapsed === 1 || (misses(lineAt(elapsed - tolerance)) && misses(new Decimal(expected)));
  if (!isBehind) return { expected, standing: 'ON_TRACK' };
  return { expected, standing: target.isIncomplete ? 'INCOMPLETE' : 'BEHIND' };
}
