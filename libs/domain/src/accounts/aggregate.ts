// The account of one party in one book: what the party owes and is owed, item by item.
import { daysAfter, money, orThrow, type Aggregate, type Deadline } from '@jointly/kernel';
import { requireExisting } from '../framework/existing';
import { getOrThrow } from '../framework/get-or-throw';
import { collectCommands } from '../framework/collect';
import { allowForClosures } from '../party-states/association/closures';
import * as commands from './commands';
import type { AccountEvent } from './events';
import { listClosuresSince } from './member-record/closed-days';
import { currentDueDate, noAccount, type AccountState } from './state/account';
import { openItems } from './state/balances';
import { billsCovering } from './state/disputed-bills';
import { evolveAccount } from './state/evolve';
import { packOldItems } from './state/packing';

export const account: Aggregate<AccountState, AccountEvent> = {
  category: 'account',
  initial: noAccount,
  evolve: evolveAccount,
  commands: collectCommands(commands),
  deadlines,
  passDeadline,
  // Settled items that are over a year old are compressed in memory.
  compact: packOldItems,
};

/**
 * Lists when the grace period of each open debt ends. The debt lapses if the member has not paid all of it by then. A
 * debt has no deadline during its first dispute, unless it was overdue before. Later disputes don't postpone it.
 */
function deadlines(state: AccountState): readonly Deadline[] {
  if (state.status === 'ABSENT') return [];
  return openItems(state).flatMap((item) => {
    const dueAt = currentDueDate(state.items, item);
    // Only debts that count for a member's reliability have `observed`.
    if (!item.observed || !dueAt) return [];
    const isDisputedInTime = billsCovering(state.items, item).some(
      ({ disputedAt, decidedBy }) => disputedAt !== undefined && disputedAt <= dueAt && !decidedBy?.length,
    );
    // `lapsed` is the due date whose grace period has ended already.
    const hasLapsed = item.lapsed === dueAt;
    return !isDisputedInTime && !hasLapsed
      ? [
          {
            name: item.itemId,
            // The due date moves if the association was closed, since the member could not pay then.
            due: daysAfter(allowForClosures(dueAt, listClosuresSince(state, dueAt)), item.observed.graceDays),
          },
        ]
      : [];
  });
}

/** Records that the grace period of a debt has ended. The name of the deadline is the id of the debt's item. */
function passDeadline(state: AccountState, { name: itemId }: Deadline): readonly AccountEvent[] {
  const { whose, items, currency } = requireExisting(state);
  const item = getOrThrow(items, itemId);
  // Only debts from joint actions have deadlines.
  const action = orThrow(item.action, 'the joint action of a lapsed debt');
  const lapsedDebt = { ...whose, itemId, action, outstanding: money(item.open, currency) };
  return [{ type: 'ObligationLapsed', data: lapsedDebt }];
}
