// Lets a round go on without an order, so that members can still take goods from the shelf and return empties.
import { accept, daysBefore } from '@jointly/kernel';
import { bookOwnerCanAct, coordinatorsOnly } from '../../../authority';
import { isNotBefore } from '../../../joint-action/in-order';
import { basketsAreBinding } from '../commands/order';
import { isNotBusy, isNotOrdered, roundCommand, type RoundRule } from '../commands/round-command';
import { refusal } from '../refusals';
import type { Round } from '../state';

/** A round may be opened weeks after its pickup, to enter that late. The limit catches a mistyped year. */
const mostDaysBeforeDeadline = 90;

const findEarliestPickup = ({ closesAt }: Round) => daysBefore(closesAt, mostDaysBeforeDeadline);

const isNotCancelled: RoundRule = ({ status }) => (status === 'CANCELLED' ? refusal('ROUND_CALLED_OFF') : undefined);

/**
 * The deadline must have passed, and no basket may wait for confirmation. In a round that failed, waiting baskets have
 * lapsed. There the rule checks instead that the round's owner can still act, since a consortium may have been
 * dissolved.
 */
const hasFinalBaskets: RoundRule = (round, command, known) =>
  round.status === 'FAILED' ? bookOwnerCanAct(command, round, known) : basketsAreBinding(round, command, known);

export const SkipRoundOrder = roundCommand({
  type: 'SkipRoundOrder',
  mayBeRecordedLater: true,
  description:
    'A coordinator lets a round go on without an order, after its deadline, also if it has failed since. Baskets get nothing, and members can be billed for goods from the shelf and return empties. Their bills count at `occurredAt`, at most 90 days before the deadline. One person is enough: nobody owes more because of it.',
  allowed: coordinatorsOnly,
  allowedWhenClosed: true,
  rules: [isNotCancelled, isNotOrdered, isNotBusy, hasFinalBaskets, isNotBefore(findEarliestPickup)],
  decide: ({ data }) => accept({ type: 'RoundOrderSkipped', data }),
});
