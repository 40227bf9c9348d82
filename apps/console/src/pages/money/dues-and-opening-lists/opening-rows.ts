// Reads the rows of an opening list, which says what members and suppliers owe and are owed when a book begins. A
// treasurer's list can give these amounts in three ways:
// - one column of unpaid amounts (`balance`),
// - a column of billed amounts and one of paid amounts (`amount`, `paid`),
// - a debit and a credit column (`receivable`, `payable`).
// Each row is reduced to one "debit": 100 if the party owes 100, and -100 if the party is owed 100.
import { join } from 'node:path';
import { Decimal } from 'decimal.js';
import { currencyDigits, orThrow } from '@jointly/kernel';
import {
  dayReader,
  figureReader,
  nameFinder,
  nameJoiner,
  namesOtherCurrency,
  wordsOf,
  type Language,
  type ListKind,
  type ListLine,
  type ListTable,
} from '@jointly/tables';
import { amountColumns, decide, meanings, type Meaning } from './opening-columns';

type Line = ListLine<Meaning>;

export interface Party {
  readonly kind: 'MEMBER' | 'SUPPLIER';
  readonly id: string;
  readonly name: string;
  readonly memberNumber?: string | null;
}

export interface OpenRow {
  readonly party: Party;
  readonly kind: 'RECEIVABLE' | 'PAYABLE';
  readonly amount: string;
  /** The last day to pay, such as "2027-01-31". */
  readonly due: string | undefined;
  readonly document: string | undefined;
}

/** What the reader needs to know besides the list itself. */
export interface Known {
  readonly parties: readonly Party[];
  readonly currency: string;
  readonly language: Language;
}

const longestDocumentNumber = 40;

// These are the two signs of a debit.
const owedByParty = 1;
const owedToParty = -1;

/** Whether a cell is empty or has only dashes. */
const isBlank = (text: string): boolean => /^[-–—]*$/.test(text);

/**
 * Tells the general importer of lists how to read an opening list. The function that `rowReader` returns is called for
 * each row. It throws `line.skip(…)` to leave the row out, and `line.refuse(…)` to mark the row as faulty.
 */
export const opening: ListKind<Meaning, OpenRow, Known> = {
  name: 'opening',
  // Lists are read in a worker, which loads this module from its built file.
  file: join(__dirname, 'opening-rows.js'),
  meanings,
  countsOnce: amountColumns,
  needs: [
    ['name', 'memberNumber'],
    ['amount', 'balance', 'receivable', 'payable'],
  ],
  takesProposed: ['side', 'currency', 'due', 'document'],
  decide,
  rowReader(table, known) {
    const findParties = nameFinder(known.parties);
    const joinName = nameJoiner(known.parties);
    const readDebit = createDebitReader(table, known);
    const readDay = dayReader(table.cells('due'), table.title, table.report);
    return (line) => {
      const name = joinName(line.text('name'), line.text('memberNumber'));
      const matches = findParties(name);
      const [party] = matches;
      // A row that looks like a total is kept if it names a party, such as a supplier called "Total Energy".
      if (line.isTotal && !party) throw line.skip('TOTAL');
      const debit = readDebit(line, party?.kind === 'SUPPLIER');
      if (debit.isZero()) throw line.skip('NOTHING_OPEN');
      if (!party && name !== line.text('name')) throw line.refuse('NUMBER_UNFIT', 'memberNumber');
      if (!party) throw line.refuse('UNKNOWN_NAME', 'name');
      if (matches.length > 1) throw line.refuse('SAME_NAME', 'name');
      const due = readDay(line.cell('due'));
      if (!due && !isBlank(line.text('due'))) throw line.refuse('NO_DUE_DAY', 'due');
      const document = isBlank(line.text('document')) ? undefined : line.text('document');
      if (document && document.length > longestDocumentNumber)
        throw line.refuse('TEXT_TOO_LONG', 'document', { most: longestDocumentNumber });
      const amount = debit.abs().toFixed(currencyDigits(known.currency));
      return { party, kind: debit.isPositive() ? 'RECEIVABLE' : 'PAYABLE', amount, due, document };
    };
  },
};

