// Reads a list of what members and suppliers owe and are owed, as a treasurer kept it before.
import { sortBy } from 'es-toolkit';
import { AmbiguousList, dayReader, figureReader } from '@jointly/bank-statements';
import { currencyDigits, groupBy, isCurrency } from '@jointly/kernel';
import {
  chosenTable,
  columnName,
  corrected,
  describeColumns,
  wordsOf,
  type Cell,
  type DayOrder,
  type Language,
  type Line,
  type ListChoices,
} from '@jointly/tables';
import { Decimal } from 'decimal.js';

const headings = {
  name: [
    'name',
    'member',
    'member name',
    'supplier',
    'enterprise',
    'party',
    'debtor',
    'creditor',
    'nom',
    'membre',
    'adhérent',
    'fournisseur',
    'entreprise',
    'tiers',
    'nombre',
    'socio',
    'miembro',
    'proveedor',
    'empresa',
  ],
  balance: [
    'balance',
    'open',
    'open amount',
    'outstanding',
    'arrears',
    'amount due',
    'balance due',
    'solde',
    'reste',
    'reste dû',
    'montant dû',
    'saldo',
    'pendiente',
  ],
  amount: ['amount', 'invoice amount', 'billed', 'total', 'montant', 'importe', 'monto'],
  paid: ['paid', 'amount paid', 'payé', 'montant payé', 'réglé', 'pagado', 'importe pagado'],
  receivable: [
    'owes',
    'owes us',
    'receivable',
    'to receive',
    'debit',
    'doit',
    'nous doit',
    'créance',
    'à recevoir',
    'debe',
    'nos debe',
    'por cobrar',
  ],
  payable: ['we owe', 'payable', 'credit', 'nous devons', 'dette', 'haber', 'debemos'],
  due: ['due', 'due date', 'due on', 'échéance', 'date d’échéance', 'vencimiento', 'fecha de vencimiento', 'vence'],
  document: [
    'invoice',
    'invoice no',
    'invoice number',
    'reference',
    'document',
    'facture',
    'n° facture',
    'pièce',
    'factura',
    'referencia',
  ],
  // These contain a word above, and mean something else.
  none: [
    'member no',
    'member number',
    'member id',
    'invoice date',
    'date de facture',
    'date facture',
    'fecha de factura',
    'n° membre',
    'n° de socio',
  ],
} as const;

const amountColumns = ['balance', 'amount', 'paid', 'receivable', 'payable'] as const;
export const meanings = ['name', ...amountColumns, 'due', 'document'] as const;
type Meaning = (typeof meanings)[number];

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

type Problem =
  | 'UNKNOWN_NAME'
  | 'SAME_NAME'
  | 'NO_AMOUNT'
  | 'TWO_AMOUNTS'
  | 'NO_DAY'
  | 'LONG_NUMBER'
  | 'DAY_ORDER'
  | 'DECIMAL_MARK';

export interface Known {
  readonly parties: readonly Party[];
  readonly currency: string;
  readonly language: Language;
  readonly dayOrder?: DayOrder | undefined;
  readonly decimalMark?: '.' | ',' | undefined;
}

class WrongCell extends Error {
  constructor(
    readonly meaning: Meaning,
    readonly why: Problem,
  ) {
    super(why);
  }
}

function orWrongCell<Value>(read: () => Value): Value | WrongCell {
  try {
    return read();
  } catch (error) {
    if (error instanceof WrongCell) return error;
    throw error;
  }
}

type CellOf = (meaning: Meaning) => Cell;
const isBlank = (cell: Cell): boolean => /^[\s\-–—]*$/.test(`${cell}`);

/** The open items of a list, its columns as they were understood, and the cells that can't be read. */
export function readOpenRows(cells: readonly (readonly Cell[])[], known: Known, choices: ListChoices = {}) {
  const table = chosenTable(corrected(cells, choices), headings, choices.columns);
  const placeOf = (meaning: Meaning) => table.columns[meaning]?.[0];
  const cellsOf =
    (line: Line): CellOf =>
    (meaning) =>
      line.cells[placeOf(meaning) ?? -1] ?? '';
  const byName = partiesByName(known.parties);
  // A row that looks like a total is kept if it names a party, such as a supplier called "Total Energy".
  const partyRows = table.totals.filter((line) => byName.has(wordsOf(`${cellsOf(line)('name')}`)));
  const lines = sortBy([...table.lines, ...partyRows], ['row']);
  const hasBalance = placeOf('balance') !== undefined;
  const amountMeanings = hasBalance ? (['balance'] as const) : amountColumns;
  const read = rowReader(lines.map(cellsOf), byName, known, hasBalance);
  const found = (placeOf('name') === undefined ? [] : lines).map((line) => {
    const result = orWrongCell(() => read(cellsOf(line)));
    if (!(result instanceof WrongCell)) return { rows: result, wrong: [] };
    const { meaning, why } = result;
    return {
      rows: [],
      wrong: [{ cell: `${columnName(placeOf(meaning)!)}${line.row}`, holds: `${cellsOf(line)(meaning)}`, why }],
    };
  });
  const [rows, wrong] = [found.flatMap((one) => one.rows), found.flatMap((one) => one.wrong)];
  // Rows with a name but no amount are reported, since a spreadsheet's error, such as #REF!, is read as an empty cell.
  const withoutAmount = lines
    .filter((line) => cellsOf(line)('name') !== '' && amountMeanings.every((one) => cellsOf(line)(one) === ''))
    .map(({ row }) => row);
  return {
    rows,
    wrong,
    withoutAmount,
    columns: describeColumns(table, (index) => meanings.find((one) => placeOf(one) === index)),
  };
}

