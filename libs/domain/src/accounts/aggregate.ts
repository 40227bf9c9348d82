// The account of one party in one book: what the party owes and is owed, item by item.
import { daysAfter, money, orThrow, type Aggregate, type Deadline } from '@jointly/kernel';
import { requireExisting } from '../framework/existing';
import { getOrThrow } from '../framework/get-or-throw';
import { collectCommands } from '../framework/collect';
import * as commands from './commands';
import type { AccountEvent } from './events';
import { currentDueDate, noAccount, type AccountState } from './state/account';
import { openItems } from './state/balances';
import { findDisputedBill } from './state/continued-bills';
import { evolveAccount } from './state/evolve';
import { packOldItems } from './state/packing';

export const account: Aggregate<AccountState, AccountEvent> = {
  category: 'account',
  initial: noAccount,
  evolve: evolveAccount,
  commands: collectCommands(commands),
  deadlines,
  passDeadline,
  compact: packOldItems,
};

/** The grace period of an item lapses if the member has not paid all of it. Only its first dispute postpones that. */
function deadlines(state: AccountState): readonly Deadline[] {
  if (state.status === 'ABSENT') return [];
  return openItems(state).flatMap((item) => {
    const { disputed, decidedBy } = findDisputedBill(state.items, item) ?? item;
    const isInFirstDispute = disputed !== undefined && !decidedBy?.length;
    // Only debts that count for a member's reliability have `observed`.
    if (!item.observed || isInFirstDispute) return [];
    const dueAt = currentDueDate(state.items, item);
    const hasLapsed = item.lapsed === dueAt;
    return dueAt && !hasLapsed ? [{ name: item.itemId, due: daysAfter(dueAt, item.observed.graceDays) }] : [];
  });
}

/** The name of a deadline is the id of the item whose grace period ended. */
function passDeadline(state: AccountState, { name: itemId }: Deadline): readonly AccountEvent[] {
  const { whose, items, currency } = requireExisting(state);
  const item = getOrThrow(items, itemId);
  // Only debts from joint actions have deadlines.
  const action = orThrow(item.action, 'the joint action of a lapsed debt');
  const lapsed = { ...whose, itemId, action, outstanding: money(item.open, currency) };
  return [{ type: 'ObligationLapsed', data: lapsed }];
}
