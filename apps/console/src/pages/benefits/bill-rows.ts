// Turns the items on a member's account, such as charges and credits, into the rows of a table of bills. Each row has
// the amount that is on the member's paper (a bill or an invoice), and the rows add up to what the account says.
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
  /** The name of the paper, for the row of its write-off. */
  readonly name: string;
  readonly items: readonly Item[];
}

/** Makes an amount of the item positive if the member owes it, and negative if the member is owed it. */
const withSign = (item: Item, amount: Money): Money => (item.inFavourOf === 'ASSOCIATION' ? amount : negate(amount));

function sumUnpaid(items: readonly Item[]) {
  const openDebts = items.filter(({ inFavourOf, open }) => inFavourOf === 'ASSOCIATION' && !isZero(open));
  return sum(openDebts.map(({ open }) => open));
}

/** Links to the item's row in the statement. The statement starts on the item's day, so the row is on page one. */
function linkToStatement({ linkTo, format }: MemberVisit, partyId: string, { id, book, datedAt }: Item): string {
  const statement = linkTo('print', 'statement', partyId);
  const query = new URLSearchParams({ from: format.field(datedAt), ...(book && { book: book.id }) });
  return `${statement}${statement.includes('?') ? '&' : '?'}${query}#${id}`;
}

function buildWriteOffRows({ t }: MemberVisit, { items, name }: Group): BillRow[] {
  const writtenOffAmount = sum(items.map((item) => withSign(item, item.writtenOff)));
  return writtenOffAmount ? [{ name: t('benefits.writtenOff'), note: name, amount: negate(writtenOffAmount) }] : [];
}

function nameItem({ t }: MemberVisit, item: Item): string {
  const { resultHeading, kind } = item;
  return t.optional(`benefits.entries.${resultHeading}.${kind}`) ?? entryName(t, { kind, item });
}

/** Builds a group of one row for each item that is on no invoice. */
function buildItemGroups(visit: MemberVisit, partyId: string, items: readonly Item[]): Group[] {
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

/**
 * Lists the invoices from which a prepayment is deducted. It goes through the invoices in order, until the prepayments
 * on the member's account are used up. A replaced invoice deducts nothing.
 *
 * An invoice that was issued again may state a prepayment that is billed with that same invoice. Such a prepayment is
 * not deducted.
 */
function listDeductingInvoices(invoices: readonly Invoice[], items: readonly Item[]): Invoice[] {
  const prepayments = items.filter(({ isPrepayment }) => isPrepayment);
  let undeductedAmount = sum(prepayments.map((item) => withSign(item, item.originalAmount)));
  const deductingInvoices: Invoice[] = [];
  for (const invoice of invoices) {
    if (!undeductedAmount || !isAboveZero(undeductedAmount)) break;
    const isReplaced = Boolean(invoice.replacedByNumber);
    if (!invoice.prepaid || isReplaced) continue;
    undeductedAmount = subtract(undeductedAmount, invoice.prepaid);
    deductingInvoices.push(invoice);
  }
  return deductingInvoices;
}

/**
 * Builds the rows of an invoice. The first row has the invoice's whole total. A prepayment already has a row of its
 * own, so a second row deducts it. For example: prepayment 30, invoice 100, less prepaid −30.
 */
function buildInvoiceGroup(
  visit: MemberVisit,
  invoice: Invoice,
  items: readonly Item[],
  deductsPrepayment: boolean,
): Group {
  const { t, linkTo } = visit;
  const { id, total, issuedAt, prepaid } = invoice;
  const name = billFor(visit, { action: null, invoiceNumber: invoice.number, memberInvoice: invoice });
  const row = { name, href: linkTo('invoices', id), datedAt: issuedAt, amount: total, unpaid: sumUnpaid(items) };
  const rows: BillRow[] = [row];
  if (prepaid && deductsPrepayment) rows.push({ name: t('benefits.lessPrepaid'), note: name, amount: negate(prepaid) });
  return { recordedAt: issuedAt, rows, name, items };
}

/** The account decides what is owed. If the papers add up to another amount, a row shows the difference. */
function buildDifferenceRows({ t }: MemberVisit, items: readonly Item[], rows: readonly BillRow[]): BillRow[] {
  const postedAmounts = items.map((item) => withSign(item, item.originalAmount));
  const negatedRowAmounts = rows.map((row) => negate(row.amount));
  const difference = sum([...postedAmounts, ...negatedRowAmounts]);
  return difference ? [{ name: t('money.entryKinds.CORRECTION'), amount: difference }] : [];
}

/** The rows that count under one heading of the member's results, the earliest first. Write-offs come last. */
export function listBillRows(visit: MemberVisit, bills: Bills, heading: Heading): BillRow[] {
  const items = bills.items.filter(({ resultHeading }) => resultHeading === heading);
  const invoices = heading === 'BILLED' ? bills.invoices : [];
  const listInvoiceItems = ({ id }: Invoice) => items.filter(({ memberInvoice }) => memberInvoice?.id === id);
  const invoicedItems = new Set(invoices.flatMap(listInvoiceItems));
  const deductingInvoices = listDeductingInvoices(invoices, items);
  const uninvoicedItems = items.filter((item) => !invoicedItems.has(item));
  const groups = [
    ...buildItemGroups(visit, bills.partyId, uninvoicedItems),
    ...invoices.map((invoice) =>
      buildInvoiceGroup(visit, invoice, listInvoiceItems(invoice), deductingInvoices.includes(invoice)),
    ),
  ];
  const sortedGroups = sortBy(groups, ['recordedAt']);
  const paperRows = sortedGroups.flatMap(({ rows }) => rows);
  const writeOffs = sortedGroups.flatMap((group) => buildWriteOffRows(visit, group));
  const allRows = [...paperRows, ...buildDifferenceRows(visit, items, paperRows), ...writeOffs];
  return allRows.filter(({ amount }) => !isZero(amount));
}