/** A member is also known by its member number, which tells apart two of the same name. */
function partiesByName(parties: readonly Party[]): ReadonlyMap<string, readonly { readonly party: Party }[]> {
  const names = parties.flatMap((party) =>
    [party.name, party.memberNumber ?? ''].filter(Boolean).map((name) => ({ name, party })),
  );
  return groupBy(names, ({ name }) => wordsOf(name));
}

function rowReader(
  all: readonly CellOf[],
  byName: ReturnType<typeof partiesByName>,
  known: Known,
  hasBalance: boolean,
) {
  const debitOf = debitReader(all, known, hasBalance);
  const day = dayReader(
    all.map((cellOf) => cellOf('due')),
    '',
    known.dayOrder,
  );
  return (cellOf: CellOf): OpenRow[] => {
    const name = `${cellOf('name')}`;
    // People type a dash to leave a row out.
    if (name !== '' && isBlank(name)) return [];
    const [{ party } = {}, another] = byName.get(wordsOf(name)) ?? [];
    const debit = debitOf(cellOf, party?.kind === 'SUPPLIER');
    if (debit.isZero()) return [];
    if (!party || another) throw new WrongCell('name', party ? 'SAME_NAME' : 'UNKNOWN_NAME');
    const due = isBlank(cellOf('due')) ? undefined : readOrThrow('due', 'NO_DAY', () => day(cellOf('due')));
    const document = isBlank(cellOf('document')) ? undefined : `${cellOf('document')}`.replace(/\s+/g, ' ').trim();
    if (document && document.length > 40) throw new WrongCell('document', 'LONG_NUMBER');
    const amount = debit.abs().toFixed(currencyDigits(known.currency));
    return [{ party, kind: debit.isPositive() ? 'RECEIVABLE' : 'PAYABLE', amount, due, document }];
  };
}

/**
 * Returns the function that gives what the party of a row owes; below zero if it is owed. A plain amount is what a
 * member owes, or what a supplier is owed.
 */
function debitReader(all: readonly CellOf[], { currency, language, decimalMark }: Known, hasBalance: boolean) {
  const figures = all.flatMap((cellOf) => amountColumns.map(cellOf));
  const decimals = currencyDigits(currency);
  const figure = figureReader(figures, decimals, language, decimalMark);
  return (cellOf: CellOf, isSupplier: boolean): Decimal => {
    const valueOf = (meaning: Meaning, sign: number): Decimal => {
      if (isBlank(cellOf(meaning))) return new Decimal(0);
      const { value, isNegative, words } = readOrThrow(meaning, 'NO_AMOUNT', () => figure(cellOf(meaning)));
      const mark = words.trim().toUpperCase().replace(/\.$/, '');
      // A workbook keeps sums such as 0.30000000000000004.
      const size = new Decimal(value).toDecimalPlaces(typeof cellOf(meaning) === 'number' ? decimals : 20);
      if (size.decimalPlaces() > decimals || (mark !== currency && isCurrency(mark)))
        throw new WrongCell(meaning, 'NO_AMOUNT');
      // "CR" (credit) or "DR" (debit) beside the figure decides its side, whatever the column and the sign.
      return size.times(mark === 'CR' ? -1 : mark === 'DR' ? 1 : isNegative ? -sign : sign);
    };
    const hasSides = !isBlank(cellOf('receivable')) || !isBlank(cellOf('payable'));
    const sign = isSupplier && !hasSides ? -1 : 1;
    const plain = hasBalance ? valueOf('balance', sign) : valueOf('amount', sign).plus(valueOf('paid', -sign));
    if (!hasSides) return plain;
    const bySides = valueOf('receivable', 1).plus(valueOf('payable', -1));
    // The debit and credit columns count if the plain amount only repeats their size, or if there is none.
    if (plain.abs().eq(bySides.abs()) || (!hasBalance && plain.isZero())) return bySides;
    if (hasBalance) return plain;
    throw new WrongCell('amount', 'TWO_AMOUNTS');
  };
}

/** @throws WrongCell if the cell can't be read, or can be read in two ways */
function readOrThrow<Value>(meaning: Meaning, why: Problem, read: () => Value | undefined): Value {
  try {
    const value = read();
    if (value !== undefined) return value;
  } catch (error) {
    if (!(error instanceof AmbiguousList)) throw error;
    throw new WrongCell(meaning, error.question === 'DAY_ORDER' ? 'DAY_ORDER' : 'DECIMAL_MARK');
  }
  throw new WrongCell(meaning, why);
}
