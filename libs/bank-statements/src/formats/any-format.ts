// Reads the bank lists that are not tables: CAMT, OFX, MT940, and pasted messages of mobile money.
import { omit, round, sumBy, uniq } from 'es-toolkit';
import { UnreadableTable, writtenDay, type ListRow, type Report } from '@jointly/tables';
import type { Booking, Books, ClosingBalance, PlacedRow, Statement, UncheckedList } from '../list';
import { signs } from '../table/balance';
import { isMoney } from '../table/currency';
import { readCamt } from './camt';
import { readMessages } from './messages';
import { readMt940 } from './mt940';
import { readOfx } from './ofx';

/**
 * Reads the rows and the closing balance of such a list. Returns undefined for a text in none of these formats.
 * @throws UnreadableTable if the file is incomplete
 */
export function readOwnFormat(text: string, books: Books, report: Report) {
  const list = readStandard(text) ?? readMessages(text, books, report);
  if (!list) return undefined;
  const { rows, closing, statements = [], ...summary } = list;
  const chosenAccount = askForAccount(rows, books, report);
  const chosenRows = rows.filter(({ account }) => chosenAccount === 'ALL' || account === chosenAccount);
  for (const statement of statements) checkBalances(statement, report);
  return {
    rows: chosenRows.map((row) => toCheckedRow(row, books)),
    summary: { ...summary, ...(closing && isUsable(closing, books) && { closing }) },
  };
}

/** All rows are entered in one account of the book. So a person chooses, if a file has several in the book's currency. */
function askForAccount(rows: readonly PlacedRow[], books: Books, report: Report): string {
  const rowsToEnter = rows.filter(({ currency }) => !currency || currency === books.currency);
  const accounts = uniq(rowsToEnter.flatMap(({ account }) => account || []));
  if (accounts.length < 2) return 'ALL';
  return report.require('ACCOUNT', [...accounts, 'ALL'], {}, books.isUnattended ? 'ALL' : undefined);
}

/** Nothing shows which booking is wrong or missing, so a difference is a question about the whole file. */
function checkBalances({ opening, closing, rows }: Statement, report: Report): void {
  if (!opening || !closing) return;
  const sum = round(Number(opening.amount) + sumBy(rows, (row) => signs[row.direction] * Number(row.amount)), 3);
  // `count` notes the check as passed or failed, and returns whether it passed.
  if (!report.count('BALANCE', sum === Number(closing.amount)))
    report.askPerson('CLOSING_BALANCE', ['IGNORE'], { text: closing.amount, sum: `${sum}` });
}

/** Recognises CAMT and OFX by their root elements, and MT940 by field tags such as ":61:". */
function readStandard(text: string): UncheckedList | undefined {
  const start = text.slice(0, 4_000);
  if (/<([\w-]+:)?BkToCstmr/.test(start)) return readCamt(requireEnd(/<\/([\w-]+:)?BkToCstmr/, text));
  if (/<OFX>/i.test(start)) return readOfx(requireEnd(/<\/OFX>/i, text));
  const isMt940 = /^:\d\d[A-Z]?:/m.test(start) && /^:61:/m.test(text);
  return isMt940 ? readMt940(text) : undefined;
}

/** Returns the text if it has its closing tag, and throws otherwise. A download that broke off would lack bookings. */
function requireEnd(end: RegExp, text: string): string {
  if (!end.test(text)) throw new UnreadableTable('INCOMPLETE');
  return text;
}

const isDay = (day: string): boolean => writtenDay(day)?.day === day;

const isUsable = ({ day, amount, currency }: ClosingBalance, books: Books): boolean =>
  isDay(day) && (!currency || currency === books.currency) && isMoney(amount, books.currency);

/** Returns the code of the remark that says why a booking is not taken, or undefined if it is taken. */
function findObstacle({ isPending, obstacle, amount, fee, day }: PlacedRow, currency: string): string | undefined {
  if (isPending) return 'NOT_COMPLETED';
  if (!isMoney('0', currency)) return 'NO_CURRENCY';
  if (!isMoney(amount, currency) || Number(amount) < 0) return 'NO_AMOUNT';
  if (!Number(amount) && !Number(fee?.amount)) return 'NO_PAYMENT';
  return isDay(day) ? obstacle : 'NO_DAY';
}

const statusByObstacle: Readonly<Record<string, 'SKIPPED' | 'WAITING'>> = {
  NOT_COMPLETED: 'SKIPPED',
  NO_PAYMENT: 'SKIPPED',
  WORDING: 'WAITING',
};

function toCheckedRow(unchecked: PlacedRow, books: Books): ListRow<Booking> {
  const {
    row,
    remarks = [],
    currency: namedCurrency,
    ...booking
  } = omit(unchecked, ['account', 'isPending', 'obstacle']);
  const currency = namedCurrency || books.currency;
  const signedAmount = Number(booking.amount) * signs[booking.direction];
  const amount =
    currency === books.currency && isMoney(booking.amount, currency) && signedAmount ? signedAmount : undefined;
  const placeAndCells = { place: `${row}`, amount, cells: [booking.day, booking.text, booking.amount] };
  const code = findObstacle(unchecked, currency);
  const values = code === 'NO_CURRENCY' ? { subject: 'file', text: currency } : {};
  if (code) return { ...placeAndCells, status: statusByObstacle[code] ?? 'WRONG', remarks: [{ code, values }] };
  return {
    ...placeAndCells,
    status: 'TAKEN',
    remarks,
    value: { ...booking, ...(currency !== books.currency && { currency }) },
  };
}
