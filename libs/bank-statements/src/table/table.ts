// Reads the bookings of a bank's list that is a table. All lines are looked at together, since they explain each other.
import { sortBy } from 'es-toolkit';
import { groupBy, indexBy } from '@jointly/kernel';
import { columnName, dayReader, figureReader } from '@jointly/tables';
import type { Booking, Books, ClosingBalance } from '../list';
import { findBreaks, findLastBalance } from './balance';
import { findCurrency, findCurrencyInTitle, isMoney } from './currency';
import { looksLikeCard, setOtherSigns, setWrittenSigns } from './directions';
import { isPayment, type Entry } from './entry';
import { chargeAsBalanced, grossOf, setFees } from './fees';
import { readBalance, readLine, textOf, type TableFormat } from './line';
import type { BankLine, BankTable } from './meanings';

export function bookingReader(table: BankTable, books: Books): (line: BankLine) => Booking | undefined {
  const format = findFormat(table, books);
  // The running balance also counts the lines that are left out.
  const entries = sortBy([...table.lines, ...table.leftOut], ['row']).map((line) => toEntry(line, format));
  const byCurrency = groupBy(joinTexts(entries), ({ currency }) => currency);
  settle(table, entries, [...byCurrency.values()]);
  for (const column of table.columns.unexplained ?? [])
    table.report.note('UNUSED_AMOUNTS', { column: columnName(column), heading: table.headingOf(column) });
  const closing = findClosing(byCurrency.get(books.currency) ?? [], books);
  const byLine = indexBy(entries, 'line');
  return (line) => toBooking(byLine.get(line)!, books, closing);
}

function findFormat(table: BankTable, books: Books): TableFormat {
  const { columns, title, language, report } = table;
  const money = (['amount', 'in', 'out', 'net', 'balance', 'fee'] as const).flatMap(
    (meaning) => columns[meaning] ?? [],
  );
  return {
    books,
    currency: findCurrency(money.map((column) => table.headingOf(column)).join(' ')) ?? findCurrencyInTitle(title),
    readDay: dayReader(table.cells('day'), title, report),
    readFigure: figureReader(table.cells(...money), books.decimals, language, report),
  };
}

function toEntry(line: BankLine, format: TableFormat): Entry {
  const [written, balance] = [readLine(line, format), readBalance(line, format)];
  const currency = findCurrency(line.text('currency').toUpperCase()) ?? format.currency ?? format.books.currency;
  const entry = { line, written, balance, currency, text: textOf(line), fee: 0, charged: 0, doubts: [] };
  if ('remark' in written) {
    const movesNothing = ['NO_PAYMENT', 'MORE_TEXT'].includes(written.remark);
    return { ...entry, day: undefined, sign: 1, amount: movesNothing ? 0 : NaN };
  }
  const { day, minor } = written;
  return { ...entry, day, currency: written.currency ?? currency, sign: undefined, amount: Math.abs(minor) };
}

/** A long text continues in the next line, which has neither a day nor an amount. */
function joinTexts(entries: readonly Entry[]): Entry[] {
  const joined: Entry[] = [];
  for (const entry of entries) {
    const last = joined.at(-1);
    const goesOn = last && isPayment(last) && 'remark' in entry.written && entry.written.remark === 'MORE_TEXT';
    if (goesOn) [last.text, entry.text] = [`${last.text} ${entry.text}`, ''];
    else joined.push(entry);
  }
  return joined;
}

/** Finds the directions and the fees, and checks them by the running balance of each currency. */
function settle(table: BankTable, entries: readonly Entry[], currencies: readonly (readonly Entry[])[]): void {
  const payments = entries.filter(isPayment);
  const isSigned = setWrittenSigns(payments, table);
  const showsNoDirection = !payments.some(({ sign }) => sign) && entries.every(({ balance }) => balance === undefined);
  if (showsNoDirection && payments.length > 0) table.report.note('ALL_RECEIVED');
  if (looksLikeCard(payments, table)) table.report.note('CARD_SIGNS');
  setFees(payments);
  for (const some of currencies) {
    chargeAsBalanced(some);
    setOtherSigns(some, isSigned || showsNoDirection);
    if (some.every(({ sign }) => sign)) for (const entry of findBreaks(some)) entry.doubts.push('BALANCE');
  }
}

function findClosing(entries: readonly Entry[], { decimals }: Books): ClosingBalance | undefined {
  const balance = entries.every(({ sign }) => sign) ? findLastBalance(entries) : undefined;
  const day = entries
    .flatMap((entry) => entry.day ?? [])
    .sort()
    .at(-1);
  return balance === undefined || !day ? undefined : { day, amount: `${balance / 10 ** decimals}` };
}

/** Undefined for a text that was joined to the line above. @throws the line's refusal */
function toBooking(entry: Entry, books: Books, closing: ClosingBalance | undefined): Booking | undefined {
  const { line, text, currency, written } = entry;
  if ('remark' in written) {
    if (written.remark === 'MORE_TEXT' && text === '') return undefined;
    if (written.remark === 'MORE_TEXT' || written.remark === 'NO_PAYMENT') throw line.skip('NO_PAYMENT');
    throw written.remark === 'NOT_COMPLETED'
      ? line.skip(written.remark, written.at)
      : line.refuse(written.remark, written.at);
  }
  const [gross, toText] = [grossOf(entry), (minor: number) => `${minor / 10 ** books.decimals}`];
  const [amount, fee] = [toText(Math.abs(gross)), toText(entry.fee)];
  if (!entry.sign) throw line.refuse('NO_DIRECTION', written.column);
  if (![amount, fee].every((one) => isMoney(one, currency))) throw line.refuse('NO_AMOUNT', written.column);
  for (const code of entry.doubts) line.doubt(code, code === 'BALANCE' ? 'balance' : written.column);
  return {
    day: written.day,
    amount,
    direction: gross < 0 ? 'OUT' : 'IN',
    text,
    currency: currency === books.currency ? undefined : currency,
    reference: line.text('reference') || undefined,
    fee: { amount: fee, name: line.table.headingOf(line.table.columns.fee?.[0] ?? -1) || 'Fee' },
    closing,
  };
}
