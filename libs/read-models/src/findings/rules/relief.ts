// The rule that finds a member who gets unusually many "reliefs": write-offs of debts, and excuses from obligations.
import { daysAfter, groupBy } from '@jointly/kernel';
import { findInPeriods, type Rule } from './rule';

/**
 * A finding needs at least 3 reliefs of one member within a year. They must also be at least half of all members'
 * reliefs in that time, because many members are excused after a drought.
 */
const thresholds = { least: 3, share: 0.5, days: 365 };

/** Looks at the year that begins with each relief of a member, and makes a finding if the thresholds are reached. */
export const reliefForOneMember: Rule = ({ relief = [] }) => {
  const reliefs = relief.filter(({ isUndone }) => !isUndone);
  return [...groupBy(reliefs, ({ enterpriseId }) => enterpriseId)].flatMap(([enterpriseId, reliefsOfMember]) =>
    findInPeriods(reliefsOfMember, thresholds.days, (reliefsInPeriod, firstRelief) => {
      if (reliefsInPeriod.length < thresholds.least) return undefined;
      const { at: start, sequence: key } = firstRelief;
      const end = daysAfter(start, thresholds.days);
      const outOf = reliefs.filter(({ at }) => start <= at && at <= end).length;
      const finding = { key, steps: reliefsInPeriod, enterpriseId, count: reliefsInPeriod.length, outOf };
      return reliefsInPeriod.length >= thresholds.share * outOf ? finding : undefined;
    }),
  );
};
