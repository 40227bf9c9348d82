// Names the kind of an item as a treasurer would. Events know only obligations, payments, write-offs and transfers.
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
  const { kind, amount, undoes, party, bound: isForOneAction } = item;
  const isDebit = amount.minor > 0;
  if (undoes !== undefined) return kind === 'OBLIGATION' ? 'CORRECTION' : 'REVERSAL';
  if (paymentOfDifference(item.itemId)) return kind === 'PAYMENT' ? 'EXCHANGE_DIFFERENCE' : 'SMALL_DIFFERENCE';
  if (kind === 'WRITE_OFF') return kind;
  const ownKind = classifyOwnBusiness(item);
  if (ownKind) return ownKind;
  if (kind === 'TRANSFER') return kind;
  if (kind === 'PAYMENT' && isForOneAction) return isDebit ? 'ADVANCE' : 'DEPOSIT';
  if (kind === 'PAYMENT') return isDebit ? 'PAYMENT_OUT' : 'PAYMENT_IN';
  if (isDebit) return 'CHARGE';
  // `BOOK` is the owner of the book. Its account has the costs that name no supplier.
  if (party.kind === 'BOOK') return 'ADVANCED';
  return party.kind === 'SUPPLIER' ? 'INVOICE' : 'CREDIT';
}

/** The kinds of item that are the book's own business, and come from no joint action. */
function classifyOwnBusiness({ action, amount, against, to = '' }: ItemData): AccountItemKind | undefined {
  const isDebit = amount.minor > 0;
  if (action?.kind === openingKind) return 'OPENING';
  if (isDebit && against === incomeAccount('DUES')) return 'DUES';
  if (isDebit && against === incomeAccount('JOINING_FEES')) return 'JOINING_FEE';
  if (!categoryOfAccount(to)) return undefined;
  if (classOfAccount(to) === 'INCOME') return isDebit ? 'INCOME_REFUND' : 'INCOME';
  return isDebit ? 'EXPENSE' : 'EXPENSE_REFUND';
}

type OwnFields = Pick<
  ItemDocument,
  'batchId' | 'purpose' | 'categoryAccount' | 'incomeCategory' | 'expenseCategory' | 'fromAccount' | 'toAccount'
>;

/** What an item is for if it comes from no joint action: a run of dues, an opening list, an income, an expense or a transfer. */
export function describeOwnBusiness({ kind, action, purpose, amount, against, to }: ItemData): OwnFields {
  if (action && !isJointAction(action)) return { batchId: action.id, ...(purpose && { purpose }) };
  if (action?.kind === 'consortium' && purpose) return { purpose };
  const categoryAccount = kind === 'OBLIGATION' ? against : to;
  const category = categoryOfAccount(categoryAccount);
  if (!categoryAccount || !category)
    return kind === 'TRANSFER' && !action && amount.minor > 0 ? ifSet({ fromAccount: against, toAccount: to }) : {};
  return {
    categoryAccount,
    [classOfAccount(categoryAccount) === 'INCOME' ? 'incomeCategory' : 'expenseCategory']: category,
  };
}
