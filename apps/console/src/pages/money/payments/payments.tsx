// The list of all payments and corrections of a book, including those that wait for approval or were rejected.
import { withQuery } from '../../../address/with-query';
import { entryName } from '../../../parts/money/entry-name';
import { uniq } from 'es-toolkit';
import { Badge, EmptyState, LinkButton, Notice, Table, type TableColumns, type FileCells } from '../../../components';
import { findFormat } from '../../../downloads/download';
import type { PageContent } from '../../../frame';
import { joinWithCommas } from '../../../texts/join';
import { useMemberVisit, type MemberVisit } from '../../../visit';
import type { Book } from '../book';
import { offerCorrection } from '../correct/offer';
import { describeCorrection, findFlaw, hasReceipt, getPartyName, getItemWords } from '../items/item-words';
import { loadItems, type Item, type Selection } from '../items/items.query';
import { beginLatestFirst } from '../items/latest-first';
import { withWhoApproves } from '../items/who-approves';
import { withHeader } from '../../../parts/page-content';
import { isZero } from '../../../parts/money/amounts';
import { getReference } from '../../../parts/money/reference';

const moneyIn = ['PAYMENT_IN', 'DEPOSIT', 'INCOME', 'EXPENSE_REFUND'] as const;
const moneyOut = ['PAYMENT_OUT', 'ADVANCE', 'EXPENSE', 'INCOME_REFUND'] as const;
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

/** Whether the address has one of this list's filters, other than "all". */
export const asksForPayments = ({ address }: MemberVisit): boolean =>
  filterNames.some((name) => name !== 'all' && name === address.searchParams.get('show'));

export async function payments(visit: MemberVisit, book: Book): Promise<PageContent> {
  const { t, address } = visit;
  const filterName = filterNames.find((name) => name === address.searchParams.get('show')) ?? 'all';
  const { rows, limit } = await loadPayments(visit, book, filters[filterName]);
  const { nodes } = rows;
  const title = t('money.tabs.payments');
  return withHeader(
    { back: book.back, title, note: t('money.paymentsHelp') },
    <>
      {limit && <Notice>{t(limit)}</Notice>}
      <Table
        name={title}
        rows={nodes.length > 0 || address.search ? rows : []}
        fileCells={paymentCells(visit, book)}
        columns={buildColumns(visit, book, nodes)}
        menu={book.mayRecord && ((item: Item) => offerCorrection(visit, book, item))}
        filters={t.labels('money.show', filterNames)}
        hasSearch
        download="payments"
        downloadFrom={book.linkTo('payments')}
        empty={
          <EmptyState icon="money" title={t('money.empty.payments')}>
            {t('money.empty.paymentsHelp')}
          </EmptyState>
        }
      />
    </>,
  );
}

async function loadPayments(visit: MemberVisit, book: Book, filter: Selection) {
  const isSearch = Boolean(visit.address.searchParams.get('q')?.trim());
  const asksForFile = Boolean(findFormat(visit.address));
  if (asksForFile && !isSearch) return { rows: await beginLatestFirst(visit, book, filter) };
  const { rows, limit } = await loadItems(visit, book, { ...filter, orderBy: 'DATE', descending: true });
  // `limit` is set if the list was too long to sort or the search found too many names. It is then not sorted here.
  const items = await withWhoApproves(visit, book.id, rows.nodes);
  const nodes = limit ? items : items.toSorted((a, b) => b.datedAt.localeCompare(a.datedAt));
  return { rows: { ...rows, nodes }, limit };
}

/** The table of entries that wait for approval. It stands above the cash book, which does not have them yet. */
export function WaitingEntries({ book, rows }: { book: Book; rows: readonly Item[] }) {
  const visit = useMemberVisit();
  const { t } = visit;
  const showAllButton = (
    <LinkButton href={withQuery(book.linkTo('payments'), { show: 'waiting' })}>
      {t('money.cashBook.showAll')}
    </LinkButton>
  );
  return (
    <Table
      id="waiting"
      title={t('money.show.waiting')}
      action={showAllButton}
      rows={rows}
      columns={buildColumns(visit, book, rows)}
    />
  );
}

const isAmong = (kinds: readonly string[], { kind }: Item): boolean => kinds.includes(kind);

/** Undefined for transfers, write-offs and other corrections. */
function findDirectionByKind(item: Item): 'in' | 'out' | undefined {
  if (isAmong(moneyIn, item)) return 'in';
  return isAmong(moneyOut, item) ? 'out' : undefined;
}

