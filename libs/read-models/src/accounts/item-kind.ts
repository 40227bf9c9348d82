// Names the kind of an item as a treasurer would. Events know only obligations, payments, write-offs and transfers.
// An item with a positive amount is a debit: the party owes more, or was paid. An event can name two accounts of the
// book: `against` takes the other side of the entry, and `to` is where a transfer goes.
import {
  categoryOfAccount,
  classOfAccount,
  incomeAccount,
  isJointAction,
  openingKind,
  paymentOfDifference,
} from '@jointly/domain';
import { ifSet } from '@jointly/kernel';
import type { AccountItemKind, ItemDocument } from './documents';
import type { EventOfType } from './tables';

type ItemData = EventOfType<'ItemEntered' | 'ItemPosted'>['data'];

export function classifyItem(item: ItemData): AccountItemKind {
  const { kind, undoes } = item;
  const takesItemBack = undoes !== undefined;
  if (takesItemBack) return kind === 'OBLIGATION' ? 'CORRECTION' : 'REVERSAL';
  // An item that evens out a difference has the id of its payment with a suffix, which `paymentOfDifference` detects.
  const evensOutDifference = Boolean(paymentOfDifference(item.itemId));
  if (evensOutDifference) return kind === 'PAYMENT' ? 'EXCHANGE_DIFFERENCE' : 'SMALL_DIFFERENCE';
  if (kind === 'WRITE_OFF') return kind;
  const ownKind = classifyOwnBusiness(item);
  if (ownKind) return ownKind;
  if (kind === 'TRANSFER') return kind;
  return kind === 'PAYMENT' ? classifyPayment(item) : classifyObligation(item);
}

/** A payment that is `bound` was made in advance, and is reserved for one joint action. */
function classifyPayment({ amount, bound: isPaidInAdvance }: ItemData): AccountItemKind {
  const isPaidOut = amount.minor > 0;
  if (isPaidInAdvance) return isPaidOut ? 'ADVANCE' : 'DEPOSIT';
  return isPaidOut ? 'PAYMENT_OUT' : 'PAYMENT_IN';
}

function classifyObligation({ amount, party }: ItemData): AccountItemKind {
  const isOwedByParty = amount.minor > 0;
  if (isOwedByParty) return 'CHARGE';
  // The party `BOOK` is the owner of the book, and its account has the costs that name no supplier. Such a debt is
  // called ADVANCED. It has nothing to do with ADVANCE, which is a payment.
  if (party.kind === 'BOOK') return 'ADVANCED';
  return party.kind === 'SUPPLIER' ? 'INVOICE' : 'CREDIT';
}

/** The kinds of item that are the book's own business, and come from no joint action. */
function classifyOwnBusiness({
  action,
  amount,
  against: counterAccount,
  to: targetAccount = '',
}: ItemData): AccountItemKind | undefined {
  const isDebit = amount.minor > 0;
  if (action?.kind === openingKind) return 'OPENING';
  if (isDebit && counterAccount === incomeAccount('DUES')) return 'DUES';
  if (isDebit && counterAccount === incomeAccount('JOINING_FEES')) return 'JOINING_FEE';
  // Only the accounts for the book's own income and expenses have a category, such as rent.
  if (!categoryOfAccount(targetAccount)) return undefined;
  if (classOfAccount(targetAccount) === 'INCOME') return isDebit ? 'INCOME_REFUND' : 'INCOME';
  return isDebit ? 'EXPENSE' : 'EXPENSE_REFUND';
}

type OwnFields = Pick<
  ItemDocument,
  'batchId' | 'purpose' | 'categoryAccount' | 'incomeCategory' | 'expenseCategory' | 'fromAccount' | 'toAccount'
>;

/**
 * What an item is for if it comes from no joint action: a run of dues, an opening list, an income, an expense or a
 * transfer.
 */
export function describeOwnBusiness(item: ItemData): OwnFields {
  const { kind, action, purpose, amount, against: counterAccount, to: targetAccount } = item;
  // An `action` that is no joint action is a batch: a run of dues or an opening list.
  if (action && !isJointAction(action)) return { batchId: action.id, ...(purpose && { purpose }) };
  if (action?.kind === 'consortium' && purpose) return { purpose };
  const categoryAccount = kind === 'OBLIGATION' ? counterAccount : targetAccount;
  const category = categoryOfAccount(categoryAccount);
  if (categoryAccount && category) {
    const categoryField = classOfAccount(categoryAccount) === 'INCOME' ? 'incomeCategory' : 'expenseCategory';
    return { categoryAccount, [categoryField]: category };
  }
  const isPlainTransfer = kind === 'TRANSFER' && (!action || counterAccount === 'empties') && amount.minor > 0;
  return isPlainTransfer ? ifSet({ fromAccount: counterAccount, toAccount: targetAccount }) : {};
}
