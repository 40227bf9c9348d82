// Reads the bookings of a bank's list that is a table. All lines are looked at together, since they explain each other.
// Each line first becomes an `Entry`. Its `written` is the payment as the line states it, or a `remark` that says why
// the line is no payment. Its `sign` is 1 for money in, -1 for money out, and undefined while that is not known.
import { sortBy } from 'es-toolkit';
import { groupBy, indexBy, orThrow } from '@jointly/kernel';
import { dayReader, figureReader, textIn, wordsOf } from '@jointly/tables';
import type { Booking, Books, ClosingBalance } from '../list';
import { readOtherReferences } from '../other-references';
import { findBreaks, findLastBalance } from './balance';
import { findSigns } from './balance-signs';
import { findContradictedChoices, setChosenSigns } from './choices';
import { findAccountCurrencies, findCurrency, isMoney } from './currency';
import { setOtherSigns, setWrittenSigns } from './directions';
import { isPayment, type Entry } from './entry';
import { calculateSignedGross, setFees } from './fees';
import { findLineCurrency, readBalance, readLine, joinTextCells, type TableFormat } from './line';
import { doubtTotals } from './unnamed-totals';
import { findHolderColumns, readOwnNames } from './party-columns';
import { askAboutPlainAmounts } from './plain-amounts';
import { bankMeanings, type BankLine, type BankTable } from './meanings';
import { askWhichAreNoPayments } from './same-texts';

/** Analyses the whole table, and returns the function that gives the booking of each line. */
export function bookingReader(table: BankTable, books: Books): (line: BankLine) => Booking | undefined {
  // The running balance also counts the lines that are left out.
  const lines = sortBy([...table.lines, ...table.leftOut], ['row']);
  const format = findFormat(table, lines, books);
  const linesWithoutPayment = askWhichAreNoPayments(table);
  const entries = lines.map((line) => toEntry(line, format, linesWithoutPayment.has(line) && !line.hasOwnChoice));
  const byCurrency = groupBy(joinTexts(entries), ({ currency }) => currency);
  settleSignsAndFees(table, [...byCurrency.values()], books);
  if (!table.has('balance')) doubtTotals(entries.filter(isPayment));
  const closing = findClosing(byCurrency.get(books.currency) ?? [], books);
  for (const entry of entries.filter(isPayment)) {
    const isKnown = hasSign(entry) && entry.currency === books.currency;
    entry.line.amount = isKnown ? calculateSignedGross(entry) / 10 ** books.decimals : NaN;
  }
  const byLine = indexBy(entries, 'line');
  const holderColumns = findHolderColumns(table);
  const usedColumns = new Set(table.columnsFor(...bankMeanings));
  return (line) => {
    const booking = toBooking(orThrow(byLine.get(line), 'the entry of a line'), books, closing);
    if (!booking) return undefined;
    const otherCells = line.cells.filter((cell, column) => cell !== '' && !usedColumns.has(column)).map(textIn);
    return { ...booking, ...readOwnNames(line, holderColumns, booking.direction), ...readOtherReferences(otherCells) };
  };
}

function findFormat(table: BankTable, lines: readonly BankLine[], books: Books): TableFormat {
  const { title, language, report } = table;
  const moneyColumns = table.columnsFor('amount', 'in', 'out', 'net', 'balance', 'fee');
  const headedCurrency = findCurrency(moneyColumns.map((column) => table.headingOf(column)).join(' '));
  const accountCurrencies = findAccountCurrencies(table, lines);
  return {
    books,
    currencyOf: (line) => headedCurrency ?? accountCurrencies.get(line),
    isInMinorUnits: books.decimals > 0 && countsMinorUnits(table),
    readDay: dayReader(table.cells('day'), title, report),
    readFigure: figureReader(table.cells(...moneyColumns), books.decimals, language, report),
  };
}

/**
 * Whether the amounts are in minor units. Payment services export 45.00 as 4500 below a heading such as "amount_cents".
 * For such a heading, the person is asked.
 */
function countsMinorUnits(table: BankTable): boolean {
  const amountColumns = table.columnsFor('amount', 'in', 'out', 'net');
  const column = amountColumns.find((index) => namesMinorUnits(`${table.heading.cells[index]}`));
  if (column === undefined) return false;
  const example = table.lines.find((line) => line.text(column) !== '');
  return example?.ask('AMOUNTS_IN', ['CENTS', 'WHOLE'], column) === 'CENTS';
}

const minorUnits = /\b(cents?|centimes|centavos|centimos|centesimi|pence|kobo|paise|pesewas|minor|subunits?)\b/;

function namesMinorUnits(heading: string): boolean {
  // This turns "amountCents" into "amount Cents".
  const spacedHeading = heading.replace(/\p{Lu}\p{Ll}/gu, ' $&');
  return minorUnits.test(wordsOf(spacedHeading));
}

function toEntry(line: BankLine, format: TableFormat, isNoPayment: boolean): Entry {
  const written: Entry['written'] = isNoPayment ? { remark: 'NO_PAYMENT' } : readLine(line, format);
  const balance = readBalance(line, format);
  const currency = findLineCurrency(line, format);
  const entry = { line, written, balance, currency, text: joinTextCells(line), fee: 0, charged: 0, doubts: [] };
  if ('remark' in written) {
    const movesNothing = ['NO_PAYMENT', 'MORE_TEXT'].includes(written.remark);
    // NaN stands for an unknown amount.
    return { ...entry, day: undefined, sign: 1, amount: movesNothing ? 0 : NaN };
  }
  const { hasOwnDay, minor, soundsLikeNoPayment } = written;
  return {
    ...entry,
    // A typed day says nothing about the order of the rows.
    day: hasOwnDay ? written.day : undefined,
    currency: written.currency ?? currency,
    sign: undefined,
    amount: Math.abs(minor),
    doubts: soundsLikeNoPayment && !line.hasOwnChoice ? ['MAY_BE_TOTAL'] : [],
  };
}

