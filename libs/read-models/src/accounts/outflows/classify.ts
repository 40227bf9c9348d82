// A book is the accounts of the association or of a consortium. An auditor reviews all outflows: money that left a
// book, and claims or values that it gave up. This file decides whether a posting is an outflow, and in which group of
// the review it is listed. The accounts of the double entry decide whether it is an outflow, so that a new kind of
// posting is found too. The posting's kind chooses the group.
// All amounts are in minor units. In the lines of a posting, a debit is above zero and a credit below.
import { sumBy } from 'es-toolkit';
import { categoryOfAccount, isMoneyAccount, loanSettlementId, openingKind, type Posting } from '@jointly/domain';
import { sumMinor } from '@jointly/kernel';
import type { AccountItemKind, ItemDocument } from '../documents';
import type { Leaving, ReviewGroup } from './documents';

/** The posting's item, and a function that finds other items by their ids. */
interface Items {
  readonly item: ItemDocument;
  readonly find: (id: string) => ItemDocument;
}

const partyAccounts = /^party:/;
const lossAccount = /^loss$/;
const lossAndCostAccounts = /^(loss$|cost:|expense:)/;
const reserveAccounts = /^reserve/;
/** These accounts are debited when the book takes its fee, keeps a part of a surplus, or accounts for tax. */
const routineAccounts = /^(action:|surplus:|tax$)/;

/** Returns what the posting debits to the accounts that match the pattern, less what it credits to them. */
const sumNetDebit = ({ lines }: Posting, accounts: RegExp): number =>
  sumMinor(lines.filter(({ account }) => accounts.test(account)));

/** Returns how much of the posting's item is matched with items of these kinds, as a payment is with its bills. */
function sumMatchedWith({ itemId, matches }: Posting, kinds: readonly AccountItemKind[], { find }: Items): number {
  return sumBy(matches, ({ debit, credit, minor }) => {
    if (debit !== itemId && credit !== itemId) return 0;
    const matchedItem = find(debit === itemId ? credit : debit);
    return kinds.includes(matchedItem.kind) ? minor : 0;
  });
}

/** `ADVANCED` is a cost that names no supplier. */
const supplierBills: readonly AccountItemKind[] = ['INVOICE', 'ADVANCED'];

/** Returns the group and the amounts of an outflow, or undefined if the posting is not an outflow. */
export function classifyPosting(posting: Posting, items: Items): Leaving | undefined {
  const moneyLines = posting.lines.filter(({ account }) => isMoneyAccount(account));
  const moneyIn = sumMinor(moneyLines);
  if (moneyIn < 0) return classifyMoneyOut(posting, -moneyIn, items);
  const isBetweenMoneyAccounts = moneyIn === 0 && moneyLines.length > 0;
  if (isBetweenMoneyAccounts) return listWithoutAmounts('MOVED');
  if (posting.kind === 'TRANSFER') return moneyIn > 0 ? undefined : classifyTransfer(posting);
  const creditedToParties = -sumNetDebit(posting, partyAccounts);
  const creditedWithoutPayment = creditedToParties - moneyIn;
  const givenUp = Math.max(creditedWithoutPayment, sumNetDebit(posting, lossAccount));
  return givenUp > 0 ? classifyCredit(posting, givenUp, items) : undefined;
}

/** Makes the result for a posting that appears in the review, but adds to none of the review's totals. */
const listWithoutAmounts = (group: ReviewGroup): Leaving => ({ group, moneyOut: 0, givenUp: 0 });

/**
 * Classifies a posting that lowers the book's money. Reversals and opening balances get no amounts, because the cash
 * book does not count them as money that went out.
 */
function classifyMoneyOut(posting: Posting, moneyOut: number, items: Items): Leaving {
  const { undoes, action } = posting;
  if (action?.kind === openingKind) return listWithoutAmounts('OPENING');
  if (undoes) {
    const undoesReversal = items.find(undoes).undoesId !== null;
    return listWithoutAmounts(undoesReversal ? 'REVERSAL' : 'RECEIPT_REVERSED');
  }
  const group = posting.kind === 'PAYMENT' ? groupOfPayment(posting, moneyOut, items) : groupOfSpending(posting);
  return { group, moneyOut, givenUp: 0 };
}

