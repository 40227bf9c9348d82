// Reduces the amounts in a row of an opening list to one "debit": 100 if the party owes 100, and -100 if it is owed 100.
// An opening list has the debts with which a book begins. A row can state a debt of 70 in three ways:
// - as a `balance` of 70,
// - as a billed `amount` of 90, a further `charge` of 10, and 30 `paid`,
// - as 100 in the debit column (`receivable`) and 30 in the credit column (`payable`).
// A payment is read with the opposite sign of its debt, so it is deducted by adding it.
// `line.doubt` adds a warning to a row, and `line.refuse` marks it as wrong. `line.ask` returns the answer to a
// question about the whole list. Until the person has answered, it throws, and the row waits.
import { Decimal } from 'decimal.js';
import { currencyDigits } from '@jointly/kernel';
import {
  columnName,
  figureReader,
  namesMeasure,
  namesOtherCurrency,
  wordsOf,
  writtenFigure,
  type Language,
  type ListLine,
  type ListTable,
} from '@jointly/tables';
import { amountColumns, isBlank, mentionsPayment, type Meaning } from './opening-columns';

type Line = ListLine<Meaning>;
type Known = { readonly currency: string; readonly language: Language };

// These are the two signs of a debit.
const owedByParty = 1;
const owedToParty = -1;

/** What the person can say about a row or a group of rows. */
export const chosenSides: Readonly<Record<string, 1 | -1>> = { THEY_OWE: owedByParty, WE_OWE: owedToParty };

export const readChosenSide = ({ choice = '' }: Line): 1 | -1 | undefined => chosenSides[choice];

/**
 * Puts a debit on the side that the person chose. That is doubtful if payments or a minus may have brought it to the
 * other side.
 */
function onChosenSide(line: Line, debit: Decimal): Decimal {
  const side = readChosenSide(line);
  if (!side) return debit;
  if (debit.times(side).lt(0) && /[1-9]/.test(line.text('paid'))) line.doubt('CHECK_DEBT', 'paid');
  const withMinus = line.table
    .columnsFor('amount', 'balance')
    .find((column) => writtenFigure(line.text(column))?.isNegative);
  if (debit.times(side).lt(0) && withMinus !== undefined && !line.hasOwnChoice) line.doubt('CHECK_DEBT', withMinus);
  return debit.abs().times(side);
}

/** Returns 1 for "DR" or "debit" and -1 for "CR" or "credit". It also knows the German and Spanish words. */
export function readSide(text: string): 1 | -1 | undefined {
  const word = wordsOf(text);
  if (/^(?:cr?|credit|h|haben|haber)$/.test(word)) return -1;
  if (/^(?:dr?|debit|s|soll|debe)$/.test(word)) return 1;
  return undefined;
}

/**
 * Returns a function that reads one cell of a row as a debit. Its argument `sign` says what a positive figure in that
 * column means: `owedByParty` or `owedToParty`.
 */
function createAmountReader(table: ListTable<Meaning>, { currency, language }: Known) {
  const decimals = currencyDigits(currency);
  const indexes = table.columnsFor(...amountColumns);
  const readFigure = figureReader(table.cells(...indexes), decimals, language, table.report);
  return (line: Line, meaning: Meaning, sign: number, column = table.columns[meaning]?.[0]): Decimal => {
    if (column === undefined || isBlank(line.text(column))) return new Decimal(0);
    const figure = readFigure(line.cell(column));
    // A number in a workbook can be a sum such as 0.30000000000000004, so it is rounded to the currency's decimals. A
    // text with too many decimals is refused below.
    const isNumber = typeof line.cell(column) === 'number';
    const unsignedAmount = new Decimal(figure?.value ?? 0).toDecimalPlaces(isNumber ? decimals : 20);
    // A currency can be named beside the figure, in the heading, or in a column of its own.
    const heading = table.headingOf(column);
    const surroundingWords = `${figure?.words} ${heading} ${line.text('currency').toUpperCase()}`;
    const hasTooManyDecimals = unsignedAmount.decimalPlaces() > decimals;
    if (!figure || hasTooManyDecimals || namesOtherCurrency(surroundingWords, currency))
      throw line.refuse('NO_BOOK_AMOUNT', column, { currency });
    const sideText = line.text('side');
    const isSideUnreadable = !isBlank(sideText) && readSide(sideText) === undefined;
    if (isSideUnreadable && !line.choice) throw line.refuse('NO_SIDE', 'side');
    // "DR" or "CR" decides whether an amount is a debit or a credit, whatever its sign. A paid amount lowers that debit
    // or credit, so it gets the opposite sign.
    const side = readSide(figure.words) ?? readSide(sideText);
    if (side) return unsignedAmount.times(meaning === 'paid' ? -side : side);
    // The row gets a warning for words such as "50 paid" or "50 disputed". So does a negative payment, which may be a
    // refund or only the list's way of writing payments.
    const hasLongWord = /\p{L}{5}/u.test(figure.words);
    const hasNote = mentionsPayment(figure.words) || (hasLongWord && !namesMeasure(figure.words, { currency }));
    const hasUncheckedMinus = meaning === 'paid' && figure.isNegative && !table.columns.balance;
    if (hasNote || hasUncheckedMinus) line.doubt('CHECK_DEBT', column);
    return unsignedAmount.times(figure.isNegative ? -sign : sign);
  };
}

/** Headings that don't say who has to pay. */
const eitherSide = /\b(?:payable|dette|pagar|pagare|betalen|schuld)\b/;

