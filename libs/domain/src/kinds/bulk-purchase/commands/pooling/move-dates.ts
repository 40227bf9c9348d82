// Moves the dates of a purchase. Demands, offers and commitments stay.
import { accept, daysAfter, earliest, ifSet, later, millisecondsBetween, type Instant } from '@jointly/kernel';
import { requiresRole } from '../../../../authority';
import type { FieldValues } from '../../../../framework/schemas';
import { movedDates } from '../../events';
import { refusal } from '../../refusals';
import type { PurchaseRule } from '../../rules/purchase';
import { isDemandFixed, termsWithDates } from '../../state/evolve/terms';
import type { Purchase } from '../../state/purchase';
import { purchaseCommand } from '../purchase-command';
import { prepaymentRefusal } from './open';
import { areBidsSealed } from '../../tender/tender';
import { hasNoWaitingPrice } from '../../known-price/rules';
import { deliveryIsIncomplete } from '../../rules/purchase';

type Dates = FieldValues<typeof movedDates>;

/**
 * Returns the new due date of the prepayment, or undefined if that date stays. Members prepay after commitments close.
 * If the new deadline for commitments (`closesAt`) is later than the due date, the due date moves by as much as the
 * deadline does.
 */
function calculateMovedDueDate({ terms }: Purchase, closesAt: Instant | undefined): Instant | undefined {
  const { prepayment, commitmentsCloseAt } = terms;
  if (!prepayment || closesAt === undefined || closesAt <= prepayment.dueAt) return undefined;
  return later(closesAt, millisecondsBetween(commitmentsCloseAt, prepayment.dueAt));
}

/** Returns only the dates that the command really changes. */
function findMovedDates(purchase: Purchase, dates: Dates) {
  const ifChanged = (date: Instant | undefined, presentDate: Instant | undefined) =>
    date === presentDate ? undefined : date;
  const commitmentsCloseAt = ifChanged(dates.commitmentsCloseAt, purchase.terms.commitmentsCloseAt);
  // Naming a deadline reopens a demand that was closed early. So that deadline counts as moved even if it is the same.
  const opensAgain = purchase.demandClosed && !isDemandFixed(purchase);
  return ifSet({
    demandClosesAt: opensAgain ? dates.demandClosesAt : ifChanged(dates.demandClosesAt, purchase.terms.demandClosesAt),
    commitmentsCloseAt,
    prepaymentDueAt: calculateMovedDueDate(purchase, commitmentsCloseAt),
    deliveryAt: ifChanged(dates.deliveryAt, purchase.deliveryAt),
  });
}

/**
 * Deadlines can move only until the goods are ordered (`confirmation`), and the day of delivery only afterwards. The
 * deadline for demand can't move once bids, an award or commitments rely on the demand.
 */
const datesCanMove: PurchaseRule<Dates> = (purchase, { data }) => {
  const { demandClosesAt, commitmentsCloseAt, deliveryAt } = findMovedDates(purchase, data);
  const movesDeadline = demandClosesAt !== undefined || commitmentsCloseAt !== undefined;
  if (purchase.confirmation) return movesDeadline ? refusal('ALREADY_CONFIRMED') : undefined;
  if (deliveryAt) return refusal('NOT_ORDERED', { field: 'deliveryAt' });
  return demandClosesAt && isDemandFixed(purchase) ? refusal('DEMAND_IS_FIXED') : undefined;
};

const datesAreAhead: PurchaseRule<Dates> = (purchase, { data, now }) => {
  for (const [field, date] of Object.entries(findMovedDates(purchase, data))) {
    if (date <= now) return refusal('DEADLINE_PASSED', { field });
  }
  return undefined;
};

/**
 * A new deadline for commitments must leave committed members one day to withdraw. If the present deadline is less than
 * a day away, the new one must only not be earlier than that.
 */
export const leavesTimeToWithdraw: PurchaseRule<Dates> = (purchase, { data, now }) => {
  const { commitmentsCloseAt: newDeadline } = findMovedDates(purchase, data);
  const { commitmentsCloseAt: presentDeadline } = purchase.terms;
  const inOneDay = daysAfter(now, 1);
  const earliestAllowed = presentDeadline > now ? earliest(inOneDay, presentDeadline) : inOneDay;
  const isTooSoon = newDeadline !== undefined && newDeadline < earliestAllowed;
  if (!isTooSoon || purchase.commitments.isEmpty()) return undefined;
  return refusal('NO_TIME_TO_WITHDRAW', { earliest: earliestAllowed, field: 'commitmentsCloseAt' });
};

/** Members state their demand, suppliers bid, members commit, and then they pay. */
const deadlinesStayInOrder: PurchaseRule<Dates> = (purchase, { data }) => {
  const { tender } = purchase;
  const changedDates = findMovedDates(purchase, data);
  const terms = termsWithDates(purchase.terms, changedDates);

  const earlierDeadlines = [terms.demandClosesAt];
  if (areBidsSealed(tender)) earlierDeadlines.push(tender.closesAt);
  if (earlierDeadlines.some((deadline) => deadline >= terms.commitmentsCloseAt))
    return refusal('DEADLINES_OUT_OF_ORDER', { field: 'commitmentsCloseAt' });
  const dueDateRefusal = prepaymentRefusal(terms);
  return dueDateRefusal && { ...dueDateRefusal, field: 'commitmentsCloseAt' };
};

export const MovePurchaseDates = purchaseCommand({
  type: 'MovePurchaseDates',
  description:
    'A coordinator moves the deadlines for demand and commitments until the order, and then the day of delivery. A date that is left out stays. Members are told, and their answers stay. One person is enough: every member can withdraw until the new deadline.',
  fields: movedDates,
  allowed: [requiresRole('COORDINATOR')],
  rules: [
    hasNoWaitingPrice,
    deliveryIsIncomplete,
    datesCanMove,
    datesAreAhead,
    deadlinesStayInOrder,
    leavesTimeToWithdraw,
  ],
  decide: ({ data }, purchase) => {
    const changedDates = findMovedDates(purchase, data);
    if (Object.keys(changedDates).length === 0) return accept();
    return accept({ type: 'PurchaseDatesMoved', data: { purchaseId: data.purchaseId, ...changedDates } });
  },
});
