// Gives suppliers more or less time to bid, and records that they were told.
import { intersection } from 'es-toolkit';
import { accept, daysAfter, described, inputRefusal, type Command, type Instant } from '@jointly/kernel';
import { requiresRole } from '../../../authority';
import { needsSecondPerson } from '../../../authority/second-person';
import { systemOnly } from '../../../framework/system-only';
import { hasNoConflict } from '../../../joint-action/conflict';
import { purchaseCommand } from '../commands/purchase-command';
import { refusal } from '../refusals';
import type { Purchase } from '../state/purchase';
import { takesBids } from './commands';
import { closesInTime, officers, officersOrSystem, recordForTender, tenderNotFound } from './rules';
import { invitationFields } from './events';
import type { Tender } from './tender';
import { withAnyInput } from '../../../framework/replacing';

const isBeforeDeadline = ({ tender }: Purchase, { now }: Pick<Command, 'now'>) =>
  takesBids(tender, now) ? undefined : refusal('BIDS_CLOSED');

type Move = Command<{ readonly closesAt: string }>;

const leastDaysLeft = 3;

/**
 * A later deadline is always allowed. An earlier deadline must be at least `leastDaysLeft` days away, since a sudden
 * end would shut out the suppliers that have not bid yet.
 */
function leavesTimeToBid({ tender }: Purchase, { data: { closesAt }, now }: Move) {
  if (!tender || closesAt > tender.closesAt) return undefined;
  if (closesAt === tender.closesAt) return inputRefusal('closesAt', 'must differ from the present one');
  return closesAt < daysAfter(now, leastDaysLeft)
    ? refusal('TOO_LITTLE_TIME_TO_BID', { days: leastDaysLeft, field: 'closesAt' })
    : undefined;
}

export const MoveBidDeadline = needsSecondPerson(
  purchaseCommand({
    type: 'MoveBidDeadline',
    description:
      'A coordinator moves the deadline for bids, before it has passed. An earlier one must leave three days from its approval. Bids and links stay, and the suppliers are told. It takes two people.',
    fields: { closesAt: invitationFields.closesAt },
    allowed: [requiresRole('COORDINATOR')],
    rules: [hasNoConflict, isBeforeDeadline, leavesTimeToBid, closesInTime],
    replacesWaiting: withAnyInput,
    decide: recordForTender('BidDeadlineMoved'),
  }),
  // Every move needs a second person. The next function says who may approve or reject it.
  () => true,
  (command, state, known) => {
    const roleRefusal = officers(command, state, known);
    if (roleRefusal || state.status === 'ABSENT') return roleRefusal;
    // The command's rules are checked for the time of the proposal. A late approval must neither reopen the bidding nor
    // end it suddenly, so the two rules about time are checked again for the time of the approval.
    const isApproval = command.type === 'ApproveMoveBidDeadline';
    const timingRefusal = isApproval
      ? (isBeforeDeadline(state, command) ?? leavesTimeToBid(state, command))
      : undefined;
    return hasNoConflict(state, command, known) ?? timingRefusal;
  },
);

/** The invited suppliers that still have to be told of the moved deadline. */
export const listUntoldSuppliers = (tender: Tender | undefined, now: Instant): readonly string[] =>
  takesBids(tender, now) ? (tender?.move?.untold ?? []) : [];

export const RecordBidDeadlineTold = purchaseCommand({
  type: 'RecordBidDeadlineTold',
  description:
    'An officer told invited suppliers that no message reached of the moved deadline for bids. One person is enough: all invited suppliers are treated alike.',
  fields: {
    supplierIds: described(invitationFields.supplierIds, 'Those that the officer has reached. The others stay listed.'),
    closesAt: described(
      invitationFields.closesAt,
      'The time that the officer named. It must still be the present one.',
    ),
  },
  allowed: [officersOrSystem],
  rules: [
    ({ tender }, { now }) => (listUntoldSuppliers(tender, now).length > 0 ? undefined : tenderNotFound),
    ({ tender }, { data }) => (data.closesAt === tender?.closesAt ? undefined : refusal('BID_DEADLINE_MOVED_AGAIN')),
  ],
  decide: ({ data, now }, purchase) => {
    const supplierIds = intersection(listUntoldSuppliers(purchase.tender, now), data.supplierIds);
    if (supplierIds.length === 0) return accept();
    return recordForTender('NewBidDeadlineTold')({ data: { ...data, supplierIds } }, purchase);
  },
});

export const NoteBidDeadlineMessageLost = purchaseCommand({
  type: 'NoteBidDeadlineMessageLost',
  description: 'The system records that its message about a moved deadline for bids has not arrived.',
  fields: { supplierIds: invitationFields.supplierIds, closesAt: invitationFields.closesAt },
  allowed: [systemOnly],
  decide: ({ data, now }, purchase) => {
    const isCurrentDeadline = takesBids(purchase.tender, now) && data.closesAt === purchase.tender?.closesAt;
    return isCurrentDeadline ? recordForTender('BidDeadlineMessageLost')({ data }, purchase) : accept();
  },
});
