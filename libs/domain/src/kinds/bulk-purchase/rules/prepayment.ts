// The terms can ask members to pay a share of their estimated cost before the goods are ordered. Bills later use up
// this prepayment, and any rest is returned. A member with a good record of payments may get a "waiver" for a part of
// its cost. Example: a cost of 1,000, a waiver of 400 and a share of 0.5 give a prepayment of 300.
import { daysAfter, Decimal, latest, money, partId, type EnterpriseId, type Instant } from '@jointly/kernel';
import type { Waiver } from '../../../accounts/rules/waiver';
import { prepaymentPrefix } from '../../../accounts/state/item-ids';
import type { BulkPurchaseEvent } from '../events';
import type { Commitment, Purchase } from '../state/purchase';
import { unallocatedInvoices } from './allocation';
import { isInvoicedInFull } from './contract';
import { calculatePurchaseOutlook } from './outlook';
import { maxMembersPerAppend } from '../../../parts/appends';

/**
 * The days that a member has to react while the others wait. It gets them to prepay a late order, and to answer if
 * leaving out unpaid members raised the price above its maximum.
 */
export const daysToAnswer = 2;

/** The latest day to prepay that leaves the others their time to answer before the last day to order. */
export const findPrepaymentCutOff = ({ commitmentsCloseAt, confirmationDays }: Purchase['terms']): Instant =>
  daysAfter(commitmentsCloseAt, confirmationDays - daysToAnswer);

/** A member whose order is confirmed or moved after commitments have closed still gets time to pay. */
export const findLateDueDate = ({ terms: { prepayment }, thresholdMet }: Purchase, now: Instant) =>
  prepayment && thresholdMet !== undefined ? latest(prepayment.dueAt, daysAfter(now, daysToAnswer)) : undefined;

/**
 * How long the rest of a prepayment is kept after the purchase was closed, if the supplier has invoiced less than was
 * agreed: another invoice may follow.
 */
const daysForInvoices = 14;

interface Estimated extends Pick<Commitment, 'estimatedCost'> {
  readonly waiver?: Pick<Waiver, 'amount'>;
}

/** What a member with this commitment has to pay before the order, in minor units. */
export function calculatePurchasePrepayment(
  { terms: { prepayment } }: Purchase,
  { estimatedCost, waiver }: Estimated,
): number {
  if (!prepayment) return 0;
  const costNotWaived = estimatedCost.minor - (waiver?.amount.minor ?? 0);
  return new Decimal(prepayment.share).times(costNotWaived).ceil().toNumber();
}

/** Builds the event that asks the member for its prepayment, or for the difference to what it was asked before. */
export const prepaymentRequestEvents = (
  purchase: Purchase,
  id: string,
  member: EnterpriseId,
  commitment: Estimated,
  dueAt?: Instant,
) =>
  prepaymentChangedEvents(
    purchase,
    id,
    [{ enterpriseId: member, minor: calculatePurchasePrepayment(purchase, commitment) }],
    dueAt,
  );

/** Builds the events that lower these members' prepayments to zero. What they have paid is then owed to them. */
export const prepaymentReturnEvents = (purchase: Purchase, id: string, members: readonly EnterpriseId[]) =>
  prepaymentChangedEvents(
    purchase,
    id,
    members.map((enterpriseId) => ({ enterpriseId, minor: 0 })),
  );

/**
 * Builds an event for each member whose prepayment changes. Each change becomes a separate item on the member's
 * account. The item's id is derived from `id`, which is usually the id of the command.
 */
function prepaymentChangedEvents(
  { purchaseId, currency, prepayments, terms }: Purchase,
  id: string,
  newAmounts: readonly { readonly enterpriseId: EnterpriseId; readonly minor: number }[],
  dueAt = terms.prepayment?.dueAt,
): BulkPurchaseEvent[] {
  return newAmounts.flatMap(({ enterpriseId, minor }) => {
    const difference = minor - prepayments.get(enterpriseId, 0);
    if (difference === 0) return [];
    const itemId = partId(prepaymentPrefix, id, enterpriseId);
    const dueDateField = difference > 0 && dueAt !== undefined && { dueAt };
    return [
      {
        type: 'PrepaymentChanged',
        data: { purchaseId, enterpriseId, itemId, amount: money(difference, currency), ...dueDateField },
      },
    ];
  });
}

