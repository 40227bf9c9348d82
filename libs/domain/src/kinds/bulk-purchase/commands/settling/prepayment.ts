// Members that have not paid before the order can be left out of it.
import { accept, lastLocalDay } from '@jointly/kernel';
import { endOfDueDay } from '../../../../accounts/due-day';
import { requireExisting } from '../../../../framework/existing';
import { getOrThrow } from '../../../../framework/get-or-throw';
import type { BulkPurchaseEvent } from '../../events';
import { refusal } from '../../refusals';
import { prepaymentReturnEvents, unpaidMembers } from '../../rules/prepayment';
import type { PurchaseRule } from '../../rules/purchase';
import { maxMembersPerAppend } from '../../../../parts/appends';
import { extendUnlessOver } from '../../../../party-states/association/closures';
import { isUndecided } from '../confirmation';
import { purchaseCommand } from '../purchase-command';
import { coordinatorsOnly, type AssociationLookups } from '../../../../authority';

const hadTimeToPay: PurchaseRule<unknown, AssociationLookups> = (
  { terms: { prepayment } },
  { now },
  { association },
) => {
  if (!prepayment) return undefined;
  const { closures, timeZone } = requireExisting(association.state);
  const extended = extendUnlessOver(prepayment.dueAt, closures);
  // A reopening has any time of day, and the member's account gives it all of the last day.
  const dueAt = extended === prepayment.dueAt ? extended : endOfDueDay(extended, timeZone);
  return now < dueAt ? refusal('STILL_TIME_TO_PREPAY', { day: lastLocalDay(dueAt, timeZone) }) : undefined;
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
  decide: ({ id }, purchase) => {
    const { purchaseId, commitments } = purchase;
    // Each member has two events, and an append has a limited size. For further members, the coordinator repeats this.
    const leftOutMembers = unpaidMembers(purchase).slice(0, Math.floor(maxMembersPerAppend() / 2));
    const releaseEvents = leftOutMembers.map((enterpriseId): BulkPurchaseEvent => {
      const { maximumLandedUnitPrice } = getOrThrow(commitments, enterpriseId);
      const data = { purchaseId, enterpriseId, maximumLandedUnitPrice, reason: 'NOT_PREPAID' as const };
      return { type: 'CommitmentReleased', data };
    });
    return accept(...releaseEvents, ...prepaymentReturnEvents(purchase, id, leftOutMembers));
  },
});
