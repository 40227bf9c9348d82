// The account of one party in one book: what the party owes and is owed, item by item.
import { days, later, money, type Aggregate, type Deadline } from '@jointly/kernel';
import { getOrThrow } from '../framework/get-or-throw';
import { requireExisting } from '../framework/existing';
import { ConfirmItem, RejectItem } from './commands/deciding';
import { ReverseItem, WriteOff } from './commands/correcting';
import { EnterPayment } from './commands/entering';
import { AddPaymentEvidence, ConfirmPaymentEvidence, RejectPaymentEvidence } from './commands/evidence';
import { DisputeItem, FreeAdvances } from './commands/matchable';
import { EnterExpense, EnterIncome } from './commands/own-entries';
import { PostObligation, PostTransfer } from './commands/posting';
import { EnterTransfer } from './commands/transfer';
import { NotePrepaidBill, NoteWaiver } from './commands/waiver';
import type { AccountEvent } from './events';
import { openItems } from './state/balances';
import { evolveAccount } from './state/evolve';
import { DismissPaymentNotice, ReportPayment, WithdrawPaymentNotice } from './notices/commands';
import { packOldItems } from './state/packing';
import { dueOf, noAccount, type AccountState } from './state/account';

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
    // Only debts that count for a member's reliability have `observed`. `lapsed` is the due date that lapsed already.
    const isPostponed = item.disputed !== undefined && !item.decidedBy?.length;
    const due = item.observed && !isPostponed && dueOf(state.items, item);
    const hasLapsed = item.lapsed === due;
    return due && !hasLapsed ? [{ name: item.itemId, due: later(due, days(item.observed.graceDays)) }] : [];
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
