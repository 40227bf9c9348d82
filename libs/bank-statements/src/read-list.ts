import { parseMoney } from '@jointly/kernel';
import { readTable, writtenDay } from '@jointly/tables';
import { camtList } from './camt';
import type { Answers, BankList, BankRow, PlacedRow, UncheckedList, Unread } from './list';
import { messagesIn } from './messages';
import { mt940List } from './mt940';
import { ofxList } from './ofx';
import type { Books } from './table';
import { listOfTables } from './tables';

/**
 * A bank's list: a table, messages of mobile money, CAMT, OFX or MT940.
 * @param answers what a person said about the order of days or the decimal mark, after an `AmbiguousList`
 * @throws UnreadableTable, AmbiguousList
 */
export async function readBankList(text: string, books: Books, answers: Answers = {}): Promise<BankList> {
  return inBooks(await listIn(text, books, answers), books);
}

async function listIn(text: string, books: Books, answers: Answers): Promise<UncheckedList> {
  const start = text.slice(0, 4_000);
  if (/<([\w-]+:)?BkToCstmr/.test(start)) return camtList(text);
  if (/<OFX>/i.test(start)) return ofxList(text);
  if (/^:\d\d[A-Z]?:/m.test(start) && /^:61:/m.test(text)) return mt940List(text);
  const messages = messagesIn(text, books, answers);
  return messages ? { ...messages, isOfMessages: true } : listOfTables((await readTable(text)).rows, books, answers);
}

/** Removes the currency from rows in the currency of the books, and reports rows with an impossible day or amount. */
function inBooks({ rows, unread, isOfMessages }: UncheckedList, { currency: own }: Books): BankList {
  const isAmount = ({ amount, currency = own }: BankRow): boolean => {
    try {
      return parseMoney(amount, currency).minor > 0;
    } catch {
      return false;
    }
  };
  const isDay = ({ day }: BankRow): boolean => writtenDay(day)?.day === day;
  const right: PlacedRow[] = [];
  const wrong: Unread[] = [];
  for (const row of rows) {
    const reason = !isDay(row) ? 'NO_DAY' : !isAmount(row) ? 'NO_AMOUNT' : undefined;
    if (reason) wrong.push({ row: row.row, text: `${row.day} ${row.text} ${row.amount}`, reason });
    else right.push(row);
  }
  return {
    ...(isOfMessages && { isOfMessages }),
    rows: right.map(({ currency, row: _, ...row }) => (currency && currency !== own ? { ...row, currency } : row)),
    unread: [...unread, ...wrong].sort((one, other) => one.row - other.row),
  };
}
