// The equation of law 1. It holds for each joint action, and so for each book:
//
//   members' costs + association's cost + subsidy + uncompared
//     = outsiders' bills + opening values + gifts − proceeds − reclaimable tax − value still held
import { sumBy, uniq } from 'es-toolkit';
import { groupBy, sumAmounts, type EnterpriseId } from '@jointly/kernel';
import { isOutlay, sumPayable } from '../../books';
import { addUpResultLines } from '../../figures';
import { members } from '../../founding';
import { requireSame } from '../law';
import { isRent, narrowToMember, sumAmount, sumBalance, sumTransfers, type Pocket } from './pocket';
import { sumChargedOutside, sumUncountedLosses } from './record';
import { recordOf } from '../../moves/record';

/** The right side of the equation, from the books. */
export function sumUsedUp(pocket: Pocket): number {
  const { debts, advances, uninvoiced } = pocket;
  // Suppliers' bills count below zero on their accounts, and buyers' bills above.
  const billsLessProceeds =
    sumChargedOutside(pocket.record) +
    sumUncountedLosses(pocket.record ? recordOf(pocket.play, pocket.action.id) : {}) -
    sumPayable(debts.filter((debt) => debt.whose.party.kind !== 'MEMBER' || isRent(debt) || isOutlay(debt)));
  const rentToCome = sumBy(uninvoiced, ({ owner, replaces }) =>
    owner ? owner.amount.minor - (replaces?.ownersAmount.minor ?? 0) : 0,
  );
  const lostAdvances = sumBy(advances, ({ minor, lost }) => Math.sign(minor) * lost);
  const openingValues = sumTransfers(pocket, 'opening', 'asset') - sumTransfers(pocket, 'asset', 'opening');
  const forgivenPrice = sumBy(debts, ({ against, lost }) => (against === 'asset' ? lost : 0));
  const gifts = sumTransfers(pocket, 'grant', 'asset') + forgivenPrice;
  // The account `action` has the costs that nobody was billed for yet, less what members were asked to pay ahead.
  const prepaid = sumBy(members, (member) => narrowToMember(pocket, member).prepaid);
  const held = sumBalance(pocket, /^(asset:|action:|empties$)/) + prepaid;
  const tax = sumBy(members, (member) => findTaxToCome(pocket, member)) - sumBalance(pocket, /^tax$/);
  return billsLessProceeds + rentToCome + lostAdvances + openingValues + gifts + tax - held;
}

/** Mediators' reduction of an unused prepayment falls away when that is given back, and its tax is then owed again. */
function findTaxToCome(pocket: Pocket, member: EnterpriseId): number {
  const { postings, prepaid } = narrowToMember(pocket, member);
  const changes = postings.filter(({ byDispute }) => byDispute);
  const reduced = -sumAmounts(changes);
  const taxes = pocket.postings.filter(({ itemId }) =>
    changes.some((change) => itemId.startsWith(`${change.itemId}_tax`)),
  );
  return reduced > 0 ? Math.round((sumAmounts(taxes) * Math.min(prepaid, reduced)) / reduced) : 0;
}

export function checkOutsiders(pocket: Pocket): void {
  const row = addUpResultLines(pocket.lines);
  const usedUp = pocket.counts ? sumUsedUp(pocket) : 0;
  const membersCosts = row.costTogether.minor - row.incomeTogether.minor;
  const worth = row.costAlone.minor - row.incomeAlone.minor + row.uncompared.minor;
  requireSame(
    `The results of ${pocket.name}`,
    {
      costs: membersCosts + row.borneByAssociation.minor + row.subsidy.minor + row.uncompared.minor,
      saved: row.saved.minor,
      membersSaved: row.membersSaved.minor,
      gained: row.gained.minor,
    },
    {
      costs: usedUp,
      saved: worth - usedUp,
      membersSaved: worth - usedUp + row.borneByAssociation.minor,
      gained: row.incomeTogether.minor - row.incomeAlone.minor,
    },
  );
}

/** Wear counts on the day of its posting. The costs of a round or a campaign all count on one day. */
export function checkDays({ name, action, lines, postings }: Pocket): void {
  const wear = postings.filter(({ against, to }) => against === 'asset' && (to === 'cost' || to === 'grant'));
  const atEndsOfMonths = wear.filter(({ datedAt }) => datedAt?.endsWith('59.999Z'));
  for (const [at, ofMonth] of groupBy(atEndsOfMonths, ({ datedAt = '' }) => datedAt)) {
    const linesThen = lines.filter((line) => line.at === at);
    const costs = sumBy(['costTogether', 'borneByAssociation', 'uncompared'] as const, (amount) =>
      sumAmount(linesThen, amount),
    );
    requireSame(`The wear of ${name} at ${at}`, { costs }, { costs: sumAmounts(ofMonth) });
  }
  if (action.kind !== 'orderRound' && action.kind !== 'campaign') return;
  const days = uniq(lines.filter(({ amounts }) => amounts.costAlone ?? amounts.borneByAssociation).map(({ at }) => at));
  requireSame(`The days on which ${name} counts`, days, days.slice(0, 1));
}
