// Not every row of a bank statement is a payment of a member or a supplier. A bank fee is an expense of the association
// itself, and a cash withdrawal is a transfer between its accounts. This file lists the choices for such rows in the
// form that imports the statement. The value of a choice is a query string with the fields of the entry.
import type { MemberVisit } from '../../../visit';
import type { Book } from '../book';
import { listCategories } from '../categories';
import { isAddedTill, listTills } from '../till';
import type { Match } from './bank.query';

/**
 * Encodes a row as an entry of the book itself, which has no other party. By default, `account` is a category of income
 * or expenses. If `field` is "transferWith", the row is a transfer and `account` is its other account.
 */
export const encodeOwnEntry = (book: Book, account: string, field = 'account'): string =>
  new URLSearchParams({ 'party.kind': 'BOOK', 'party.id': book.id, [field]: account }).toString();

/**
 * Lists the choices for a row that is no party's payment, such as a fee of the bank. The row can be an income or an
 * expense of the book, a transfer, or the refund of an income or an expense.
 */
export function listCategoryOptions(visit: MemberVisit, book: Book, { direction }: Match) {
  const { t } = visit;
  const usualSide = direction === 'IN' ? 'revenue' : 'expense';
  const refundedSide = direction === 'IN' ? 'expense' : 'revenue';
  const listSide = (side: string) =>
    Object.entries(listCategories(visit, book, side)).map(([account, name]) => ({
      value: encodeOwnEntry(book, account),
      label: side === usualSide ? name : t('money.categories.refund', { name }),
    }));
  return [...listSide(usualSide), ...listTransferOptions(visit, book), ...listSide(refundedSide)];
}

/** Lists the accounts with which a row can be a transfer. The account that was chosen for the list is left out. */
function listTransferOptions(visit: MemberVisit, book: Book) {
  const { t, form } = visit;
  const toOption = (account: string) => ({
    value: encodeOwnEntry(book, account, 'transferWith'),
    label: t('money.bank.asTransfer', { account }),
  });
  if (!book.hasSeveralBanks) return ['CASH', 'MOBILE', 'BANK', 'LOAN', 'TAX'].map(toOption);
  // A till holds the book's money: BANK, CASH, MOBILE, or an added bank account ("bank:…").
  const tillOptions = Object.entries(listTills(visit, book))
    .filter(([till]) => till !== form?.get('through'))
    .map(([till, name]) => ({
      value: isAddedTill(till) ? `${toOption('BANK').value}&transferBankAccount=${till}` : toOption(till).value,
      label: t('money.banks.asTransfer', { name }),
    }));
  return [...tillOptions, toOption('LOAN'), toOption('TAX')];
}
