// Reads the rows of an opening list, which says what members and suppliers owe and are owed when a book begins. A
// treasurer's list can give these amounts in three ways:
// - one column of unpaid amounts (`balance`),
// - a column of billed amounts and one of paid amounts (`amount`, `paid`),
// - a debit and a credit column (`receivable`, `payable`).
import { join } from 'node:path';
import { sumBy } from 'es-toolkit';
import { currencyDigits } from '@jointly/kernel';
import {
  dayReader,
  nameFinder,
  nameJoiner,
  numberReader,
  writtenFigure,
  type ListTable,
  type Sums,
  type Language,
  type ListKind,
  type ListLine,
} from '@jointly/tables';
import { amountColumns, couldMean, decide, isBlank, meanings, type Meaning } from './opening-columns';
import { chosenSides, createDebitReader, readChosenSide, readSide } from './opening-debit';
import { createNoteReader } from './opening-notes';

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

/**
 * Tells the general importer of lists how to read an opening list. The function that `rowReader` returns is called for
 * each row. It throws `line.skip(…)` to leave the row out, and `line.refuse(…)` to mark the row as faulty.
 */
export const opening: ListKind<Meaning, OpenRow, Known> = {
  name: 'opening',
  // Lists are read in a worker, which loads this module from its built file.
  file: join(__dirname, 'opening-rows.js'),
  meanings,
  // These meanings can have several columns.
  several: ['paid', 'charge'],
  // An amount in a cell that is merged over several rows counts only once.
  countsOnce: amountColumns,
  // The list needs one column of each group.
  needs: [
    ['name', 'memberNumber'],
    ['amount', 'balance', 'receivable', 'payable'],
  ],
  // For these meanings, a heading that only hints at the meaning is enough.
  takesProposed: ['side', 'currency', 'due', 'document'],
  // Without a choice, a member owes and a supplier is owed. So nothing is unclear.
  groups: { options: Object.keys(chosenSides), isUnclear: () => false },
  decide,
  couldMean,
  sums,
  rowReader(table, known) {
    const findParties = nameFinder(known.parties);
    const joinName = nameJoiner(known.parties);
    const readDebit = createDebitReader(table, known);
    const isMarkedAsPaid = createNoteReader(table);
    const hasNames = table.hasMostly('name', (text) => /\p{L}/u.test(text));
    const readDay = dayReader(table.cells('due'), table.title, table.report);
    return (line) => {
      const name = joinName(line.text('name'), line.text('memberNumber'));
      const matches = findParties(name);
      const [party] = matches;
      // A row that looks like a total is kept if it names a party, such as a supplier called "Total Energy".
      if (line.isTotal && !party && !line.choice) throw line.skip('TOTAL');
      const isUsuallyOwed = line.choice ? readChosenSide(line) === -1 : party?.kind === 'SUPPLIER';
      // The debit is above zero if the party owes money, and below zero if it is owed.
      const debit = readDebit(line, isUsuallyOwed);
      line.amount = debit.toNumber();
      if (isMarkedAsPaid(line, debit, isUsuallyOwed) || debit.isZero()) throw skipSettled(line);
      // `joinName` adds the member number to the name. If it did and nothing matches, the number is blamed.
      if (!party && name !== line.text('name')) throw line.refuse('NUMBER_UNFIT', 'memberNumber');
      if (!party) throw line.refuse('UNKNOWN_NAME', 'name');
      if (matches.length > 1) throw line.refuse('SAME_NAME', 'name');
      // A bare number among names may be the count of members in a row of totals, and not a member number.
      if (hasNames && /^\d+$/.test(line.text('name'))) line.doubt('CHECK_DEBT', 'name');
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

/** Skips a row with nothing to pay. It keeps its warnings, since they may show that something is open after all. */
function skipSettled(line: Line): Error {
  const warnings = line.remarks;
  const endOfLine = line.skip('NOTHING_OPEN');
  line.remarks.push(...warnings);
  return endOfLine;
}

/**
 * Tells the importer how to add up the list, to compare it with its totals. `amountOf` estimates the debit of a row
 * whose amounts `rowReader` has not read.
 */
function sums(table: ListTable<Meaning>, { currency, parties }: Known): Sums<Meaning> {
  const decimals = currencyDigits(currency);
  const columns = table.columnsFor(...amountColumns);
  const read = numberReader(table, columns, decimals);
  const findParties = nameFinder(parties);
  function estimateDebit(line: Line): number {
    const add = (meaning: Meaning) => sumBy(table.columnsFor(meaning), (index) => read(line.cell(index)));
    // A lone column such as "Payable" can have what members owe. The person says so by answering `WHO_OWES`.
    if (add('receivable') || add('payable'))
      return add('receivable') + add('payable') * (table.report.given('WHO_OWES') === 'MEMBER' ? 1 : -1);
    const open = table.has('balance') ? add('balance') : add('amount') + add('charge') - add('paid');
    const side = readSide(
      line.text('side') || (writtenFigure(line.text('balance') || line.text('amount'))?.words ?? ''),
    );
    if (side) return Math.abs(open) * side;
    return findParties(line.text('name'))[0]?.kind === 'SUPPLIER' ? -open : open;
  }
  function amountOf(line: Line): number {
    const side = readChosenSide(line);
    return side ? Math.abs(estimateDebit(line)) * side : estimateDebit(line);
  }
  return { currency, decimals, columns, read, amountOf };
}