const signs = { in: '+', out: '−' };

/** Returns the reference and the reason of an item. If they are the same, as after a bank import, it returns one. */
export const getTexts = (item: Pick<Item, 'reference' | 'reason'>) => uniq([getReference(item), item.reason]);

function buildColumns(visit: MemberVisit, book: Book, listedItems: readonly Item[]): TableColumns<Item> {
  const { t, linkTo } = visit;
  const describeDetails = (item: Item) => {
    const { name, kind, details } = getItemWords(visit, book, item);
    // The details of an unpaid bill end with its reason.
    const texts = getTexts(item).filter((text) => text !== kind && (!item.dueAt || text !== item.reason));
    return joinWithCommas(describeCorrection(visit, item), name !== kind && kind, details, ...texts);
  };
  return {
    name: {
      label: t('common.details'),
      value: (item) => getItemWords(visit, book, item).name,
      note: describeDetails,
      href: ({ id }) => linkTo('money', 'items', id),
    },
    date: { label: t('common.date'), day: 'datedAt', place: 'brief' },
    amount: {
      label: t('common.amount'),
      value: 'amount',
      cell: (item) => showAmount(visit, item, listedItems),
      place: 'key',
    },
    status: { label: t('common.status'), cell: (item) => showStatus(visit, item), place: 'end' },
  };
}

/**
 * Shows the amount, with a sign if it is a payment. A reversed item has an amount of zero. It shows the amount of its
 * reversal, struck out, if that reversal is in the list.
 */
function showAmount({ format }: MemberVisit, item: Item, listedItems: readonly Item[]) {
  if (isZero(item.amount)) {
    const reversal = listedItems.find(({ undoes, status }) => undoes?.id === item.id && status === 'POSTED');
    return reversal ? <s>{format.exact(reversal.amount)}</s> : '–';
  }
  const direction = findDirectionByKind(item);
  const sign = direction ? signs[direction] : '';
  const amount = <bdi>{sign + format.exact(item.amount)}</bdi>;
  return item.status === 'REJECTED' ? <s>{amount}</s> : amount;
}

function showStatus({ t, linkTo }: MemberVisit, item: Item) {
  const flaw = findFlaw(item);
  if (flaw) return <Badge tone={flaw.tone}>{t(flaw.key)}</Badge>;
  return hasReceipt(item) && <a href={linkTo('print', 'receipt', item.id)}>{t('print.receiptTitle')}</a>;
}

const isMoneyAccount = (account: string | null): boolean => /^(bank(:.+)?|cash|mobile)$/.test(account ?? '');

/**
 * Returns whether the item brings money in or out, as the cash book counts it. Returns undefined for withheld tax,
 * opening balances, and transfers between two accounts that hold money.
 */
function findDirection(item: Item): 'in' | 'out' | undefined {
  const { kind, through, fromAccount, toAccount } = item;
  if (!through) return undefined;
  if (kind !== 'TRANSFER') return findDirectionByKind(item);
  const leavesMoneyAccount = isMoneyAccount(fromAccount);
  const entersMoneyAccount = isMoneyAccount(toAccount);
  if (leavesMoneyAccount && entersMoneyAccount) return undefined;
  if (leavesMoneyAccount) return 'out';
  const isOpeningBalance = fromAccount === 'reserve' || fromAccount === 'loss';
  return entersMoneyAccount && !isOpeningBalance ? 'in' : undefined;
}

/**
 * The cells of the download. "Money in" and "Money out" have only payments that count, so that they can be added up.
 */
export function paymentCells(visit: MemberVisit, book: Book): FileCells<Item> {
  const { t } = visit;
  const getCountedAmount = (item: Item, direction: 'in' | 'out') =>
    findDirection(item) === direction && !findFlaw(item) ? item.amount : undefined;
  return {
    date: ({ datedAt }) => ({ at: datedAt }),
    name: (item) => getPartyName(visit, book, item),
    kind: (item) => entryName(visit.t, { kind: item.kind, item }),
    purpose: (item) => joinWithCommas(getItemWords(visit, book, item).purpose, item.reason),
    reference: getReference,
    amount: ({ amount }) => amount,
    in: (item) => getCountedAmount(item, 'in'),
    out: (item) => getCountedAmount(item, 'out'),
    currency: ({ amount }) => amount.currency,
    status: (item) => t(findFlaw(item)?.key ?? 'money.status.approved'),
    recorded: ({ recordedAt }) => ({ at: recordedAt }),
  };
}
