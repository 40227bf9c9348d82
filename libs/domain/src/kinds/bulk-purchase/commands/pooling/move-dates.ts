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

type Dates = FieldValues<typeof movedDates>;

/**
 * Members prepay after commitments close. If that deadline moves past the due date of the prepayment, the due date
 * moves too and keeps its distance. Returns undefined if it stays.
 */
function calculateMovedDueDate({ terms }: Purchase, closesAt: Instant | undefined): Instant | undefined {
  const { prepayment, commitmentsCloseAt } = terms;
  if (!prepayment || closesAt === undefined || closesAt <= prepayment.dueAt) return undefined;
  return later(closesAt, millisecondsBetween(commitmentsCloseAt, prepayment.dueAt));
}

/** The dates that differ from the present ones. */
function findMovedDates(purchase: Purchase, dates: Dates) {
  const ifChanged = (date: Instant | undefined, present: Instant | undefined) => (date === present ? undefined : date);
  const commitmentsCloseAt = ifChanged(dates.commitmentsCloseAt, purchase.terms.commitmentsCloseAt);
  // Demand that was closed early opens again, also until the same day.
  const opensAgain = purchase.demandClosed && !isDemandFixed(purchase);
  return ifSet({
    demandClosesAt: opensAgain ? dates.demandClosesAt : ifChanged(dates.demandClosesAt, purchase.terms.demandClosesAt),
    commitmentsCloseAt,
    prepaymentDueAt: calculateMovedDueDate(purchase, commitmentsCloseAt),
    deliveryAt: ifChanged(dates.deliveryAt, purchase.deliveryAt),
  });
}

const isNotDelivered: PurchaseRule = ({ accepted }) => (accepted ? refusal('DELIVERY_COMPLETE') : undefined);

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

/** Committed members get a day to withdraw. It can be less if the deadline was sooner, since they expected that. */
const leavesTimeToWithdraw: PurchaseRule<Dates> = (purchase, { data, now }) => {
  const { commitmentsCloseAt: moved } = findMovedDates(purchase, data);
  const { commitmentsCloseAt: present } = purchase.terms;
  const earliestAllowed = present > now ? earliest(daysAfter(now, 1), present) : daysAfter(now, 1);
  return moved && moved < earliestAllowed && !purchase.commitments.isEmpty()
    ? refusal('NO_TIME_TO_WITHDRAW', { earliest: earliestAllowed, field: 'commitmentsCloseAt' })
    : undefined;
};

/** Members state their demand, suppliers bid, members commit, and then they pay. */
const deadlinesStayInOrder: PurchaseRule<Dates> = (purchase, { data }) => {
  const { tender } = purchase;
  const moved = findMovedDates(purchase, data);
  const terms = termsWithDates(purchase.terms, moved);

  const earlierDeadlines = [terms.demandClosesAt, areBidsSealed(tender) && tender.closesAt];
  if (earlierDeadlines.some((deadline) => deadline && deadline >= terms.commitmentsCloseAt))
    return refusal('DEADLINES_OUT_OF_ORDER', { field: 'commitmentsCloseAt' });
  const refused = prepaymentRefusal(terms);
  return refused && { ...refused, field: 'commitmentsCloseAt' };
};

export const MovePurchaseDates = purchaseCommand({
  type: 'MovePurchaseDates',
  description:
    'A coordinator moves the deadlines for demand and commitments until the order, and then the day of delivery. A date that is left out stays. Members are told, and their answers stay. One person is enough: every member can withdraw until the new deadline.',
  fields: movedDates,
  allowed: [requiresRole('COORDINATOR')],
  rules: [isNotDelivered, datesCanMove, datesAreAhead, deadlinesStayInOrder, leavesTimeToWithdraw],
  decide: ({ data }, purchase) => {
    const moved = findMovedDates(purchase, data);
    if (Object.keys(moved).length === 0) return accept();
    return accept({ type: 'PurchaseDatesMoved', data: { purchaseId: data.purchaseId, ...moved } });
  },
});
