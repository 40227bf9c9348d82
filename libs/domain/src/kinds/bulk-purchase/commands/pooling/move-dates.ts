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

/** Members pay after commitments close, so the last day to pay follows a deadline that passes it. */
function followingDueDate({ terms }: Purchase, closesAt: Instant | undefined): Instant | undefined {
  const { prepayment, commitmentsCloseAt } = terms;
  if (!prepayment || closesAt === undefined || closesAt <= prepayment.dueAt) return undefined;
  return later(closesAt, millisecondsBetween(commitmentsCloseAt, prepayment.dueAt));
}

/** The dates that differ from the present ones. */
function findMoved(purchase: Purchase, dates: Dates) {
  const ifOther = (date: Instant | undefined, present: Instant | undefined) => (date === present ? undefined : date);
  const commitmentsCloseAt = ifOther(dates.commitmentsCloseAt, purchase.terms.commitmentsCloseAt);
  // Demand that was closed early opens again, also until the same day.
  const opensAgain = purchase.demandClosed && !isDemandFixed(purchase);
  return ifSet({
    demandClosesAt: opensAgain ? dates.demandClosesAt : ifOther(dates.demandClosesAt, purchase.terms.demandClosesAt),
    commitmentsCloseAt,
    prepaymentDueAt: followingDueDate(purchase, commitmentsCloseAt),
    deliveryAt: ifOther(dates.deliveryAt, purchase.deliveryAt),
  });
}

const isNotDelivered: PurchaseRule = ({ accepted }) => (accepted ? refusal('DELIVERY_COMPLETE') : undefined);

const datesCanMove: PurchaseRule<Dates> = (purchase, { data }) => {
  const { demandClosesAt, commitmentsCloseAt, deliveryAt } = findMoved(purchase, data);
  if (purchase.confirmation) return (demandClosesAt ?? commitmentsCloseAt) && refusal('ALREADY_CONFIRMED');
  if (deliveryAt) return refusal('NOT_ORDERED', { field: 'deliveryAt' });
  return demandClosesAt && isDemandFixed(purchase) ? refusal('DEMAND_IS_FIXED') : undefined;
};

const datesAreAhead: PurchaseRule<Dates> = (purchase, { data, now }) => {
  const [field] = Object.entries(findMoved(purchase, data)).find(([, date]) => date <= now) ?? [];
  return field === undefined ? undefined : refusal('DEADLINE_PASSED', { field });
};

/** Committed members get a day to withdraw. It can be less if the deadline was sooner, since they expected that. */
const leavesTimeToWithdraw: PurchaseRule<Dates> = (purchase, { data, now }) => {
  const { commitmentsCloseAt: moved } = findMoved(purchase, data);
  const { commitmentsCloseAt: present } = purchase.terms;
  const limit = present > now ? earliest(daysAfter(now, 1), present) : daysAfter(now, 1);
  return moved && moved < limit && !purchase.commitments.isEmpty()
    ? refusal('NO_TIME_TO_WITHDRAW', { earliest: limit, field: 'commitmentsCloseAt' })
    : undefined;
};

/** Members state their demand, suppliers bid, members commit, and then they pay. */
const deadlinesStayInOrder: PurchaseRule<Dates> = (purchase, { data }) => {
  const { tender } = purchase;
  const moved = findMoved(purchase, data);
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
    const moved = findMoved(purchase, data);
    if (Object.keys(moved).length === 0) return accept();
    return accept({ type: 'PurchaseDatesMoved', data: { purchaseId: data.purchaseId, ...moved } });
  },
});
