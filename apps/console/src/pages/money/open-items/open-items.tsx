// The tabs "To receive" and "To pay" of a book. Each lists the open items of one side. Advances and next year's bills
// are not in the total. If the list fits on one page, they stand apart in tables of their own.
import { difference, partition } from 'es-toolkit';
import { lastLocalDay } from '@jointly/kernel';
import { withQuery } from '../../../address/with-query';
import { graphql } from '../../../api/graphql';
import {
  Badge,
  EmptyState,
  LinkButton,
  MenuLink,
  Notice,
  Stats,
  Table,
  type FileCells,
  type TableColumns,
} from '../../../components';
import type { PageContent } from '../../../frame';
import type { Money } from '../../../texts/formatter';
import { lastMomentBefore } from '../../../texts/moments';
import { useMemberVisit, isClosed, isDownload, type MemberVisit } from '../../../visit';
import { BookHeader, type Book } from '../book';
import { DueBadge, dueInWords, isCredit, getPartyName, getItemWords } from '../items/item-words';
import { mayChangeAccount, offerCorrection } from '../correct/offer';
import { loadItems, type Item, type Selection } from '../items/items.query';
import { waitingFor, loadWaiting, withPaidBills } from '../items/waiting';
import { TaxStat } from '../payments/tax';
import { balanceFields, BalanceStat, includesTax } from '../../../parts/money/balance';
import { linkToAgeing, sides, type Side } from './ageing';
import { subtract, sum } from '../../../parts/money/amounts';

const summaryDocument = graphql(
  `
    query OpenTotals($book: ID!) {
      bookSummary(book: $book) {
        ...BalanceFields
        advances
        yearEndsAt
      }
    }
  `,
  [balanceFields],
);

const orderByColumn: Readonly<Record<string, Selection['orderBy']>> = { name: 'PARTY', status: 'DUE', open: 'OPEN' };

/**
 * Why an item is listed apart, and is not in the total. An `advance` is kept for a member's next bill, `reserved` money
 * is for a joint action that is underway, and a `later` item counts in the next year.
 */
type ReasonApart = 'reserved' | 'advance' | 'later' | undefined;

type Row = Item & {
  readonly apart: ReasonApart;
  /** Shown in place of the due date. A payment is `waiting` for approval, or was only `reported` by the member. */
  readonly state: ReasonApart | 'waiting' | 'reported' | 'refund';
};

export async function openItems(visit: MemberVisit, book: Book, side: Side): Promise<PageContent> {
  const { t, format, address } = visit;
  const { rows, limit, hasAllRows, summary } = await loadRows(visit, book, side);
  const rowsApart = hasAllRows && !isDownload(visit) ? rows.nodes.filter((row) => row.apart) : [];
  const mainRows = difference(rows.nodes, rowsApart);
  const [laterRows, advanceRows] = partition(rowsApart, ({ apart }) => apart === 'later');
  const openTotal = hasAllRows ? sum(mainRows.map(({ open }) => open)) : undefined;
  const overdueRows = mainRows.filter(({ standing }) => standing === 'OVERDUE');
  const overdueTotal = hasAllRows && sum(overdueRows.map((row) => row.overduePart ?? row.open));
  const count = hasAllRows ? mainRows.length : rows.totalCount;
  const isFilteredOrPaged = ['q', 'show', 'after'].some((name) => address.searchParams.get(name));
  const isListEmpty = mainRows.length === 0 && !isFilteredOrPaged;
  const name = t(`money.tabs.${side}`);
  const hasTax = summary && includesTax(summary, side);
  const body = (
    <>
      <BookHeader book={book} tab={side} />
      {summary && (
        <Stats>
          <BalanceStat of={summary} name={side} />
          {hasTax && <TaxStat book={book} owed={summary.taxOwed} />}
        </Stats>
      )}
      {limit && <Notice>{t(limit)}</Notice>}
      <Table
        name={name}
        title={count ? t(hasAllRows ? `money.count.${side}` : 'money.count.open', { count }) : undefined}
        action={
          <>
            {book.mayRecord && !isClosed(visit) && rows.nodes.length > 0 && (
              <LinkButton href={book.linkTo(side === 'payables' ? 'paid' : 'received')} look="primary" icon="check">
                {t('money.tick.open')}
              </LinkButton>
            )}
            <LinkButton href={linkToAgeing(book, side)}>{t('money.ageing.title')}</LinkButton>
          </>
        }
        note={overdueTotal && t('money.overdueTotal', { amount: format.money(overdueTotal) })}
        rows={isListEmpty ? [] : { ...rows, nodes: mainRows }}
        fileCells={fileCells(visit, book)}
        columns={buildColumns(visit, book, openTotal)}
        menu={book.mayRecord && ((row: Row) => <OpenItemMenu book={book} row={row} />)}
        filters={{ all: t('money.show.all'), overdue: t('money.show.overdue') }}
        sortable={address.searchParams.get('q') ? [] : Object.keys(orderByColumn)}
        hasSearch
        download="openItems"
        empty={
          <EmptyState icon="check" title={t(hasTax ? 'money.empty.bills' : `money.empty.${side}`)}>
            {t(`money.empty.${side}Help`)}
          </EmptyState>
        }
      />
      <NotInTotal book={book} group="paidInAdvance" rows={advanceRows} />
      <NotInTotal book={book} group="notYetDue" rows={laterRows} />
    </>
  );
  return { title: name, body };
}

