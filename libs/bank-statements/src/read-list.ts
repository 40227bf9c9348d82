import { sortBy } from 'es-toolkit';
import { ifSet, parseMoney } from '@jointly/kernel';
import { corrected, readTable, sectionsOf, UnreadableTable, writtenDay, type ListColumn } from '@jointly/tables';
import { readCamt } from './formats/camt';
import { bankHeadings } from './table/headings';
import { describeBankColumns } from './table/layout';
import type { Answers, BankList, BankRow, PlacedRow, UncheckedList, Unread, Books } from './list';
import { readMessages } from './formats/messages';
import { readMt940 } from './formats/mt940';
import { readOfx } from './formats/ofx';
import { readTables } from './table/tables';

/**
 * A bank's list: a table, messages of mobile money, CAMT, OFX or MT940.
 * @param answers what a person said about the order of days or the decimal mark, after an `AmbiguousList`
 * @throws UnreadableTable, AmbiguousList
 */
export async function readBankList(text: string, books: Books, answers: Answers = {}): Promise<BankList> {
  return checkAgainstBooks(await readAnyFormat(text, books, answers), books);
}

async function readAnyFormat(text: string, books: Books, answers: Answers): Promise<UncheckedList> {
  const read = standardReader(text);
  if (read) return read(text);
  const messages = readMessages(text, books, answers);
  if (messages) return { ...messages, isOfMessages: true };
  return readTables(corrected((await readTable(text)).rows, answers), books, answers);
}

function standardReader(text: string): ((text: string) => UncheckedList) | undefined {
  const start = text.slice(0, 4_000);
  if (/<([\w-]+:)?BkToCstmr/.test(start)) return requireEnd(/<\/([\w-]+:)?BkToCstmr/, readCamt);
  if (/<OFX>/i.test(start)) return requireEnd(/<\/OFX>/i, readOfx);
  return /^:\d\d[A-Z]?:/m.test(start) && /^:61:/m.test(text) ? readMt940 : undefined;
}

/** A download that broke off lacks bookings, so nothing of it is read. */
const requireEnd = (end: RegExp, read: (text: string) => UncheckedList) => (text: string) => {
  if (!end.test(text)) throw new UnreadableTable('INCOMPLETE');
  return read(text);
};

/**
 * The columns of a list's first table, with what each is taken for. Empty for a list that is no table. Only its
 * beginning is read. @throws UnreadableTable
 */
export async function bankColumns(text: string, books: Books, answers: Answers = {}): Promise<ListColumn[]> {
  const start = text.slice(0, 40_000);
  if (standardReader(start) || readMessages(start, books, { dayOrder: 'DAY_FIRST', decimalMark: '.' })) return [];
  const [first] = sectionsOf(corrected((await readTable(start)).rows, answers), bankHeadings);
  return describeBankColumns(first!.rows, books.currency, answers.columns);
}

/** Removes the currency from rows in the currency of the books, and reports rows with an impossible day or amount. */
function checkAgainstBooks(
  { rows, unread, isOfMessages, closing }: UncheckedList,
  { currency: bookCurrency }: Books,
): BankList {
  const isAmount = ({ amount, currency = bookCurrency }: BankRow): boolean => {
    try {
      return parseMoney(amount, currency).minor > 0;
    } catch {
      return false;
    }
  };
  const isDay = ({ day }: BankRow): boolean => writtenDay(day)?.day === day;
  const validRows: PlacedRow[] = [];
  const invalidRows: Unread[] = [];
  for (const row of rows) {
    const reason = !isDay(row) ? 'NO_DAY' : !isAmount(row) ? 'NO_AMOUNT' : undefined;
    if (reason) invalidRows.push({ row: row.row, text: `${row.day} ${row.text} ${row.amount}`, reason });
    else validRows.push(row);
  }
  return {
    ...(closing && isUsable(closing, bookCurrency) && { closing: { day: closing.day, amount: closing.amount } }),
    ...ifSet({ isOfMessages }),
    rows: validRows.map(({ currency, row: _, ...row }) =>
      currency && currency !== bookCurrency ? { ...row, currency } : row,
    ),
    unread: sortBy([...unread, ...invalidRows], ['row']),
  };
}

/** Whether a balance has a real day, and an amount in the currency of the books. */
function isUsable({ day, amount, currency }: NonNullable<UncheckedList['closing']>, bookCurrency: string): boolean {
  try {
    return parseMoney(amount, currency || bookCurrency).currency === bookCurrency && writtenDay(day)?.day === day;
  } catch {
    return false;
  }
}