/** Returns 1 for "DR" or "debit" and -1 for "CR" or "credit". It also knows the German and Spanish words. */
function readSide(text: string): 1 | -1 | undefined {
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
  const readFigure = figureReader(table.cells(...amountColumns), decimals, language, table.report);
  return (line: Line, meaning: Meaning, sign: number): Decimal => {
    if (isBlank(line.text(meaning))) return new Decimal(0);
    const figure = readFigure(line.cell(meaning));
    // A number in a workbook can be a sum such as 0.30000000000000004, so it is rounded to the currency's decimals. A
    // text with too many decimals is refused below.
    const isNumber = typeof line.cell(meaning) === 'number';
    const unsignedAmount = new Decimal(figure?.value ?? 0).toDecimalPlaces(isNumber ? decimals : 20);
    // A currency can be named beside the figure, in the heading, or in a column of its own.
    const heading = table.headingOf(orThrow(table.columns[meaning]?.[0], 'the column of an amount'));
    const surroundingWords = `${figure?.words} ${heading} ${line.text('currency').toUpperCase()}`;
    const hasTooManyDecimals = unsignedAmount.decimalPlaces() > decimals;
    if (!figure || hasTooManyDecimals || namesOtherCurrency(surroundingWords, currency))
      throw line.refuse('NO_BOOK_AMOUNT', meaning, { currency });
    const sideText = line.text('side');
    const isSideUnreadable = !isBlank(sideText) && readSide(sideText) === undefined;
    if (isSideUnreadable) throw line.refuse('NO_SIDE', 'side');
    // "DR" or "CR" decides whether an amount is a debit or a credit, whatever its sign. A paid amount lowers that debit
    // or credit, so it gets the opposite sign.
    const side = readSide(figure.words) ?? readSide(sideText);
    if (side) return unsignedAmount.times(meaning === 'paid' ? -side : side);
    return unsignedAmount.times(figure.isNegative ? -sign : sign);
  };
}

/**
 * Returns a function that reads the debit of a whole row. An amount outside the debit and credit columns is taken as
 * owed by a member, or as owed to a supplier.
 */
function createDebitReader(table: ListTable<Meaning>, known: Known) {
  const readAmount = createAmountReader(table, known);
  return (line: Line, isSupplier: boolean): Decimal => {
    const has = (meaning: Meaning) => !isBlank(line.text(meaning));
    const hasDebitOrCredit = has('receivable') || has('payable');
    const hasBalanceColumn = Boolean(table.columns.balance);
    const sign = isSupplier && !hasDebitOrCredit ? owedToParty : owedByParty;
    const billedLessPaid = readAmount(line, 'amount', sign).plus(readAmount(line, 'paid', -sign));
    const debitLessCredit = readAmount(line, 'receivable', owedByParty).plus(readAmount(line, 'payable', owedToParty));
    const debitOfOtherColumns = hasBalanceColumn ? readAmount(line, 'balance', sign) : billedLessPaid;
    if (hasDebitOrCredit) {
      const otherColumnsAgree = debitOfOtherColumns.abs().eq(debitLessCredit.abs());
      const otherColumnsHaveNoAmount = !hasBalanceColumn && debitOfOtherColumns.isZero();
      if (otherColumnsAgree || otherColumnsHaveNoAmount) return debitLessCredit;
      if (!hasBalanceColumn) throw line.refuse('TWO_AMOUNTS', 'amount');
    }
    const paid = readAmount(line, 'paid', -sign);
    const mayBeBeforePayment = hasBalanceColumn && !table.columns.amount && !paid.isZero();
    if (mayBeBeforePayment && line.ask('PAID_TAKEN_OFF', ['YES', 'NO'], 'balance') === 'NO')
      return debitOfOtherColumns.plus(paid);
    // A balance that does not follow from its row may be a running total, which would count the earlier rows again.
    // `line.doubt` warns the person about the row.
    const differsFromBilled = has('paid') && has('amount') && !debitOfOtherColumns.eq(billedLessPaid);
    if (hasDebitOrCredit || differsFromBilled) line.doubt('BALANCE_DIFFERS', 'balance');
    return debitOfOtherColumns;
  };
}
