// Rules that look for unusual patterns in the association's own controls. Each rule returns its findings. In a finding,
// `key` makes its id, and `steps` are its events.
import { groupBy } from '@jointly/kernel';
import { sumBy } from 'es-toolkit';
import { hoursBetween, inOrder, tallied, type Rule } from './rule';

const mostHoursUntilPutBack = 30 * 24;
const pairThresholds = { leastApprovals: 20, share: 0.95 };

/** Finds rules of the association that were loosened, and made stricter again within 30 days. */
export const rulePutBack: Rule = ({ rule: changes = [] }) =>
  [...groupBy(inOrder(changes), ({ name }) => name)].flatMap(([subject, changesOfRule]) =>
    changesOfRule.flatMap((change, index) => {
      const nextChange = changesOfRule[index + 1];
      if (!change.isLooser || !nextChange || nextChange.isLooser) return [];
      const hours = hoursBetween(change.at, nextChange.at);
      const finding = {
        key: `${change.sequence} ${subject}`,
        steps: [change, nextChange],
        subject,
        hours,
        ...change.values,
      };
      return hours <= mostHoursUntilPutBack ? [finding] : [];
    }),
  );

/** Finds two officers who gave nearly all approvals of a year. Each pair has a count whose key begins with the year. */
export const sameApprovers: Rule = (observed, name) => {
  const pairsByYear = groupBy(tallied(observed, name), ({ key }) => `${key}`.slice(0, 4));
  return [...pairsByYear.values()].flatMap((pairs) => {
    const outOf = sumBy(pairs, ({ count }) => count);
    return pairs
      .filter(({ count }) => count >= pairThresholds.leastApprovals && count >= pairThresholds.share * outOf)
      .map((pair) => ({ ...pair, outOf }));
  });
};