/**
 * Loads the rows that the address asks for. If the list could not be sorted or a search found too many parties, `limit`
 * is the key of a text that says so.
 */
async function loadRows(visit: MemberVisit, book: Book, side: Side) {
  const { searchParams } = visit.address;
  const sort = searchParams.get('sort') ?? '';
  const column = sort.replace(/^-/, '');
  const chosenOrder = Object.hasOwn(orderByColumn, column) ? orderByColumn[column] : undefined;
  const [{ rows, limit }, waitingEntries, { bookSummary: summary }] = await Promise.all([
    loadItems(visit, book, {
      open: true,
      inFavourOf: sides[side],
      overdue: searchParams.get('show') === 'overdue',
      orderBy: chosenOrder ?? 'DUE',
      descending: Boolean(chosenOrder) && sort.startsWith('-'),
    }),
    loadWaiting(visit, book.id).then((entries) => withPaidBills(visit, entries)),
    visit.query(summaryDocument, { book: book.id }),
  ]);
  const advanceIds = new Set(summary?.advances);
  const findReasonToListApart = ({ id, datedAt, isReserved }: Item): Row['apart'] => {
    if (advanceIds.has(id)) return isReserved ? 'reserved' : 'advance';
    return summary && datedAt >= summary.yearEndsAt ? 'later' : undefined;
  };
  const toRow = (item: Item): Row => {
    const apart = findReasonToListApart(item);
    if (waitingFor(item, waitingEntries).length > 0) return { ...item, apart, state: 'waiting' };
    if (item.paymentNotice?.status === 'OPEN') return { ...item, apart, state: 'reported' };
    return { ...item, apart, state: apart ?? (isCredit(item) ? 'refund' : undefined) };
  };
  // Totals can be shown only if this page has all rows.
  const hasAllRows = !rows.pageInfo.hasNextPage && !searchParams.has('after');
  // A page that is one of several keeps the API's order, so that the order is the same across the pages.
  const isWholeListInDefaultOrder = hasAllRows && !chosenOrder;
  const sortsByUrgency = isDownload(visit) || isWholeListInDefaultOrder;
  const nodes = sortsByUrgency ? byUrgency(visit, rows.nodes) : rows.nodes;
  return { rows: { ...rows, nodes: nodes.map(toRow) }, limit, hasAllRows, summary };
}

/** Sorts overdue items first, then by due day, and then by name. Items without a due day come last. */
export function byUrgency({ format }: MemberVisit, items: readonly Item[]): Item[] {
  // A key that sorts as text. "z" comes after every date.
  const toSortKey = ({ standing, dueAt }: Item) =>
    `${standing === 'OVERDUE' ? 0 : 1} ${dueAt ? lastLocalDay(dueAt, format.timeZone) : 'z'}`;
  return items
    .map((item) => ({ item, key: toSortKey(item) }))
    .sort((a, b) => format.compare(a.key, b.key) || format.compare(a.item.party?.name ?? '', b.item.party?.name ?? ''))
    .map(({ item }) => item);
}