/**
 * Committed members that have not paid in full what was asked before the order. Until the order, `charges` contains
 * nothing else.
 */
export function unpaidMembers({ charges, commitments }: Purchase): EnterpriseId[] {
  const openCharges = [...charges.values()].filter((charge) => !charge.settled);
  const owingMembers = new Set(openCharges.map((charge) => charge.enterpriseId));
  return [...commitments.keys()].filter((member) => owingMembers.has(member));
}

/**
 * Whether the member is asked to agree to a higher price. This happens before the order, if members that had not
 * prepaid were left out (`leftOutAt`) and the price rose above this member's maximum.
 */
export function isAskedAgain(purchase: Purchase, member: EnterpriseId): boolean {
  const wereMembersLeftOut = purchase.leftOutAt !== undefined;
  if (!wereMembersLeftOut || purchase.confirmation) return false;
  const membersAboveMaximum = calculatePurchaseOutlook(purchase).released;
  return membersAboveMaximum.has(member);
}

/** Until when members can answer if the price now exceeds their maximum. Undefined if it exceeds nobody's. */
export const answersUntil = (purchase: Purchase): Instant | undefined =>
  purchase.leftOutAt !== undefined && calculatePurchaseOutlook(purchase).released.size > 0
    ? daysAfter(purchase.leftOutAt, daysToAnswer)
    : undefined;

/** When each member gets back the rest of its prepayment after the purchase was closed. */
export function restDueDates({ closedAt, prepayments }: Purchase): readonly (readonly [EnterpriseId, Instant])[] {
  if (closedAt === undefined) return [];
  const unusedPrepayments = [...prepayments].filter(([, minor]) => minor > 0);
  return unusedPrepayments.map(([member]) => [member, daysAfter(closedAt, daysForInvoices)] as const);
}

/** Builds the events that return unused prepayments, if the member buys nothing or no further bill will come. */
export function restReturnEvents(purchase: Purchase, id: string): BulkPurchaseEvent[] {
  const restByMember = purchase.prepayments.filter((minor) => minor > 0);
  if (restByMember.isEmpty()) return [];
  const isOver = purchase.status === 'FAILED' || purchase.status === 'CANCELLED' || isBilled(purchase);
  const membersToRepay = [...restByMember.keys()].filter((member) => isOver || buysNothing(purchase, member));
  const events = prepaymentReturnEvents(purchase, id, membersToRepay.slice(0, maxMembersPerAppend()));
  const lastEvent = events.at(-1);
  const fitsInOneAppend = membersToRepay.length <= maxMembersPerAppend();
  if (fitsInOneAppend || lastEvent?.type !== 'PrepaymentChanged') return events;
  // An append has a limited size. `goesOn` makes the system repeat this for the other members.
  return [...events.slice(0, -1), { ...lastEvent, data: { ...lastEvent.data, goesOn: true } }];
}

/** Whether all costs are shared, and the supplier has invoiced everything that was agreed. */
const isBilled = (purchase: Purchase): boolean =>
  purchase.accepted !== undefined && unallocatedInvoices(purchase).length === 0 && isInvoicedInFull(purchase);

function buysNothing({ confirmation, commitments, accepted }: Purchase, member: EnterpriseId): boolean {
  // `confirmation` is the placed order, and `accepted` has the quantity that each member receives.
  if (!confirmation) return !commitments.has(member);
  const isInOrder = confirmation.shares.has(member);
  const receivesNothing = accepted?.get(member)?.value === '0';
  return !isInOrder || receivesNothing;
}
