// The cash book, which is the first tab of a book. It shows the money on hand, and each movement with the balance after
// it. A till is one of the three accounts that hold money: the bank, the cash box and mobile money.
import { minBy } from 'es-toolkit';
import { withoutRepeats, type LongList } from '../../../api/all';
import type { Batches } from '../../../downloads/sheet';
import { EmptyState, LinkButton, Notice, Stat, Stats, Table } from '../../../components';
import { sumValues } from '../../../components/table/columns';
import type { PageContent } from '../../../frame';
import type { Money } from '../../../texts/formatter';
import { lastMomentBefore } from '../../../texts/moments';
import { isClosed, useVisit, type MemberVisit } from '../../../visit';
import { NegativeBalance } from '../../../parts/money/balance';
import { PeriodForm } from '../../../parts/pickers/period';
import { BookHeader, type Book } from '../book';
import { cashBookCells, cashBookColumns, type Row } from './columns';
import { loadCashBook, type Balances, type Line } from './cash-book.query';
import { offerCorrection } from '../correct/offer';
import { loadLatestWaiting } from '../items/items.query';
import { withWhoApproves } from '../items/who-approves';
import { plus, isZero } from '../../../parts/money/amounts';
import { WaitingEntries } from '../payments/payments';
import { tills, nameBankAccount, nameTill, toTill } from '../till';

export async function cashBook(visit: MemberVisit, book: Book): Promise<PageContent> {
  const { t, who } = visit;
  const [data, latestWaitingEntries] = await Promise.all([loadCashBook(visit, book), loadLatestWaiting(visit, book)]);
  const waitingEntries = await withWhoApproves(visit, book.id, latestWaitingEntries);
  const maySetUp = book.mayRecord && !isClosed(visit);
  const openingButton = maySetUp && data.isEmpty && (
    <LinkButton href={book.linkTo('opening')}>{t('opening.enter')}</LinkButton>
  );
  const body = (
    <>
      <BookHeader book={book} tab="cashBook" />
      {maySetUp && !book.consortium && !who.association?.paymentAccount && (
        <Notice>
          {t('money.paymentAccount.missing')} {book.link('details', 'money.paymentAccount.add')}
        </Notice>
      )}
      <OnHand book={book} of={data} />
      {waitingEntries.length > 0 && <WaitingEntries book={book} rows={waitingEntries} />}
      {!data.isEmpty && <PeriodForm usual={data.usual} />}
      {!data.isEmpty && data.totals && <Totals totals={data.totals} />}
      <Table
        name={t('money.tabs.cashBook')}
        rows={data.isEmpty ? [] : buildRows(visit, data)}
        columns={cashBookColumns(visit, book, accountsInUse(data))}
        menu={book.mayRecord && (({ line }: Row) => offerCorrection(visit, book, line?.item))}
        filters={listFilters(visit, book)}
        sortable={[]}
        hasSearch
        download={data.accounts.length > 1 ? 'cashBook' : `cashBook.${data.accounts[0]}`}
        fileCells={cashBookCells(visit, book)}
        downloadFrom={book.linkTo('cashbook')}
        empty={
          <EmptyState icon="money" title={t('money.empty.payments')} action={openingButton}>
            {t('money.empty.paymentsHelp')}
          </EmptyState>
        }
      />
    </>
  );
  return { title: t('money.title'), body };
}

function listFilters(visit: MemberVisit, book: Book): Record<string, string> {
  const { t, address } = visit;
  const filters = { all: t('money.cashBook.allAccounts'), ...t.labels('money.till', tills) };
  if (!book.hasSeveralBanks) return filters;
  const banks = book.bankAccounts
    .filter(({ account, isHidden }) => !isHidden || account === address.searchParams.get('show'))
    .map(({ account }) => [account, nameBankAccount(visit, book, account)] as const);
  const { all, CASH, MOBILE } = filters;
  return { all, BANK: t('money.banks.all'), ...Object.fromEntries(banks), CASH, MOBILE };
}

function OnHand({ book, of: { onHand: balances, banks } }: { readonly book: Book; readonly of: CashBook }) {
  const visit = useVisit();
  const { t } = visit;
  // A hidden bank account is shown as long as it holds money.
  const shownBanks = banks.filter(({ isHidden, balance }) => !isHidden || !isZero(balance));
  const total = { ...balances.BANK, amount: tills.map((till) => balances[till].amount).reduce(plus) };
  return (
    <>
      <Stats>
        <Stat label={t('money.onHand')} value={total} unit="" />
        {shownBanks.map(({ account, balance }) => (
          <Stat label={nameTill(visit, book, toTill(account)) ?? account} value={balance} unit="" />
        ))}
        {(['CASH', 'MOBILE'] as const).map((till) => (
          <Stat label={t(`money.till.${till}`)} value={balances[till]} unit="" />
        ))}
      </Stats>
      {/* Only the bank account can be overdrawn, so its own balance causes no warning. */}
      <NegativeBalance of={minBy([total, balances.CASH, balances.MOBILE], ({ amount }) => Number(amount))} />
    </>
  );
}

