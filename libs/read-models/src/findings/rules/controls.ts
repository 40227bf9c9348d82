// Rules on the association's own controls.
import { groupBy } from '@jointly/kernel';
import { sumBy } from 'es-toolkit';
import { hoursBetween, inOrder, tallied, type Rule } from './rule';

const soonHours = 30 * 24;
const twoPeople = { leastApprovals: 20, share: 0.95 };

/** Finds rules of the association that were loosened, and made stricter again within 30 days. */
export const rulePutBack: Rule = ({ rule: changes = [] }) =>
  [...groupBy(inOrder(changes), ({ name }) => name)].flatMap(([subject, changesOfRule]) =>
    changesOfRule.flatMap((loosened, index) => {
      const next = changesOfRule[index + 1];
      if (!loosened.isLooser || !next || next.isLooser) return [];
      const hours = hoursBetween(loosened.at, next.at);
      const finding = {
        key: `${loosened.sequence} ${subject}`,
        steps: [loosened, next],
        subject,
        hours,
        ...loosened.values,
      };
      return hours <= soonHours ? [finding] : [];
    }),
  );

/** Finds two officers who gave nearly all approvals of a year. The key of each pair's tally begins with the year. */
export const sameApprovers: Rule = (observed, name) => {
  const pairsByYear = groupBy(tallied(observed, name), ({ key }) => `${key}`.slice(0, 4));
  return [...pairsByYear.values()].flatMap((pairs) => {
    const outOf = sumBy(pairs, ({ count }) => count);
    return pairs
      .filter(({ count }) => count >= twoPeople.leastApprovals && count >= twoPeople.share * outOf)
      .map((pair) => ({ ...pair, outOf }));
  });
};
