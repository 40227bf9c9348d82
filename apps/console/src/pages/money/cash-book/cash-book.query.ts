// Loads the cash book, which lists each movement of money in the bank, in cash and in mobile money. These three
// accounts are called tills. The page's address can name a period and one till, or one of several bank accounts.
import { Temporal } from 'temporal-polyfill';
import { currencyDigits } from '@jointly/kernel';
import { loadAll } from '../../../api/all';
import { graphql, type ResultRow } from '../../../api/graphql';
import { Withheld } from '../../../api/withheld';
import { loadLongList } from '../../../components';
import { sumValues } from '../../../components/table/columns';
import type { Money } from '../../../texts/formatter';
import type { MemberVisit } from '../../../visit';
import { readPeriod } from '../../../parts/pickers/period';
import type { Book } from '../book';
import { itemFields } from '../items/items.query';
import { tills } from '../till';

const latestDocument = graphql(`
  query LatestInCashBook($book: ID) {
    cashBook(book: $book, last: 1) {
      nodes {
        datedAt
      }
    }
  }
`);

const balancesDocument = graphql(`
  query MoneyOnHand($book: ID, $before: DateTime) {
    trialBalance(book: $book, periodEndsAt: $before) {
      account
      balance {
        amount
      }
    }
  }
`);

const totalsDocument = graphql(`
  query CashBookTotals($book: ID, $account: MoneyAccount, $bankAccount: String, $start: DateTime, $end: DateTime) {
    cashBookTotals(
      book: $book
      account: $account
      bankAccount: $bankAccount
      transfersApart: true
      periodStartsAt: $start
      periodEndsAt: $end
    ) {
      moneyIn {
        amount
        currency
      }
      moneyOut {
        amount
        currency
      }
      openingBalances {
        amount
        currency
      }
      transfers {
        amount
        currency
      }
      corrections {
        amount
        currency
      }
    }
  }
`);

const document = graphql(
  `
    query CashBook(
      $book: ID
      $account: MoneyAccount
      $bankAccount: String
      $start: DateTime
      $end: DateTime
      $first: Int!
      $after: String
    ) {
      cashBook(
        book: $book
        account: $account
        bankAccount: $bankAccount
        periodStartsAt: $start
        periodEndsAt: $end
        first: $first
        after: $after
      ) {
        pageInfo {
          hasNextPage
          endCursor
        }
        nodes {
          at
          datedAt
          item {
            ...ItemFields
            settles {
              purpose
              reason
              invoiceNumber
              action {
                title
              }
            }
            evidence {
              path
            }
          }
          movements {
            account
            amount {
              amount
              currency
            }
            balance {
              amount
              currency
            }
          }
        }
      }
    }
  `,
  [itemFields],
);

export type Till = (typeof tills)[number];
export type Balances = Readonly<Record<Till, Money>>;
export type Line = ResultRow<typeof document, 'cashBook'>;

/** Loads what each account held just before a moment. Without a moment, all entries count. */
async function loadBalances({ query }: MemberVisit, book: Book, before: string | null) {
  const { trialBalance } = await query(balancesDocument, { book: book.consortium ?? null, before });
  if (!trialBalance) throw new Withheld();
  return trialBalance;
}

/** Adds up the balances of each till. BANK has all bank accounts, unless `bankAccount` names one. */
function sumByTill(book: Book, rows: Awaited<ReturnType<typeof loadBalances>>, bankAccount?: string | null): Balances {
  const { currency } = book;
  const zero = { amount: (0).toFixed(currencyDigits(currency)), currency };
  const addUp = (...accounts: string[]) => {
    const balances = rows
      .filter(({ account }) => accounts.includes(account))
      .map(({ balance }) => ({ ...balance, currency }));
    return sumValues([zero, ...balances]) as Money;
  };
  const bankAccounts = bankAccount ? [bankAccount] : book.bankAccounts.map(({ account }) => account);
  return { BANK: addUp(...bankAccounts), CASH: addUp('cash'), MOBILE: addUp('mobile') };
}

const listBanks = (book: Book, rows: Awaited<ReturnType<typeof loadBalances>>) =>
  book.bankAccounts.map((bank) => ({ ...bank, balance: sumByTill(book, rows, bank.account).BANK }));

/** Loads the book's bank accounts with their present balances. */
export const loadBanks = async (visit: MemberVisit, book: Book) =>
  listBanks(book, await loadBalances(visit, book, null));

/** No entry can have an earlier date. */
const beforeAllEntries = '1900-01-01T00:00:00.000Z';

/** Loads the lines, balances and totals of a period. By default, the period is the month of the latest line. */
export async function loadCashBook(visit: MemberVisit, book: Book) {
  const { query, format, address } = visit;
  const inBook = { book: book.consortium ?? null };
  const [currentBalances, { cashBook }] = await Promise.all([
    loadBalances(visit, book, null),
    query(latestDocument, inBook),
  ]);
  const latestLine = cashBook?.nodes[0];
  const latestDay = Temporal.PlainDate.from(format.field(latestLine?.datedAt ?? format.now));
  const defaultPeriod = {
    from: latestDay.with({ day: 1 }).toString(),
    until: latestDay.with({ day: latestDay.daysInMonth }).toString(),
  };
  const { start, end } = readPeriod(visit, defaultPeriod);
  const shown = address.searchParams.get('show');
  const bankAccount = book.bankAccounts.find((bank) => bank.account === shown)?.account ?? null;
  const account: Till | null = bankAccount ? 'BANK' : (tills.find((till) => till === shown) ?? null);
  const loadLines = async ({ first, after }: { first: number; after: string | null }) =>
    (await query(document, { ...inBook, account, bankAccount, start, end, first, after })).cashBook;
  // The table searches only the rows that are loaded, so a search loads the whole period.
  const isSearch = Boolean(address.searchParams.get('q')?.trim());
  const [lines, openingBalances, closingBalances, { cashBookTotals: totals }] = await Promise.all([
    isSearch ? loadAll((after) => loadLines({ first: 100, after })) : loadLongList(visit, loadLines),
    loadBalances(visit, book, start ?? beforeAllEntries),
    end ? loadBalances(visit, book, end) : currentBalances,
    query(totalsDocument, { ...inBook, account, bankAccount, start, end }),
  ]);
  return {
    onHand: sumByTill(book, currentBalances),
    banks: listBanks(book, currentBalances),
    isEmpty: !latestLine,
    /** The period that is shown if the address names none. */
    usual: defaultPeriod,
    start,
    end,
    accounts: account ? [account] : tills,
    lines,
    opening: sumByTill(book, openingBalances, bankAccount),
    closing: sumByTill(book, closingBalances, bankAccount),
    totals,
  };
}
