// Rules on the association's own controls.
import { groupBy } from '@jointly/kernel';
import { sumBy } from 'es-toolkit';
import { hoursBetween, inOrder, tallied, type Rule } from './rule';

const soonHours = 30 * 24;
const twoPeople = { leastApprovals: 20, share: 0.95 };

export const rulePutBack: Rule = ({ rule: changes = [] }) =>
  [...groupBy(inOrder(changes), ({ name }) => name)].flatMap(([subject, ofRule]) =>
    ofRule.flatMap((loosened, index) => {
      const next = ofRule[index + 1];
      if (!loosened.isLooser || !next || next.isLooser) return [];
      const hours = hoursBetween(loosened.at, next.at);
      const found = {
        key: `${loosened.sequence} ${subject}`,
        steps: [loosened, next],
        subject,
        hours,
        ...loosened.values,
      };
      return hours <= soonHours ? [found] : [];
    }),
  );

/** The key of each pair of officers begins with the year. */
export const sameApprovers: Rule = (observed, name) =>
  [...groupBy(tallied(observed, name), ({ key }) => `${key}`.slice(0, 4)).values()].flatMap((pairs) => {
    const outOf = sumBy(pairs, ({ count }) => count);
    return pairs
      .filter(({ count }) => count >= twoPeople.leastApprovals && count >= twoPeople.share * outOf)
      .map((pair) => ({ ...pair, outOf }));
  });
