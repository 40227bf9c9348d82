// A list of what members and suppliers owe and are owed, as a treasurer kept it before.
import { join } from 'node:path';
import { Decimal } from 'decimal.js';
import { currencyDigits, groupBy } from '@jointly/kernel';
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
    // A member is also known by its member number, which tells apart two of the same name.
    const names = known.parties.flatMap((party) =>
      [party.name, party.memberNumber].flatMap((name) => (name ? { name, party } : [])),
    );
    const byName = groupBy(names, ({ name }) => wordsOf(name));
    const debitOf = debitReader(table, known);
    const dayOf = dayReader(table.cells('due'), table.title, table.report);
    return (line) => {
      const [{ party } = {}, another] = byName.get(wordsOf(line.text('name'))) ?? [];
      // A row that looks like a total is kept if it names a party, such as a supplier called "Total Energy".
      if (line.isTotal && !party) throw line.skip('TOTAL');
      const debit = debitOf(line, party?.kind === 'SUPPLIER');
      if (debit.isZero()) throw line.skip('NOTHING_OPEN');
      if (!party || another) throw line.refuse(party ? 'SAME_NAME' : 'UNKNOWN_NAME', 'name');
      const due = dayOf(line.cell('due'));
      if (!due && !isBlank(line.text('due'))) throw line.refuse('NO_DUE_DAY', 'due');
      const document = isBlank(line.text('document')) ? undefined : line.text('document');
      if (document && document.length > 40) throw line.refuse('TEXT_TOO_LONG', 'document', { most: 40 });
      const amount = debit.abs().toFixed(currencyDigits(known.currency));
      return { party, kind: debit.isPositive() ? 'RECEIVABLE' : 'PAYABLE', amount, due, document };
    };
  },
};

/** "DR" and "CR", or their German and Spanish letters, decide the side of an amount, whatever its column and sign. */
const signOf = (word: string) =>
  /^(?:cr?|credit|h|haben|haber)$/.test(wordsOf(word))
    ? -1
    : /^(?:dr?|debit|s|soll|debe)$/.test(wordsOf(word))
      ? 1
      : undefined;

/** Gives the function that reads one amount of a row. `sign` is 1 if a plain figure there is what the party owes. */
function amountReader(table: ListTable<Meaning>, { currency, language }: Known) {
  const decimals = currencyDigits(currency);
  const figureOf = figureReader(table.cells(...amountColumns), decimals, language, table.report);
  return (line: Line, meaning: Meaning, sign: number): Decimal => {
    if (isBlank(line.text(meaning))) return new Decimal(0);
    const figure = figureOf(line.cell(meaning));
    // A workbook keeps sums such as 0.30000000000000004.
    const size = new Decimal(figure?.value ?? 0).toDecimalPlaces(
      typeof line.cell(meaning) === 'number' ? decimals : 20,
    );
    const about = `${figure?.words} ${table.headingOf(table.columns[meaning]![0]!)} ${line.text('currency').toUpperCase()}`;
    if (!figure || size.decimalPlaces() > decimals || namesOtherCurrency(about, currency))
      throw line.refuse('NO_BOOK_AMOUNT', meaning, { currency });
    if (!isBlank(line.text('side')) && !signOf(line.text('side'))) throw line.refuse('NO_SIDE', 'side');
    const side = signOf(figure.words) ?? signOf(line.text('side'));
    return size.times(side ? side * (meaning === 'paid' ? -1 : 1) : figure.isNegative ? -sign : sign);
  };
}

/**
 * Gives the function that reads what the party of a row owes; below zero if it is owed. A plain amount is what a
 * member owes, or what a supplier is owed.
 */
function debitReader(table: ListTable<Meaning>, known: Known) {
  const read = amountReader(table, known);
  return (line: Line, isSupplier: boolean): Decimal => {
    const has = (...some: Meaning[]) => some.some((meaning) => !isBlank(line.text(meaning)));
    const hasSides = has('receivable', 'payable');
    const sign = isSupplier && !hasSides ? -1 : 1;
    const billed = read(line, 'amount', sign).plus(read(line, 'paid', -sign));
    const bySides = read(line, 'receivable', 1).plus(read(line, 'payable', -1));
    const plain = table.columns.balance ? read(line, 'balance', sign) : billed;
    // The debit and credit columns count if the plain amount only repeats their size, or if there is none.
    if (hasSides && (plain.abs().eq(bySides.abs()) || (!table.columns.balance && plain.isZero()))) return bySides;
    if (hasSides && !table.columns.balance) throw line.refuse('TWO_AMOUNTS', 'amount');
    // A running balance would count the earlier rows again.
    if (hasSides || (has('paid') && has('amount') && !plain.eq(billed))) line.doubt('BALANCE_DIFFERS', 'balance');
    return plain;
  };
}
