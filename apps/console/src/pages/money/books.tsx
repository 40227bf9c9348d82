// Leads from an address below `/money` to a page of the association's book, or of a consortium's.
import type { PageContent } from '../../frame';
import { speakingOfConsortium } from '../../parts/joint-actions/book';
import { isDownload, type MemberVisit } from '../../visit';
import { ageing } from './open-items/ageing';
import { bank } from './bank/bank';
import { bankAccounts } from './bank/accounts';
import { chargeDues } from './dues-and-opening-lists/charge-dues';
import { chargeMembers } from './dues-and-opening-lists/charge-members';
import { dues } from './dues-and-opening-lists/dues';
import { opening } from './dues-and-opening-lists/opening';
import { loadBook, withBookOwnerShown, type Book } from './book';
import { categories } from './categories';
import { cash } from './payments/cash';
import { cashFile } from './payments/cash-file';
import { cashBook } from './cash-book/cash-book';
import { depositsOnEmpties } from './payments/empties';
import { lend } from './payments/lend';
import { openItems } from './open-items/open-items';
import { openItemsFile } from './open-items/file';
import { ownEntry } from './payments/own-entries';
import { paymentDetails } from './payments/payment-account';
import { asksForPayments, payments } from './payments/payments';
import { taxOffice } from './payments/tax';
import { transfer } from './payments/transfer';
import { paymentsOfSide } from './ticking';
import { accountNumbers } from './year/account-numbers';
import { closeYear } from './year/close';
import { journal } from './year/journal';
import { printedStatement } from './year/print';
import { statementPage } from './year/statement';
import { debtorsPage } from './open-items/debtors';

type BookPage = (visit: MemberVisit, book: Book) => PageContent | Promise<PageContent | undefined>;
type BookPages = Readonly<Record<string, BookPage>>;

/**
 * The first page of a book, which is normally the cash book. A download at this address has the open items, because
 * other programs fetch them here. An address with a filter of payments shows the payments, for saved links.
 */
const firstPage: BookPage = (visit, book) => {
  if (isDownload(visit)) return openItemsFile(visit, book);
  return asksForPayments(visit) ? payments(visit, book) : cashBook(visit, book);
};

const lists: BookPages = {
  '': firstPage,
  cashbook: cashBook,
  payments,
  ageing,
  receive: (visit, book) => openItems(visit, book, 'receivables'),
  pay: (visit, book) => openItems(visit, book, 'payables'),
  dues,
  opening,
  statement: statementPage,
  'annual-statement': printedStatement,
  'close-year': closeYear,
  journal,
  empties: depositsOnEmpties,
};
const forms: BookPages = {
  bank,
  debtors: debtorsPage,
  received: (visit, book) => paymentsOfSide(visit, book, 'receivables'),
  paid: (visit, book) => paymentsOfSide(visit, book, 'payables'),
  'account-numbers': accountNumbers,
  transfer,
  tax: taxOffice,
  categories,
  'bank-accounts': bankAccounts,
  entry: ownEntry('entry'),
  // These four paths exist for saved links. They show the same form as `entry`, with fewer categories.
  surplus: ownEntry('surplus', 'revenue:overage'),
  shortfall: ownEntry('shortfall', 'expense:shortfall'),
  expense: ownEntry('expense', 'expense'),
  income: ownEntry('income', 'revenue'),
  charge: chargeMembers,
  'charge-dues': chargeDues,
};
const associationForms: BookPages = {
  cash: (visit, book) => (isDownload(visit) ? cashFile(visit, book) : cash(visit, book)),
  details: paymentDetails,
};

/** The pages that the viewer may open in this book, by their paths. */
function listPages(book: Book): BookPages {
  // A consortium's forms open for everybody who may read its book, so that saved links keep working.
  if (book.consortium) return { ...lists, ...forms, lend };
  return book.mayRecord ? { ...lists, ...forms, ...associationForms } : lists;
}

/** A page of the association's books, or of a consortium's. */
export async function books(visit: MemberVisit, consortium?: string, part = ''): Promise<PageContent | undefined> {
  const book = await loadBook(visit, consortium);
  const pages = listPages(book);
  const showPage = Object.hasOwn(pages, part) ? pages[part] : undefined;
  const t = consortium ? speakingOfConsortium(visit.t) : visit.t;
  const page = showPage && (await showPage({ ...visit, t }, book));
  return page && withBookOwnerShown(book, page);
}
