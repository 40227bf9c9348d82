// The rule on write-offs and excuses.
import { daysAfter, groupBy } from '@jointly/kernel';
import { findInPeriods, type Rule } from './rule';

/** A finding needs at least 3 write-offs or excuses of one member within a year, and half of those of all members. */
const gathering = { least: 3, share: 0.5, days: 365 };

/** After a drought many members are excused. That is no finding, so the member's share of all counts too. */
export const reliefForOneMember: Rule = ({ relief = [] }) => {
  const reliefs = relief.filter(({ isUndone }) => !isUndone);
  return [...groupBy(reliefs, ({ enterpriseId }) => enterpriseId)].flatMap(([enterpriseId, reliefsOfMember]) =>
    findInPeriods(reliefsOfMember, gathering.days, (steps, firstStep) => {
      if (steps.length < gathering.least) return undefined;
      const { at: start, sequence: key } = firstStep;
      const end = daysAfter(start, gathering.days);
      const outOf = reliefs.filter(({ at }) => start <= at && at <= end).length;
      const finding = { key, steps, enterpriseId, count: steps.length, outOf };
      return steps.length >= gathering.share * outOf ? finding : undefined;
    }),
  );
};