const computePaid = ({ amount, open }: Item): Money => subtract(amount, open);

function StatusBadge({ row }: { readonly row: Row }) {
  const { t } = useMemberVisit();
  if (!row.state) return <DueBadge of={row} />;
  const isPending = row.state === 'waiting' || row.state === 'reported';
  return <Badge tone={isPending ? 'wait' : undefined}>{t(`money.status.${row.state}`)}</Badge>;
}

const offersPayment = ({ state }: Row): boolean => state !== 'waiting' && state !== 'advance' && state !== 'reserved';

function OpenItemMenu({ book, row }: { readonly book: Book; readonly row: Row }) {
  const visit = useMemberVisit();
  const { t, linkTo } = visit;
  const isChanging = row.state === 'waiting' || row.correction?.status === 'ENTERED';
  if (isChanging || !mayChangeAccount(visit, book, row.party)) return null;
  const mayWriteOff = offersPayment(row) && !row.dispute && !row.undoes;
  return (
    <>
      {offerCorrection(visit, book, row)}
      {mayWriteOff && (
        <MenuLink
          href={withQuery(linkTo('money', 'items', row.id), { form: 'writeOff' })}
          label={t('money.writeOff.title')}
          isDangerous
        />
      )}
    </>
  );
}

/** Builds the columns. `total` is the sum to show below the open amounts, or true to let the table add them up. */
function buildColumns(visit: MemberVisit, book: Book, total: Money | true | undefined): TableColumns<Row> {
  const { t, linkTo } = visit;
  const linkToItem = ({ id }: Row) => linkTo('money', 'items', id);
  return {
    name: {
      label: t('money.columns.party'),
      value: (row) => getItemWords(visit, book, row).name,
      note: (row) => getItemWords(visit, book, row).details,
      href: linkToItem,
    },
    status: {
      label: t('common.status'),
      cell: (row) => <StatusBadge row={row} />,
      place: 'brief',
    },
    // A credit is the unused rest of a payment, so it has no billed or paid amount.
    billed: {
      label: t('money.columns.billed'),
      value: (row) => (isCredit(row) ? null : row.amount),
      place: 'wide-only',
    },
    paid: {
      label: t('money.columns.settled'),
      value: (row) => (isCredit(row) ? null : computePaid(row)),
      place: 'wide-only',
    },
    open: { label: t('money.columns.open'), value: 'open', total, place: 'key' },
    action: book.mayRecord &&
      !isClosed(visit) && {
        label: t('money.submitPayment'),
        cell: (row) => offersPayment(row) && <a href={linkToItem(row)}>{t('money.submitPayment')}</a>,
        place: 'end',
      },
  };
}

function fileCells(visit: MemberVisit, book: Book): FileCells<Row> {
  const { t } = visit;
  return {
    name: (row) => getPartyName(visit, book, row),
    purpose: (row) => getItemWords(visit, book, row).purpose,
    date: ({ datedAt }) => ({ at: datedAt }),
    due: ({ dueAt }) => dueAt && { at: lastMomentBefore(dueAt) },
    status: (row) => (row.state && row.state !== 'later' ? t(`money.status.${row.state}`) : dueInWords(visit, row)),
    billed: ({ amount }) => amount,
    paid: computePaid,
    open: ({ open }) => open,
    currency: ({ open }) => open.currency,
  };
}

/** A table of items that are not in the total: advances, or the bills and credits of a later year. */
function NotInTotal({ book, group, rows }: { book: Book; group: 'paidInAdvance' | 'notYetDue'; rows: readonly Row[] }) {
  const visit = useMemberVisit();
  const { t } = visit;
  if (rows.length === 0) return null;
  const totalAddedUpByTable = true;
  const { name, status, open, action } = buildColumns(visit, book, totalAddedUpByTable);
  return (
    <Table
      id={group}
      title={t(`money.apart.${group}`)}
      note={t(`money.apart.${group}Note`)}
      rows={rows}
      menu={book.mayRecord && ((row: Row) => <OpenItemMenu book={book} row={row} />)}
      columns={{ name, status, open, action: group === 'notYetDue' && action }}
    />
  );
}