/** A lone column such as "Por pagar" can have what members owe, or what they are owed. */
const mayBeEitherSide = (table: ListTable<Meaning>): boolean =>
  !table.columns.receivable && eitherSide.test(wordsOf(table.headingFor('payable')));

/** A lone column "Credit" beside billed amounts can have the payments. */
const mayCreditColumnHavePayments = (table: ListTable<Meaning>): boolean =>
  !table.columns.receivable && !table.columns.paid && readSide(table.headingFor('payable')) !== undefined;

/** Several columns of payments can be instalments. One of them can also be their total, or be for another year. */
function choosePaidColumns(line: Line): readonly number[] {
  const { table } = line;
  const columns = (table.columns.paid ?? []).toSorted((left, right) => left - right);
  if (columns.length < 2) return columns;
  const labels = Object.fromEntries(
    columns.map((column) => [`label.${columnName(column)}`, table.headingOf(column) || columnName(column)]),
  );
  const values = { ...labels, text: Object.values(labels).join(', ') };
  const answer = table.report.require('PAYMENTS', ['ALL', ...columns.map(columnName)], values);
  return columns.filter((column) => answer === 'ALL' || answer === columnName(column));
}

/**
 * Asks whether the list has deducted its payments already. A debit of 100 with 30 paid stays 100 if so, and otherwise
 * becomes 70. The question quotes the column with this `meaning`.
 */
function afterPayment(line: Line, meaning: Meaning, debit: Decimal, paid: Decimal): Decimal {
  if (paid.isZero()) return debit;
  return line.ask('PAID_TAKEN_OFF', ['YES', 'NO'], meaning) === 'NO' ? debit.plus(paid) : debit;
}

/** A balance that does not follow from its row may be a running total, which would count the earlier rows again. */
function verifyBalance(line: Line, fits: boolean, expected: Decimal): void {
  if (!fits && isBlank(line.text('balance'))) throw line.refuse('BALANCE_EMPTY', 'balance');
  line.verify('BALANCE', fits, 'balance', expected.toFixed());
}

/**
 * Returns a function that reads the debit of a whole row. An amount outside the debit and credit columns is taken as
 * owed by a member, or as owed to a supplier.
 */
export function createDebitReader(table: ListTable<Meaning>, known: Known) {
  const readAmount = createAmountReader(table, known);
  const { columns } = table;

  const readPaid = (line: Line, sign: number): Decimal =>
    Decimal.sum(0, ...choosePaidColumns(line).map((column) => readAmount(line, 'paid', sign, column)));

  /** Reads a row with a debit or a credit column. A balance or a billed amount beside them is checked against them. */
  function readDebitAndCredit(line: Line, isSupplier: boolean, charges: Decimal): Decimal {
    const isOwedByMember =
      !isSupplier &&
      !line.choice &&
      mayBeEitherSide(table) &&
      line.ask('WHO_OWES', ['MEMBER', 'WE'], 'payable') === 'MEMBER';
    const payable = readAmount(line, 'payable', isOwedByMember ? owedByParty : owedToParty);
    const debit = readAmount(line, 'receivable', owedByParty).plus(payable).plus(charges);
    if (columns.balance) {
      const balance = readAmount(line, 'balance', owedByParty);
      // Lists write a balance with either sign, so only its size is compared, and the debit gives the side.
      const fits = balance.abs().eq(debit.abs());
      verifyBalance(line, fits, debit);
      return fits ? debit : balance;
    }
    // The billed amount is on the same side as the debit. A debit of zero has none, so the kind of party decides.
    const isOwedToParty = debit.isZero() ? isSupplier : debit.lt(0);
    const sign = isOwedToParty ? owedToParty : owedByParty;
    const billed = readAmount(line, 'amount', sign);
    const paid = readPaid(line, -sign);
    if (billed.isZero()) return afterPayment(line, payable.isZero() ? 'receivable' : 'payable', debit, paid);
    // The row states its debt twice, so both must agree: 100 billed and 30 paid fit a debit of 70.
    if (billed.plus(paid).abs().eq(debit.abs()) && !mayCreditColumnHavePayments(table)) return debit;
    throw line.refuse('TWO_AMOUNTS', 'amount');
  }

  function readDebit(line: Line, isSupplier: boolean): Decimal {
    const has = (meaning: Meaning) => !isBlank(line.text(meaning));
    const sign = isSupplier ? owedToParty : owedByParty;
    const charges = Decimal.sum(0, ...(columns.charge ?? []).map((column) => readAmount(line, 'charge', sign, column)));
    if (has('receivable') || has('payable')) return readDebitAndCredit(line, isSupplier, charges);
    const billed = readAmount(line, 'amount', sign);
    const paid = readPaid(line, -sign);
    if (!columns.amount) {
      // Without a billed amount, nothing shows whether the balance is before or after the payments.
      const statedDebit = readAmount(line, 'balance', sign).plus(charges);
      return afterPayment(line, columns.balance ? 'balance' : 'paid', statedDebit, paid);
    }
    const rest = billed.plus(charges).plus(paid);
    if (!columns.balance) return rest;
    // A stated balance counts. The billed and the paid amounts only check it.
    const balance = readAmount(line, 'balance', sign);
    if (columns.paid && has('amount')) verifyBalance(line, balance.eq(rest), rest.times(sign));
    return balance;
  }

  return (line: Line, isSupplier: boolean): Decimal => onChosenSide(line, readDebit(line, isSupplier));
}
