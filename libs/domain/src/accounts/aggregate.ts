// The account of one party in one book: what the party owes and is owed, item by item.
import { days, later, money, type Aggregate, type Deadline } from '@jointly/kernel';
import { requireExisting } from '../framework/existing';
import { getOrThrow } from '../framework/get-or-throw';
import { ReverseItem, WriteOff } from './commands/correcting';
import { ConfirmItem, RejectItem } from './commands/deciding';
import { DisputeItem } from './commands/dispute-item';
import { EnterPayment } from './commands/enter-payment';
import { EnterTransfer } from './commands/enter-transfer';
import { AddPaymentEvidence, ConfirmPaymentEvidence, RejectPaymentEvidence } from './commands/evidence';
import { FreeAdvances } from './commands/free-advances';
import { EnterExpense, EnterIncome } from './commands/own-entries';
import { PostObligation } from './commands/post-obligation';
import { PostTransfer } from './commands/post-transfer';
import { NotePrepaidBill, NoteWaiver } from './commands/waiver';
import type { AccountEvent } from './events';
import { DismissPaymentNotice, ReportPayment, WithdrawPaymentNotice } from './notices/commands';
import { currentDueDate, noAccount, type AccountState } from './state/account';
import { openItems } from './state/balances';
import { evolveAccount } from './state/evolve';
import { packOldItems } from './state/packing';

export const account: Aggregate<AccountState, AccountEvent> = {
  category: 'account',
  initial: noAccount,
  evolve: evolveAccount,
  // The system gives the first six commands. People give the others.
  commands: [
    PostObligation,
    PostTransfer,
    FreeAdvances,
    DisputeItem,
    NoteWaiver,
    NotePrepaidBill,
    EnterPayment,
    EnterTransfer,
    EnterIncome,
    EnterExpense,
    WriteOff,
    ReverseItem,
    ConfirmItem,
    RejectItem,
    AddPaymentEvidence,
    ConfirmPaymentEvidence,
    RejectPaymentEvidence,
    ReportPayment,
    WithdrawPaymentNotice,
    DismissPaymentNotice,
  ],
  deadlines,
  passDeadline,
  compact: packOldItems,
};

/** The grace period of an item lapses if the member has not paid all of it. Only its first dispute postpones that. */
function deadlines(state: AccountState): readonly Deadline[] {
  if (state.status === 'ABSENT') return [];
  return openItems(state).flatMap((item) => {
    const isInFirstDispute = item.disputed !== undefined && !item.decidedBy?.length;
    // Only debts that count for a member's reliability have `observed`.
    if (!item.observed || isInFirstDispute) return [];
    const dueAt = currentDueDate(state.items, item);
    const hasLapsed = item.lapsed === dueAt;
    return dueAt && !hasLapsed ? [{ name: item.itemId, due: later(dueAt, days(item.observed.graceDays)) }] : [];
  });
}

/** The name of a deadline is the id of the item whose grace period ended. */
function passDeadline(state: AccountState, { name: itemId }: Deadline): readonly AccountEvent[] {
  const { whose, items, currency } = requireExisting(state);
  // Only debts from joint actions have deadlines, so there is an `action`.
  const { action, open } = getOrThrow(items, itemId);
  const lapsed = { ...whose, itemId, action: action!, outstanding: money(open, currency) };
  return [{ type: 'ObligationLapsed', data: lapsed }];
}
