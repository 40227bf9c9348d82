// Rules that look for unusual patterns in the association's own controls. Each rule returns its findings. In a finding,
// `key` makes its id, and `steps` are its events.
import { groupBy } from '@jointly/kernel';
import { sumBy } from 'es-toolkit';
import { hoursBetween, inOrder, tallied, type Rule } from './rule';

const mostHoursUntilPutBack = 30 * 24;
const pairThresholds = { leastApprovals: 20, share: 0.95 };

/** Finds rules of the association that were loosened, and made stricter again within 30 days. */
export const rulePutBack: Rule = ({ rule: changes = [] }) => {
  const changesByRule = groupBy(inOrder(changes), ({ name }) => name);
  return [...changesByRule].flatMap(([ruleName, changesOfRule]) =>
    changesOfRule.flatMap((change, index) => {
      const nextChange = changesOfRule[index + 1];
      if (!nextChange) return [];
      const isPutBack = change.isLooser && !nextChange.isLooser;
      if (!isPutBack) return [];
      const hours = hoursBetween(change.at, nextChange.at);
      if (hours > mostHoursUntilPutBack) return [];
      const key = `${change.sequence} ${ruleName}`;
      return [{ key, steps: [change, nextChange], subject: ruleName, hours, ...change.values }];
    }),
  );
};

/** Finds two officers who gave nearly all approvals of a year. Each pair has a count whose key begins with the year. */
export const sameApprovers: Rule = (observed, name) => {
  const allPairs = tallied(observed, name);
  const pairsByYear = groupBy(allPairs, ({ key }) => `${key}`.replace(/,.*/, ''));
  return [...pairsByYear.values()].flatMap((pairs) => {
    const outOf = sumBy(pairs, ({ count }) => count);
    return pairs
      .filter(({ count }) => count >= pairThresholds.leastApprovals && count >= pairThresholds.share * outOf)
      .map((pair) => ({ ...pair, outOf }));
  });
};
