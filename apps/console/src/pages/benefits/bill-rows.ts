// Turns a member's items into rows. Each row has the amount that is on its paper, and the rows add up to the account.
import { sortBy } from 'es-toolkit';
import { isAboveZero, isZero, negate, subtract, sum } from '../../parts/money/amounts';
import { billFor } from '../../parts/money/bill';
import { entryName, withJoinedSteps } from '../../parts/money/entry-name';
import type { Money } from '../../texts/formatter';
import type { MemberVisit } from '../../visit';
import type { Bills, Heading, Invoice, Item } from './bills.query';

export interface BillRow {
  readonly name: string;
  readonly note?: string | undefined;
  readonly href?: string | undefined;
  readonly datedAt?: string;
  /** Positive if the member owes it. */
  readonly amount: Money;
  /** What the member still has to pay of it. */
  readonly unpaid?: Money | undefined;
}

/** The rows of one paper, which stay together. */
interface Group {
  readonly recordedAt: string;
  readonly rows: readonly BillRow[];
  /** What the row of a write-off calls the paper. */
  readonly name: string;
  readonly items: readonly Item[];
}

const withSign = (item: Item, amount: Money): Money => (item.inFavourOf === 'ASSOCIATION' ? amount : negate(amount));

const sumUnpaid = (items: readonly Item[]) =>
  sum(items.flatMap(({ inFavourOf, open }) => (inFavourOf === 'ASSOCIATION' && !isZero(open) ? open : [])));

/** The row of the item in the statement. The statement begins with its day, so that the row is on the first sheet. */
function linkToStatement({ linkTo, format }: MemberVisit, partyId: string, { id, book, datedAt }: Item): string {
  const statement = linkTo('print', 'statement', partyId);
  const query = new URLSearchParams({ from: format.field(datedAt), ...(book && { book: book.id }) });
  return `${statement}${statement.includes('?') ? '&' : '?'}${query}#${id}`;
}

function writeOffRows({ t }: MemberVisit, { items, name }: Group): BillRow[] {
  const writtenOff = sum(items.map((item) => withSign(item, item.writtenOff)));
  return writtenOff ? [{ name: t('benefits.writtenOff'), note: name, amount: negate(writtenOff) }] : [];
}

function nameItem({ t }: MemberVisit, item: Item): string {
  const { resultHeading, kind } = item;
  return t.optional(`benefits.entries.${resultHeading}.${kind}`) ?? entryName(t, { kind, item });
}

function groupsOfItems(visit: MemberVisit, partyId: string, items: readonly Item[]): Group[] {
  const entries = items.map((item) => ({
    item,
    kind: item.kind,
    at: item.recordedAt,
    amount: withSign(item, item.originalAmount),
  }));
  return withJoinedSteps(entries).map(({ item, amount }) => {
    const { recordedAt, datedAt } = item;
    const name = nameItem(visit, item);
    const note = billFor(visit, { ...item, action: null });
    const href = linkToStatement(visit, partyId, item);
    const row = { name, note, href, datedAt, amount, unpaid: sumUnpaid([item]) };
    return { recordedAt, rows: [row], name: note || name, items: [item] };
  });
}

/** The invoices that deduct the prepayment. One that is issued again only states it, since it is billed with that invoice. */
function listDeducting(invoices: readonly Invoice[], items: readonly Item[]): Invoice[] {
  let rest = sum(items.flatMap((item) => (item.isPrepayment ? withSign(item, item.originalAmount) : [])));
  const deducting: Invoice[] = [];
  for (const invoice of invoices) {
    if (!invoice.prepaid || invoice.replacedByNumber || !rest || !isAboveZero(rest)) continue;
    rest = subtract(rest, invoice.prepaid);
    deducting.push(invoice);
  }
  return deducting;
}

/** An invoice states its whole total, although the prepayment has a row of its own. */
function groupOfInvoice(
  visit: MemberVisit,
  invoice: Invoice,
  items: readonly Item[],
  deductsPrepayment: boolean,
): Group {
  const { t, linkTo } = visit;
  const { id, total, issuedAt, prepaid } = invoice;
  const name = billFor(visit, { action: null, invoiceNumber: invoice.number, memberInvoice: invoice });
  const row = { name, href: linkTo('invoices', id), datedAt: issuedAt, amount: total, unpaid: sumUnpaid(items) };
  const deduction = prepaid &&
    deductsPrepayment && { name: t('benefits.lessPrepaid'), note: name, amount: negate(prepaid) };
  return { recordedAt: issuedAt, rows: deduction ? [row, deduction] : [row], name, items };
}

/** The account decides what is owed. What its items add beyond their papers has a row of its own. */
function differenceRows({ t }: MemberVisit, items: readonly Item[], rows: readonly BillRow[]): BillRow[] {
  const posted = items.map((item) => withSign(item, item.originalAmount));
  const amount = sum([...posted, ...rows.map((row) => negate(row.amount))]);
  return amount ? [{ name: t('money.entryKinds.CORRECTION'), amount }] : [];
}

/** The rows that count under one heading of the member's results, the earliest first. Write-offs come last. */
export function listBillRows(visit: MemberVisit, bills: Bills, heading: Heading): BillRow[] {
  const items = bills.items.filter(({ resultHeading }) => resultHeading === heading);
  const invoices = heading === 'BILLED' ? bills.invoices : [];
  const itemsOf = ({ id }: Invoice) => items.filter(({ memberInvoice }) => memberInvoice?.id === id);
  const invoiced = new Set(invoices.flatMap(itemsOf));
  const deducting = listDeducting(invoices, items);
  const groups = [
    ...groupsOfItems(
      visit,
      bills.partyId,
      items.filter((item) => !invoiced.has(item)),
    ),
    ...invoices.map((invoice) => groupOfInvoice(visit, invoice, itemsOf(invoice), deducting.includes(invoice))),
  ];
  const inOrder = sortBy(groups, ['recordedAt']);
  const papers = inOrder.flatMap(({ rows }) => rows);
  const writeOffs = inOrder.flatMap((group) => writeOffRows(visit, group));
  return [...papers, ...differenceRows(visit, items, papers), ...writeOffs].filter(({ amount }) => !isZero(amount));
}
