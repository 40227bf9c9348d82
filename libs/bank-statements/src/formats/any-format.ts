// Reads the lists that are no tables.
import { UnreadableTable, writtenDay, type ListRow, type Report } from '@jointly/tables';
import type { Booking, Books, ClosingBalance, PlacedRow, UncheckedList } from '../list';
import { isMoney } from '../table/currency';
import { readCamt } from './camt';
import { readMessages } from './messages';
import { readMt940 } from './mt940';
import { readOfx } from './ofx';

/** Undefined for a text in none of these formats. @throws UnreadableTable */
export function readOwnFormat(text: string, books: Books, report: Report) {
  const list = readStandard(text) ?? readMessages(text, books, report);
  if (!list) return undefined;
  const { rows, closing, ...summary } = list;
  return {
    rows: rows.map((row) => toCheckedRow(row, books)),
    summary: { ...summary, ...(closing && isUsable(closing, books) && { closing }) },
  };
}

function readStandard(text: string): UncheckedList | undefined {
  const start = text.slice(0, 4_000);
  if (/<([\w-]+:)?BkToCstmr/.test(start)) return readCamt(requireEnd(/<\/([\w-]+:)?BkToCstmr/, text));
  if (/<OFX>/i.test(start)) return readOfx(requireEnd(/<\/OFX>/i, text));
  return /^:\d\d[A-Z]?:/m.test(start) && /^:61:/m.test(text) ? readMt940(text) : undefined;
}

/** A download that broke off lacks bookings, so nothing of it is read. */
function requireEnd(end: RegExp, text: string): string {
  if (!end.test(text)) throw new UnreadableTable('INCOMPLETE');
  return text;
}

const isDay = (day: string): boolean => writtenDay(day)?.day === day;

const isUsable = ({ day, amount, currency }: ClosingBalance, books: Books): boolean =>
  isDay(day) && (!currency || currency === books.currency) && isMoney(amount, books.currency);

function toCheckedRow({ row, isPending, currency: named, ...booking }: PlacedRow, books: Books): ListRow<Booking> {
  const { day, text, amount } = booking;
  const currency = named || books.currency;
  const placed = { place: `${row}`, cells: [day, text, amount] };
  const hasAmount = isMoney(amount, currency) && Number(amount) > 0;
  const code = isPending ? 'NOT_COMPLETED' : !hasAmount ? 'NO_AMOUNT' : !isDay(day) ? 'NO_DAY' : undefined;
  if (code) return { ...placed, status: isPending ? 'SKIPPED' : 'WRONG', remarks: [{ code, values: {} }] };
  return {
    ...placed,
    status: 'TAKEN',
    remarks: [],
    value: { ...booking, ...(currency !== books.currency && { currency }) },
  };
}
