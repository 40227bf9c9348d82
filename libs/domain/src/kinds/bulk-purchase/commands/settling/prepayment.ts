// Members that have not paid before the order can be left out of it.
import { accept, daysBefore, earliest, lastLocalDay, latest, orThrow, type Instant } from '@jointly/kernel';
import { endOfDueDay } from '../../../../accounts/due-day';
import { requireExisting } from '../../../../framework/existing';
import { getOrThrow } from '../../../../framework/get-or-throw';
import type { BulkPurchaseEvent } from '../../events';
import { refusal } from '../../refusals';
import { findPrepaymentCutOff, prepaymentReturnEvents, unpaidMembers } from '../../rules/prepayment';
import type { PurchaseRule } from '../../rules/purchase';
import type { Purchase } from '../../state/purchase';
import { maxMembersPerAppend } from '../../../../parts/appends';
import { extendUnlessOver } from '../../../../party-states/association/closures';
import { isUndecided } from '../confirmation';
import { purchaseCommand } from '../purchase-command';
import { coordinatorsOnly, type AssociationLookups } from '../../../../authority';

/** The days that a coordinator gets for leaving out a late order, before the others' time to answer must begin. */
const daysToLeaveOut = 2;

/**
 * Finds from when an unpaid member can be left out. That is the date in the terms, unless a late order has its own. The
 * others wait for a late order only as long as the purchase can still be ordered in time.
 */
function findDeadline({ terms }: Purchase, { association }: AssociationLookups, ownDueAt?: Instant): Instant {
  const { closures, timeZone } = requireExisting(association.state);
  const { dueAt } = orThrow(terms.prepayment, 'the terms of a prepayment');
  const waitsUntil = earliest(ownDueAt ?? dueAt, daysBefore(findPrepaymentCutOff(terms), daysToLeaveOut));
  const end = extendUnlessOver(latest(dueAt, waitsUntil), closures);
  // A late order or a reopening has any time of day, and the member's account gives it all of the last day.
  return end === dueAt ? end : endOfDueDay(end, timeZone);
}

/** Lists the unpaid prepayments of committed members, with the end of the time to pay each. */
function listUnpaid(purchase: Purchase, known: AssociationLookups) {
  return [...purchase.charges.values()]
    .filter(({ settled, enterpriseId }) => !settled && purchase.commitments.has(enterpriseId))
    .map(({ enterpriseId, dueAt }) => ({ enterpriseId, endsAt: findDeadline(purchase, known, dueAt) }));
}

const hadTimeToPay: PurchaseRule<unknown, AssociationLookups> = (purchase, { now }, known) => {
  if (!purchase.terms.prepayment) return undefined;
  const ends = listUnpaid(purchase, known).map(({ endsAt }) => endsAt);
  const firstEnd = ends.sort()[0] ?? findDeadline(purchase, known);
  const { timeZone } = requireExisting(known.association.state);
  return now < firstEnd ? refusal('STILL_TIME_TO_PREPAY', { day: lastLocalDay(firstEnd, timeZone) }) : undefined;
};

const somebodyHasNotPaid: PurchaseRule = (purchase) =>
  unpaidMembers(purchase).length > 0 ? undefined : refusal('EVERYBODY_PREPAID');

/**
 * A coordinator sends this command, and no deadline triggers it. A payment that was made on the last day may appear on
 * the bank statement only days later.
 */
export const LeaveOutUnpaid = purchaseCommand({
  type: 'LeaveOutUnpaid',
  description:
    'A coordinator leaves out the members that have not paid what was asked before the order. If this raises the price above another member’s maximum, that member can agree to the new price or withdraw. One person is enough: it follows from the books and the agreed terms.',
  allowed: coordinatorsOnly,
  rules: [isUndecided, hadTimeToPay, somebodyHasNotPaid],
  decide: ({ id, now }, purchase, known) => {
    const { purchaseId, commitments } = purchase;
    const overdue = listUnpaid(purchase, known).filter(({ endsAt }) => endsAt <= now);
    const lateMembers = new Set(overdue.map(({ enterpriseId }) => enterpriseId));
    // Each member has two events, and an append has a limited size. For further members, the coordinator repeats this.
    const leftOutMembers = unpaidMembers(purchase)
      .filter((member) => lateMembers.has(member))
      .slice(0, Math.floor(maxMembersPerAppend() / 2));
    const releaseEvents = leftOutMembers.map((enterpriseId): BulkPurchaseEvent => {
      const { maximumLandedUnitPrice } = getOrThrow(commitments, enterpriseId);
      const data = { purchaseId, enterpriseId, maximumLandedUnitPrice, reason: 'NOT_PREPAID' as const };
      return { type: 'CommitmentReleased', data };
    });
    return accept(...releaseEvents, ...prepaymentReturnEvents(purchase, id, leftOutMembers));
  },
});
