// Gives suppliers more or less time to bid.
import { daysAfter, inputRefusal, type Command } from '@jointly/kernel';
import { requiresRole } from '../../../authority';
import { needsSecondPerson } from '../../../authority/second-person';
import { hasNoConflict } from '../../../parts/conflict';
import { purchaseCommand } from '../commands/purchase-command';
import { refusal } from '../refusals';
import type { Purchase } from '../state/purchase';
import { takesBids } from './commands';
import { closesInTime, officers, recordForTender } from './rules';
import { invitationFields } from './events';

const isBeforeDeadline = ({ tender }: Purchase, { now }: Pick<Command, 'now'>) =>
  takesBids(tender, now) ? undefined : refusal('BIDS_CLOSED');

type Move = Command<{ readonly closesAt: string }>;

const leastDaysLeft = 3;

/** Suppliers rely on the time that they were given. A sudden end would shut out those that have not bid yet. */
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
      'A coordinator moves the deadline for bids, before it has passed. An earlier one must leave three days from its approval. Bids stay, and officers then send the suppliers their links again. It takes two people.',
    fields: { closesAt: invitationFields.closesAt },
    allowed: [requiresRole('COORDINATOR')],
    rules: [hasNoConflict, isBeforeDeadline, leavesTimeToBid, closesInTime],
    decide: recordForTender('BidDeadlineMoved'),
  }),
  () => true,
  (command, state, known) => {
    const refused = officers(command, state, known);
    if (refused || state.status === 'ABSENT') return refused;
    // The rules are checked for the time of the proposal. But an approval must neither open the bids again nor end them suddenly.
    const isApproval = command.type === 'ApproveMoveBidDeadline';
    const lateness = isApproval ? (isBeforeDeadline(state, command) ?? leavesTimeToBid(state, command)) : undefined;
    return hasNoConflict(state, command, known) ?? lateness;
  },
);