/**
 * Appends a line that has only text to the payment above it, and empties the text of that line. Returns the entries
 * without the appended lines.
 */
function joinTexts(entries: readonly Entry[]): Entry[] {
  const joinedEntries: Entry[] = [];
  for (const entry of entries) {
    const last = joinedEntries.at(-1);
    const hasOnlyText = 'remark' in entry.written && entry.written.remark === 'MORE_TEXT';
    if (hasOnlyText && last && isPayment(last)) {
      last.text = `${last.text} ${entry.text}`;
      entry.text = '';
    } else joinedEntries.push(entry);
  }
  return joinedEntries;
}

const hasSign = ({ sign }: Entry): boolean => sign !== undefined;

/** Finds the directions and the fees, and checks them by the running balance of each currency. */
function settleSignsAndFees(table: BankTable, entriesByCurrency: readonly (readonly Entry[])[], books: Books): void {
  const entries = entriesByCurrency.flat();
  const payments = entries.filter(isPayment);
  // A list is signed if it shows money out by a minus or in a column of its own. `setOtherSigns` later takes the
  // missing signs from the running balance.
  const isSigned = setWrittenSigns(payments, table, books.isPreview);
  const showsNoDirection = !payments.some(hasSign) && entries.every(({ balance }) => balance === undefined);
  if (isSigned || showsNoDirection) askAboutPlainAmounts(entries, table, books.isPreview);
  setChosenSigns(payments, isSigned);
  setFees(table, entriesByCurrency, books);
  const unsignedPayments = payments.filter(({ sign }) => !sign);
  const staySigned = entriesByCurrency.map((ofCurrency) => setOtherSigns(ofCurrency, isSigned)).every(Boolean);
  for (const ofCurrency of entriesByCurrency) checkBalances(ofCurrency, table);
  if (!staySigned && unsignedPayments.some(({ sign }) => sign === -1)) table.report.note('SIGNS_BY_BALANCE');
}

/** A row that does not fit gets a doubt, so that it is entered only if the person chooses it. */
function checkBalances(entries: readonly Entry[], { report }: BankTable): void {
  // An amount without a direction proves nothing, like one that can't be read.
  const steps = entries.map((entry) => (entry.sign ? entry : { ...entry, amount: NaN }));
  const breaks = findBreaks(steps);
  for (const { doubts } of new Set([...breaks, ...findContradictedChoices(entries)])) doubts.push('BALANCE');
  // The oldest balance follows from no other, and one beside an unreadable amount proves nothing.
  const checkedCount = steps.filter(({ balance, amount }) => balance !== undefined && amount >= 0).length - 1;
  // The report counts one failed check for each break, and the others as passed.
  for (let index = 0; index < checkedCount; index++) report.count('BALANCE', index >= breaks.length);
  const inGaps = entries.every(hasSign) ? [] : findSigns(entries).inGaps;
  for (const { sign, balance } of inGaps) if (!sign && balance !== undefined) report.count('BALANCE', false);
}

function findClosing(entries: readonly Entry[], { decimals }: Books): ClosingBalance | undefined {
  const balance = entries.every(hasSign) ? findLastBalance(entries) : undefined;
  const day = entries
    .filter(isPayment)
    .map(({ written }) => written.day)
    .sort()
    .at(-1);
  return balance === undefined || !day ? undefined : { day, amount: `${balance / 10 ** decimals}` };
}

/**
 * Builds the booking of a line. Returns undefined for a line whose text was appended to the line above. `line.skip` and
 * `line.refuse` note on the line why it is not taken. Throwing their result ends the reading of this line only.
 */
function toBooking(entry: Entry, books: Books, closing: ClosingBalance | undefined): Booking | undefined {
  const { line, text, currency, written } = entry;
  if ('remark' in written) {
    const { remark, at } = written;
    const wasAppendedAbove = remark === 'MORE_TEXT' && text === '';
    if (wasAppendedAbove) return undefined;
    if (remark === 'MORE_TEXT' || remark === 'NO_PAYMENT') throw line.skip('NO_PAYMENT');
    throw remark === 'NOT_COMPLETED' ? line.skip(remark, at) : line.refuse(remark, at);
  }
  const gross = calculateSignedGross(entry);
  const toText = (minor: number) => `${minor / 10 ** books.decimals}`;
  const amount = toText(Math.abs(gross));
  const fee = toText(entry.fee);
  if (!entry.sign) throw line.refuse('NO_DIRECTION', written.column);
  if (![amount, fee].every((figure) => isMoney(figure, currency))) throw line.refuse('NO_AMOUNT', written.column);
  for (const code of new Set(entry.doubts)) line.doubt(code, code === 'BALANCE' ? 'balance' : written.column);
  const refundColumn = line.table.columns.refund?.find((column) => /[1-9]/.test(line.text(column)));
  if (refundColumn !== undefined) line.doubt('REFUND', refundColumn);
  return {
    day: written.day,
    amount,
    direction: gross < 0 ? 'OUT' : 'IN',
    text,
    currency: currency === books.currency ? undefined : currency,
    reference: line.text('reference') || undefined,
    fee: { amount: fee, name: line.table.headingFor('fee') || 'Fee' },
    closing,
  };
}
