// Reads the rows of an opening list: what members and suppliers owe and are owed, as a treasurer kept it before.
// Such a list has one column of open amounts (`balance`), or billed and paid amounts (`amount`, `paid`), or a debit and
// a credit column (`receivable`, `payable`). A row's "debit" is what its party owes, and is negative if it is owed.
import { join } from 'node:path';
import { Decimal } from 'decimal.js';
import { currencyDigits, groupBy, orThrow } from '@jointly/kernel';
import {
  dayReader,
  figureReader,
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

export interface Known {
  readonly parties: readonly Party[];
  readonly currency: string;
  readonly language: Language;
}

const longestDocumentNumber = 40;

/** Whether a cell is empty or has only dashes. */
const isBlank = (text: string): boolean => /^[-–—]*$/.test(text);

export const opening: ListKind<Meaning, OpenRow, Known> = {
  name: 'opening',
  file: join(__dirname, 'opening-rows.js'),
  meanings,
  countsOnce: amountColumns,
  needs: [['name'], ['amount', 'balance', 'receivable', 'payable']],
  takesProposed: ['side', 'currency', 'due', 'document'],
  decide,
  rowReader(table, known) {
    const byName = groupBy(listNames(known.parties), ({ name }) => wordsOf(name));
    const readDebit = createDebitReader(table, known);
    const readDay = dayReader(table.cells('due'), table.title, table.report);
    return (line) => {
      const matches = byName.get(wordsOf(line.text('name'))) ?? [];
      const party = matches[0]?.party;
      // A row that looks like a total is kept if it names a party, such as a supplier called "Total Energy".
      if (line.isTotal && !party) throw line.skip('TOTAL');
      const debit = readDebit(line, party?.kind === 'SUPPLIER');
      if (debit.isZero()) throw line.skip('NOTHING_OPEN');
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

/** A member is also known by its member number, which tells apart two of the same name. */
function listNames(parties: readonly Party[]) {
  const names: { name: string; party: Party }[] = [];
  for (const party of parties) {
    if (party.name) names.push({ name: party.name, party });
    if (party.memberNumber) names.push({ name: party.memberNumber, party });
  }
  return names;
}

/** Returns 1 for "DR" or "debit" and -1 for "CR" or "credit". It also knows the German and Spanish words. */
function readSide(text: string): 1 | -1 | undefined {
  const word = wordsOf(text);
  if (/^(?:cr?|credit|h|haben|haber)$/.test(word)) return -1;
  if (/^(?:dr?|debit|s|soll|debe)$/.test(word)) return 1;
  return undefined;
}

/** Gives the function that reads one amount of a row. `sign` is 1 if a plain figure there is what the party owes. */
function createAmountReader(table: ListTable<Meaning>, { currency, language }: Known) {
  const decimals = currencyDigits(currency);
  const readFigure = figureReader(table.cells(...amountColumns), decimals, language, table.report);
  return (line: Line, meaning: Meaning, sign: number): Decimal => {
    if (isBlank(line.text(meaning))) return new Decimal(0);
    const figure = readFigure(line.cell(meaning));
    // A number in a workbook can be a sum such as 0.30000000000000004, so it is rounded. A text is not.
    const isNumber = typeof line.cell(meaning) === 'number';
    const size = new Decimal(figure?.value ?? 0).toDecimalPlaces(isNumber ? decimals : 20);
    // A currency can be named beside the figure, in the heading, or in a column of its own.
    const heading = table.headingOf(orThrow(table.columns[meaning]?.[0], 'the column of an amount'));
    const surroundingWords = `${figure?.words} ${heading} ${line.text('currency').toUpperCase()}`;
    if (!figure || size.decimalPlaces() > decimals || namesOtherCurrency(surroundingWords, currency))
      throw line.refuse('NO_BOOK_AMOUNT', meaning, { currency });
    if (!isBlank(line.text('side')) && !readSide(line.text('side'))) throw line.refuse('NO_SIDE', 'side');
    // "DR" or "CR" decides the side of an amount, whatever its sign. What was paid counts against that side.
    const side = readSide(figure.words) ?? readSide(line.text('side'));
    if (side) return size.times(meaning === 'paid' ? -side : side);
    return size.times(figure.isNegative ? -sign : sign);
  };
}

/**
 * Gives the function that reads what the party of a row owes; below zero if it is owed. A plain amount is what a
 * member owes, or what a supplier is owed.
 */
function createDebitReader(table: ListTable<Meaning>, known: Known) {
  const read = createAmountReader(table, known);
  return (line: Line, isSupplier: boolean): Decimal => {
    const has = (meaning: Meaning) => !isBlank(line.text(meaning));
    const hasSides = has('receivable') || has('payable');
    const sign = isSupplier && !hasSides ? -1 : 1;
    const billedLessPaid = read(line, 'amount', sign).plus(read(line, 'paid', -sign));
    const debitLessCredit = read(line, 'receivable', 1).plus(read(line, 'payable', -1));
    const plain = table.columns.balance ? read(line, 'balance', sign) : billedLessPaid;
    if (hasSides) {
      // The debit and credit columns count if the plain amount only repeats their size, or if there is none.
      if (plain.abs().eq(debitLessCredit.abs())) return debitLessCredit;
      if (!table.columns.balance && plain.isZero()) return debitLessCredit;
      if (!table.columns.balance) throw line.refuse('TWO_AMOUNTS', 'amount');
    }
    // A balance that does not follow from its row may be a running one, which would count the earlier rows again.
    const differsFromBilled = has('paid') && has('amount') && !plain.eq(billedLessPaid);
    if (hasSides || differsFromBilled) line.doubt('BALANCE_DIFFERS', 'balance');
    return plain;
  };
}
