// Rules on the association's own controls.
import { groupBy } from '@jointly/kernel';
import { sumBy } from 'es-toolkit';
import { hoursBetween, inOrder, type Rule } from './rule';

const soonHours = 30 * 24;
const twoPeople = { leastApprovals: 20, share: 0.95 };

export const rulePutBack: Rule = ({ rule: changes = [] }) =>
  [...groupBy(inOrder(changes), ({ name }) => name)].flatMap(([subject, ofRule]) =>
    ofRule.flatMap((loosened, index) => {
      const next = ofRule[index + 1];
      if (!loosened.isLooser || !next || next.isLooser) return [];
      const hours = hoursBetween(loosened.at, next.at);
      const found = { key: `${loosened.sequence} ${subject}`, steps: [loosened, next], subject, hours };
      return hours <= soonHours ? [found] : [];
    }),
  );

export const withoutThirdOfficer: Rule = ({ ownMatters = [] }) => ownMatters;

export const sameApprovers: Rule = ({ approvals = [] }) =>
  [...groupBy(approvals, ({ year }) => year)].flatMap(([year, pairs]) => {
    const outOf = sumBy(pairs, ({ count }) => count);
    return pairs
      .filter(({ count }) => count >= twoPeople.leastApprovals && count >= twoPeople.share * outOf)
      .map(({ personIds, count, steps }) => ({ key: [year, ...personIds].join(), steps, personIds, count, outOf }));
  });
