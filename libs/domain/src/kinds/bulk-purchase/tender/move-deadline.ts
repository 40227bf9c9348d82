// Gives suppliers more time to bid.
import { inputRefusal, type Command } from '@jointly/kernel';
import { requiresRole } from '../../../authority';
import { needsSecondPerson } from '../../../authority/second-person';
import { hasNoConflict } from '../../../parts/conflict';
import { purchaseCommand } from '../commands/purchase-command';
import { refusal } from '../refusals';
import type { PurchaseRule } from '../rules/purchase';
import type { Purchase } from '../state/purchase';
import { takesBids } from './commands';
import { closesInTime, officers, recordForTender } from './rules';
import { invitationFields } from './events';

const isBeforeDeadline = ({ tender }: Purchase, { now }: Pick<Command, 'now'>) =>
  takesBids(tender, now) ? undefined : refusal('BIDS_CLOSED');

/** Suppliers rely on the time that they were given. */
const isLater: PurchaseRule<{ readonly closesAt: string }> = ({ tender }, { data }) =>
  tender && data.closesAt <= tender.closesAt
    ? inputRefusal('closesAt', 'must be after the present deadline')
    : undefined;

export const MoveBidDeadline = needsSecondPerson(
  purchaseCommand({
    type: 'MoveBidDeadline',
    description:
      'A coordinator moves the deadline for bids to a later time, before it has passed. Officers then send the suppliers their links again. It takes two people.',
    fields: { closesAt: invitationFields.closesAt },
    allowed: [requiresRole('COORDINATOR')],
    rules: [hasNoConflict, isBeforeDeadline, isLater, closesInTime],
    decide: recordForTender('BidDeadlineMoved'),
  }),
  () => true,
  (command, state, known) => {
    const refused = officers(command, state, known);
    if (refused || state.status === 'ABSENT') return refused;
    // The rules are checked for the time of the proposal. But an approval must not open the bids again either.
    const isApproval = command.type === 'ApproveMoveBidDeadline';
    return hasNoConflict(state, command, known) ?? (isApproval ? isBeforeDeadline(state, command) : undefined);
  },
);