function groupOfPayment(posting: Posting, moneyOut: number, items: Items): ReviewGroup {
  // `bound` is set on an advance, which is reserved for one joint action.
  if (posting.bound) return 'ADVANCE';
  const amountForBills = sumMatchedWith(posting, [...supplierBills, 'EXCHANGE_DIFFERENCE'], items);
  return amountForBills >= moneyOut ? 'BILL_PAYMENT' : 'PAY_OUT';
}

/** Chooses the group for money that went out without being a payment to a party. `to` is the receiving account. */
function groupOfSpending({ to = '' }: Posting): ReviewGroup {
  const category = categoryOfAccount(to);
  if (category === 'SHORTFALL' || to === 'loss' || to === 'reserve') return 'SHORTFALL';
  if (category) return 'EXPENSE';
  return ['equity', 'loan', 'tax'].includes(to) ? 'TRANSFER_OUT' : 'OTHER';
}

/** Classifies a transfer that moves no money. One that belongs to no joint action or batch is always listed. */
function classifyTransfer(posting: Posting): Leaving | undefined {
  const { action, undoes, lines } = posting;
  if (!action) return listWithoutAmounts('MOVED');
  if (action.kind === openingKind) return undoes ? listWithoutAmounts('OPENING') : undefined;
  // A record's turnover has an income that equals its cost.
  if (action.kind === 'recordedAction' && posting.to === 'cost') return undefined;
  // The tax in a machine's bills and costs never was the book's own.
  if (action.kind === 'sharedAsset' && posting.against === 'tax') return undefined;
  const takenFromReserve = Math.max(0, sumNetDebit(posting, reserveAccounts));
  const givenUp = sumNetDebit(posting, lossAndCostAccounts) + takenFromReserve;
  const isOfAsset = lines.some(({ account }) => account.startsWith('asset:'));
  if (givenUp !== 0) return { group: isOfAsset ? 'WRITE_DOWN' : 'BORNE', moneyOut: 0, givenUp };
  // Wear that grants or the opening value bear is no cost of the book.
  if (posting.against === 'asset') return listWithoutAmounts('WRITE_DOWN');
  const isRoutine = posting.to === 'empties' || sumNetDebit(posting, routineAccounts) > 0;
  return isRoutine || lines.length === 0 ? undefined : listWithoutAmounts('OTHER');
}

const groupsOfCredits: Partial<Record<AccountItemKind, ReviewGroup>> = {
  WRITE_OFF: 'WRITE_OFF',
  SMALL_DIFFERENCE: 'SMALL_DIFFERENCE',
  EXCHANGE_DIFFERENCE: 'EXCHANGE_LOSS',
  CORRECTION: 'BILL_REDUCED',
  CREDIT: 'CREDIT',
  PAYMENT_IN: 'SET_OFF',
  DEPOSIT: 'SET_OFF',
  REVERSAL: 'REVERSAL',
};

/** Classifies a posting after which a party owes less, or is owed more, although the party paid nothing. */
function classifyCredit(posting: Posting, givenUp: number, items: Items): Leaving | undefined {
  const { kind } = items.item;
  if (kind === 'OPENING') return listWithoutAmounts('OPENING');
  // Settling a loan gives up nothing, because the member owes instalments in place of the loan.
  const settlesLoan = posting.matches.some(({ debit }) => loanSettlementId(debit) === posting.itemId);
  if (settlesLoan) return undefined;
  // A bill that returns is covered by its write-off again. The write-off's own line has that amount.
  const restoresBill = posting.kind === 'OBLIGATION' && posting.party.kind === 'MEMBER' && posting.amount.minor > 0;
  if (restoresBill) return listWithoutAmounts(groupsOfCredits[kind] ?? 'OTHER');
  if (!supplierBills.includes(kind)) return { group: groupsOfCredits[kind] ?? 'OTHER', moneyOut: 0, givenUp };
  // An unpaid bill from a supplier is an outflow only as far as it is set off against a claim on that supplier.
  const setOffAmount = sumMatchedWith(posting, ['CHARGE', 'OPENING'], items);
  return setOffAmount > 0 ? { group: 'SET_OFF', moneyOut: 0, givenUp: setOffAmount } : undefined;
}
