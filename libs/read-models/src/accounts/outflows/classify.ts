// An auditor reviews all outflows: money that left a book, and claims or values that it gave up. This file decides
// whether a posting is an outflow, and in which group of the review it is listed. The accounts of the double entry
// decide whether it is an outflow, so that a new kind of posting is found too. The posting's kind chooses the group.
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

/** Returns what the posting debits to the accounts that match the pattern, less what it credits to them. */
const sumNetDebit = ({ lines }: Posting, accounts: RegExp): number =>
  sumMinor(lines.filter(({ account }) => accounts.test(account)));

/** Returns how much of the posting's item is matched with items of these kinds, as a payment is with its bills. */
function sumMatchedWith({ itemId, matches }: Posting, kinds: readonly AccountItemKind[], { find }: Items): number {
  return sumBy(matches, ({ debit, credit, minor }) => {
    if (debit !== itemId && credit !== itemId) return 0;
    return kinds.includes(find(debit === itemId ? credit : debit).kind) ? minor : 0;
  });
}

/** `ADVANCED` is a cost that names no supplier. */
const supplierBills: readonly AccountItemKind[] = ['INVOICE', 'ADVANCED'];

/** Returns the group and the amounts of an outflow, or undefined if the posting is not an outflow. */
export function classifyPosting(posting: Posting, items: Items): Leaving | undefined {
  const moneyLines = posting.lines.filter(({ account }) => isMoneyAccount(account));
  const moneyIn = sumMinor(moneyLines);
  if (moneyIn < 0) return classifyMoneyOut(posting, -moneyIn, items);
  if (moneyIn === 0 && moneyLines.length > 0) return listWithoutAmounts('MOVED');
  if (posting.kind === 'TRANSFER') return moneyIn > 0 ? undefined : classifyTransfer(posting);
  const creditedWithoutPayment = -sumNetDebit(posting, /^party:/) - moneyIn;
  const givenUp = Math.max(creditedWithoutPayment, sumNetDebit(posting, /^loss$/));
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
  const givenUp = sumNetDebit(posting, /^(loss$|cost:|expense:)/) + Math.max(0, sumNetDebit(posting, /^reserve/));
  const isOfAsset = lines.some(({ account }) => account.startsWith('asset:'));
  if (givenUp !== 0) return { group: isOfAsset ? 'WRITE_DOWN' : 'BORNE', moneyOut: 0, givenUp };
  // The book takes its fee, keeps a part of a surplus, or accounts for tax.
  const isRoutine = sumNetDebit(posting, /^(action:|surplus:|tax$)/) > 0;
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
  if (posting.matches.some(({ debit }) => loanSettlementId(debit) === posting.itemId)) return undefined;
  if (!supplierBills.includes(kind)) return { group: groupsOfCredits[kind] ?? 'OTHER', moneyOut: 0, givenUp };
  // An unpaid bill from a supplier is an outflow only as far as it is set off against a claim on that supplier.
  const setOffAmount = sumMatchedWith(posting, ['CHARGE', 'OPENING'], items);
  return setOffAmount > 0 ? { group: 'SET_OFF', moneyOut: 0, givenUp: setOffAmount } : undefined;
}