type CashBook = Awaited<ReturnType<typeof loadCashBook>>;

/** Shows the totals that explain the change from the opening balance of the period to its closing balance. */
function Totals({ totals }: { readonly totals: NonNullable<CashBook['totals']> }) {
  const { t } = useVisit();
  const { moneyIn, moneyOut, transfers, openingBalances, corrections } = totals;
  return (
    <Stats>
      <Stat label={t('money.cashBook.received')} value={moneyIn} unit="" />
      <Stat label={t('money.cashBook.paid')} value={moneyOut} unit="" />
      {!isZero(transfers) && <Stat label={t('money.cashBook.transfers')} value={transfers} unit="" />}
      {!isZero(openingBalances) && <Stat label={t('opening.page')} value={openingBalances} unit="" />}
      {!isZero(corrections) && <Stat label={t('money.cashBook.corrections')} value={corrections} unit="" />}
    </Stats>
  );
}

/** A search loads an array with all lines of the period. Otherwise the lines come in pages. */
const getLoadedLines = (lines: CashBook['lines']) => ('nodes' in lines ? lines.nodes : lines);

/** Lists the accounts that get a column: those with a balance or a movement. If there are none, it lists all. */
function accountsInUse({ accounts, lines, opening, closing }: CashBook) {
  const movements = getLoadedLines(lines).flatMap((line) => line.movements);
  const hasBalance = (till: keyof Balances) => !isZero(opening[till]) || !isZero(closing[till]);
  const hasMovement = (till: keyof Balances) => movements.some(({ account }) => account === till);
  const usedAccounts = accounts.filter((till) => hasBalance(till) || hasMovement(till));
  return usedAccounts.length > 0 ? usedAccounts : accounts;
}

const idOfLine = (line: Line) => line.item?.id ?? line;

const toRow = (line: Line): Row => ({
  line,
  datedAt: line.datedAt,
  balances: Object.fromEntries(line.movements.map(({ account, balance }) => [account, balance])),
});

/**
 * Builds the rows of a download, which is sent in batches. An entry that is posted meanwhile may belong before the
 * lines that are sent already, and the API's later balances would include it. So the balances are added up here.
 */
function carryBalances({ nodes, later: laterBatches }: LongList<Line>, openingRow: Row, closingRow: Row) {
  const balances = { ...openingRow.balances };
  const addMovement = ({ account, amount }: Line['movements'][number]) => {
    balances[account] = sumValues([balances[account], amount]) as Money;
    return { account, amount, balance: balances[account] };
  };
  const toRows = (lines: readonly Line[]) =>
    lines.map((line) => toRow({ ...line, movements: line.movements.map(addMovement) }));
  async function* laterRows(): Batches<Row> {
    for await (const lines of laterBatches ?? []) yield toRows(lines);
    yield [{ ...closingRow, balances }];
  }
  return { nodes: [openingRow, ...toRows(nodes)], later: laterRows() };
}

/**
 * Builds the table's rows. The first page begins with the opening balances, and the last ends with the closing ones.
 */
function buildRows({ t, format, address }: MemberVisit, data: CashBook): Row[] | LongList<Row> {
  const { lines, start, end, opening, closing } = data;
  const nodes = getLoadedLines(lines).map(toRow);
  const openingRow: Row = { title: t('money.cashBook.opening'), datedAt: start, balances: opening };
  const lastDay = end && Date.parse(end) < Date.parse(format.now) ? lastMomentBefore(end) : format.now;
  const closingRow: Row = { title: t('money.cashBook.closing'), datedAt: lastDay, balances: closing };
  const isSearchResult = !('nodes' in lines);
  if (isSearchResult) return [openingRow, ...nodes, closingRow];
  // Only a download has `later` batches.
  if (lines.later) return { ...lines, ...carryBalances(withoutRepeats(lines, idOfLine), openingRow, closingRow) };
  const isFirstPage = !address.searchParams.get('after');
  const isLastPage = !lines.pageInfo.hasNextPage;
  return {
    pageInfo: lines.pageInfo,
    nodes: [...(isFirstPage ? [openingRow] : []), ...nodes, ...(isLastPage ? [closingRow] : [])],
  };
}
