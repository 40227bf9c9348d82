// All payments and corrections of a book, also those that wait or were rejected.
import { Badge, EmptyState, LinkButton, Notice, PageHeader, Table } from '../../../components';
import type { PageContent } from '../../../frame';
import { joinWithCommas } from '../../../texts/join';
import { useMemberVisit, type MemberVisit } from '../../../visit';
import { withQuery, type Book } from '../book';
import { flawOf, hasReceipt, partyOf, wordsFor } from '../items/item-words';
import { isDownload, itemsOf, type Item, type Selection } from '../items/items.query';
import { noReference } from './pay';

const moneyIn = ['PAYMENT_IN', 'DEPOSIT', 'INCOME'] as const;
const moneyOut = ['PAYMENT_OUT', 'ADVANCE', 'EXPENSE'] as const;
const corrections = ['TRANSFER', 'WRITE_OFF', 'SMALL_DIFFERENCE', 'EXCHANGE_DIFFERENCE', 'REVERSAL'] as const;

const filters = {
  all: { kinds: [...moneyIn, ...moneyOut, ...corrections] },
  in: { kinds: [...moneyIn] },
  out: { kinds: [...moneyOut] },
  corrections: { kinds: [...corrections] },
  waiting: { status: 'ENTERED' },
  rejected: { status: 'REJECTED' },
} satisfies Record<string, Selection>;
const filterNames = Object.keys(filters) as (keyof typeof filters)[];

export const asksForPayments = ({ address }: MemberVisit): boolean =>
  filterNames.some((name) => name !== 'all' && name === address.searchParams.get('show'));

export async function payments(visit: MemberVisit, book: Book): Promise<PageContent> {
  const { t, address } = visit;
  const show = filterNames.find((name) => name === address.searchParams.get('show')) ?? 'all';
  const { rows, limit } = await itemsOf(visit, book, { ...filters[show], orderBy: 'DATE', descending: true });
  const nodes = limit ? rows.nodes : rows.nodes.toSorted((a, b) => b.datedAt.localeCompare(a.datedAt));
  const title = t('money.tabs.payments');
  const body = (
    <>
      <PageHeader back={[book.linkTo(), t('money.title')]} title={title} note={t('money.paymentsHelp')} />
      {limit && <Notice>{t(limit)}</Notice>}
      <Table
        name={title}
        rows={nodes.length > 0 || address.search ? { ...rows, nodes } : []}
        columns={isDownload(visit) ? sheetColumns(visit, book) : columnsOf(visit, book, nodes)}
        filters={Object.fromEntries(filterNames.map((name) => [name, { label: t(`money.show.${name}`) }]))}
        hasSearch
        hasDownload
        downloadFrom={book.linkTo('payments')}
        empty={
          <EmptyState icon="money" title={t('money.empty.payments')}>
            {t('money.empty.paymentsHelp')}
          </EmptyState>
        }
      />
    </>
  );
  return { title, body };
}

/** The entries that wait for a second person, so that whoever made one finds it beside the cash book. */
export function WaitingEntries({ book, rows }: { book: Book; rows: readonly Item[] }) {
  const visit = useMemberVisit();
  const { t } = visit;
  const title = t('money.show.waiting');
  const all = (
    <LinkButton href={withQuery(book.linkTo('payments'), 'show', 'waiting')}>{t('money.cashBook.showAll')}</LinkButton>
  );
  return (
    <Table id="waiting" name={title} title={title} action={all} rows={rows} columns={columnsOf(visit, book, rows)} />
  );
}

type Columns = Parameters<typeof Table<Item>>[0]['columns'];

const isAmong = (kinds: readonly string[], { kind }: Item): boolean => kinds.includes(kind);
export const referenceOf = ({ reference }: Item) => (reference === noReference ? undefined : reference);

function columnsOf(visit: MemberVisit, book: Book, all: readonly Item[]): Columns {
  const { t, linkTo } = visit;
  const detailsOf = (item: Item) => {
    const { name, kind, details } = wordsFor(visit, book, item);
    return joinWithCommas(name !== kind && kind, details, referenceOf(item), item.reason);
  };
  return {
    name: {
      label: t('common.details'),
      value: (item) => wordsFor(visit, book, item).name,
      note: detailsOf,
      href: ({ id }) => linkTo('money', 'items', id),
    },
    date: { label: t('common.date'), value: ({ datedAt }) => ({ at: datedAt }), place: 'brief' },
    amount: {
      label: t('common.amount'),
      value: ({ amount }) => amount,
      cell: (item) => amountOf(visit, item, all),
      place: 'key',
    },
    status: { label: t('common.status'), cell: (item) => statusOf(visit, item), place: 'end' },
  };
}

/** Payments have a sign. What was reversed is struck out, if its reversal is in the list to give the amount. */
function amountOf({ format }: MemberVisit, item: Item, all: readonly Item[]) {
  if (Number(item.amount.amount) === 0) {
    const reversal = all.find(({ undoes, status }) => undoes?.id === item.id && status === 'POSTED');
    return reversal ? <s>{format.exact(reversal.amount)}</s> : '–';
  }
  const sign = isAmong(moneyIn, item) ? '+' : isAmong(moneyOut, item) ? '−' : '';
  const amount = <bdi>{sign + format.exact(item.amount)}</bdi>;
  return item.status === 'REJECTED' ? <s>{amount}</s> : amount;
}

function statusOf({ t, linkTo }: MemberVisit, item: Item) {
  const flaw = flawOf(item);
  if (flaw) return <Badge tone={flaw.tone}>{t(flaw.key)}</Badge>;
  return (
    hasReceipt(item) && (
      <LinkButton href={linkTo('print', 'receipt', item.id)} look="quiet">
        {t('print.receiptTitle')}
      </LinkButton>
    )
  );
}

/** Only payments that count are under "Money in" and "Money out", so that these columns can be added up. */
function sheetColumns(visit: MemberVisit, book: Book): Columns {
  const { t } = visit;
  const counted = (kinds: readonly string[]) => (item: Item) =>
    isAmong(kinds, item) && !flawOf(item) ? Number(item.amount.amount) : undefined;
  return {
    date: { label: t('common.date'), value: ({ datedAt }) => ({ at: datedAt }) },
    name: { label: t('money.columns.party'), value: (item) => partyOf(visit, book, item) },
    kind: { label: t('common.type'), value: (item) => wordsFor(visit, book, item).kind },
    purpose: {
      label: t('money.columns.purpose'),
      value: (item) => joinWithCommas(wordsFor(visit, book, item).purpose, item.reason),
    },
    reference: { label: t('money.reference'), value: referenceOf },
    amount: { label: t('common.amount'), value: ({ amount }) => Number(amount.amount) },
    in: { label: t('money.show.in'), value: counted(moneyIn) },
    out: { label: t('money.show.out'), value: counted(moneyOut) },
    currency: { label: t('common.currency'), value: ({ amount }) => amount.currency },
    status: { label: t('common.status'), value: (item) => t(flawOf(item)?.key ?? 'money.status.approved') },
    recorded: { label: t('print.columns.recorded'), value: ({ recordedAt }) => ({ at: recordedAt }) },
  };
}
