// Decides what the columns of an imported opening list mean. An opening list has the debts with which a book begins.
// The main task is to find the column with the unpaid amounts, which gets the meaning `balance`. If the result gives
// `balance` more than one column, the person is asked to pick one.
// The headings have been read before, with these results:
// - `table.columns` has the indexes of the columns for each meaning.
// - `table.proposed` has, for each meaning, the columns whose heading only hints at it.
// - `table.chosen` has the columns whose meaning the person has chosen.
import { difference, intersection, mapValues, memoize, omit, pickBy, range, uniq } from 'es-toolkit';
import { readListHeadings } from '@jointly/languages';
import {
  cellMeans,
  wordsOf,
  writtenDay,
  writtenFigure,
  type Columns,
  type ListTable,
  type UnusedColumn,
} from '@jointly/tables';

/**
 * `balance` is what is unpaid, `amount` what was billed, and `charge` something on top, such as a fine. `receivable`
 * and `payable` are a debit and a credit column.
 */
export const amountColumns = ['balance', 'amount', 'charge', 'paid', 'receivable', 'payable'] as const;
export const meanings = ['name', 'memberNumber', ...amountColumns, 'side', 'currency', 'due', 'document'] as const;
export type Meaning = (typeof meanings)[number];
type Table = ListTable<Meaning>;

/** Whether a cell is empty, or has only dashes or a word for nothing. */
export const isBlank = (text: string): boolean => /^(?:[-–—]*|nil|none|néant)$/i.test(text);

const isFigure = (text: string): boolean => writtenFigure(text) !== undefined && !writtenDay(text);

/** Matches an amount with two decimals, such as "ETB 1,200.50", but no date such as "1.12.26". */
function hasDecimals(text: string): boolean {
  const endsInTwoDecimals = /^\D*[\d ',.]+[.,]\d\d\D*$/.test(text);
  return endsInTwoDecimals && !dottedDatePattern.test(text);
}

const dottedDatePattern = /\d\.\d\d?\.\d/;

/** Whether the column's meaning is certain: either the person chose it, or it does not rest on a mere hint. */
const isSure = ({ proposed, chosen }: Table, column: number): boolean =>
  chosen.has(column) || !Object.values(proposed).some((columns) => columns?.includes(column));

const listKnownWords = memoize((wanted: string) =>
  readListHeadings('opening').flatMap(({ meaning, text }) => (meaning === wanted ? wordsOf(text) : [])),
);

/** Whether a text contains a known heading with one of these meanings. */
function mentions(text: string, ...wanted: string[]): boolean {
  const words = ` ${wordsOf(text)} `;
  return wanted.some((meaning) => listKnownWords(meaning).some((known) => words.includes(` ${known} `)));
}

/** Matches "Total received" and "part paid", but neither "not paid" nor "Payment due". */
export const mentionsPayment = (text: string): boolean =>
  mentions(text, 'paid') && !mentions(text, 'balance', 'receivable', 'due', 'other');

export const saysPaid = (text: string): boolean => listKnownWords('paid').includes(wordsOf(text));

/** The figures below "Payment no." and "Months paid" are no money. */
const namesCount = (heading: string): boolean => /\b(?:n[or]?|number|numero|id|ref|months)\b/.test(wordsOf(heading));

/** Whether a column only says yes or no, with words, ticks, days, or 0 and 1. */
function hasOnlyMarks(table: Table, column: number): boolean {
  const texts = table
    .cells(column)
    .map(String)
    .filter((text) => text !== '0' && !isBlank(text));
  return texts.length > 0 && texts.every((text) => cellMeans(text, 'no') || isPaidMark(text));
}

export const isPaidMark = (text: string): boolean =>
  /^(?:[x1✓✔√]|ok)$/i.test(text) || cellMeans(text, 'yes') || saysPaid(text) || Boolean(writtenDay(text));

const instalmentWords = /\b(?:install?ment|tranche|plazo|termijn|parcela|rata|\d rate|rate \d)\b/;

/** Gives "Paid amount" and "Total received" the meaning `paid`, and "Amount not paid" the meaning `balance`. */
function withPaidColumns(table: Table): Columns<Meaning> {
  const withFigures = listSearchedColumns(table).filter(
    (column) => !table.chosen.has(column) && table.hasMostly(column, isFigure),
  );
  const payments = withFigures.filter((column) => {
    const heading = table.headingOf(column);
    return mentionsPayment(heading) && !namesCount(heading) && !table.columns.document?.includes(column);
  });
  const instalments = withFigures.filter((column) => instalmentWords.test(wordsOf(table.headingOf(column))));
  // A lone column "Instalment" may have what is due, so it is not taken as paid. "Instalment 1" and "Instalment 2"
  // beside a billed amount are taken, since the person is asked which of several paid columns count.
  const withInstalments = uniq([...payments, ...intersection(instalments, listUnusedColumns(table))]);
  const paid = table.columns.amount && withInstalments.length > 1 ? withInstalments : payments;
  const balance = withFigures.filter(
    (column) => table.columns.amount?.includes(column) && mentions(table.headingOf(column), 'balance'),
  );
  const others = mapValues(table.columns, (columns = []) => difference(columns, [...paid, ...balance]));
  const columns = {
    ...others,
    paid: [...(others.paid ?? []), ...paid].filter((column) => !hasOnlyMarks(table, column)),
    balance: [...(others.balance ?? []), ...balance],
  };
  return pickBy(columns, (indexes) => Boolean(indexes?.length));
}

/** Whole numbers below "Due" are amounts if the list has payments, and no other amount that they could be for. */
function hasDueAmounts(table: Table, column: number): boolean {
  const { paid, amount } = table.columns;
  const mayBeWhole = paid && !amount && wordsOf(table.headingOf(column)) === 'due';
  return table.hasMostly(column, mayBeWhole ? isFigure : hasDecimals);
}

/** Matches headings such as "Amount due" and "Arrears 2026", from which payments may not have been deducted yet. */
const mayBeBeforePayments =
  /\b(?:due?|owed|to pay|to be paid|zu zahlen|adeudado|^a payer|arrears|opening|brought|b f|previous|ini[tc]ial|anterior|\d{4})\b/;

/** Returns the indexes of the columns for each meaning, after looking at what their cells contain. */
export function decide(table: Table): Columns<Meaning> {
  table.use(withPaidColumns(table));
  const { due = [], ...otherColumns } = table.columns;
  // A column "Due" can have amounts instead of days.
  const dueAmountColumns = due.filter((column) => hasDueAmounts(table, column));
  const dueDayColumns = difference(due, dueAmountColumns).filter(
    (column) => isSure(table, column) || !table.hasMostly(column, isFigure),
  );
  const columns = { ...otherColumns, due: dueDayColumns };
  // In a list with "Due", "Paid" and "Balance", the first has the billed amounts.
  if (columns.balance && columns.paid && !columns.amount && dueAmountColumns.length === 1)
    return { ...columns, amount: dueAmountColumns };
  const balance = findOpenAmounts(table, dueAmountColumns);
  if (balance.length === 0) return columns;
  // With a column of unpaid amounts, the billed and the paid amounts serve only as a check. The check needs both of
  // these columns, so one of them alone is dropped.
  // Beside a heading such as "Amount due", the paid column stays, and the person is asked whether it is deducted.
  const mayBeBilled = balance.some((column) => mayBeBeforePayments.test(wordsOf(table.headingOf(column))));
  if (columns.paid && (columns.amount || mayBeBilled)) return { ...columns, balance };
  return { ...omit(columns, ['amount', 'paid']), balance };
}

/** Finds the columns that may have the unpaid amounts. Returns none if those are calculated from other columns. */
function findOpenAmounts(table: Table, dueAmountColumns: readonly number[]): number[] {
  const { columns, proposed, chosen } = table;
  const { balance = [], amount = [], paid } = columns;
  const hintedColumns = (proposed.balance ?? []).filter(
    (column) => !chosen.has(column) && table.hasMostly(column, isFigure),
  );
  const candidates = uniq([...balance, ...hintedColumns, ...dueAmountColumns]);
  if (candidates.length === 0 && (paid || areBilledAmountsUnpaid(table, amount))) return [];
  if (candidates.length > 0 && candidates.every((column) => isSure(table, column))) return candidates;
  // The meaning is only a guess, so every other column of amounts is offered too.
  // Without a column of paid amounts, the column that seems to have the billed amounts may have the unpaid ones.
  const billedColumns = paid ? [] : amount;
  return uniq([...candidates, ...billedColumns, ...findUnexplainedAmounts(table)]);
}

/**
 * Whether a list without payments and balances surely has the debts in its `amount` columns. If "Amount" has 100
 * and an unknown column has 70, the 70 may be what is left to pay, unless the person has chosen "Amount".
 */
function areBilledAmountsUnpaid(table: Table, amount: readonly number[]): boolean {
  const mayHaveRest = amount.some((column) => !table.chosen.has(column)) && findUnexplainedAmounts(table).length > 0;
  return !mayHaveRest && amount.every((column) => isSure(table, column));
}

const mostColumnsSearched = 60;

const listSearchedColumns = ({ heading }: Table): number[] =>
  range(Math.min(mostColumnsSearched, heading.cells.length));

/** Matches an amount without decimals, but no year and no telephone number. */
const isWholeAmount = (text: string): boolean => isFigure(text) && !/^(?:\+|0\d|20[1-4]\d$)|\d{8}/.test(text);

export const listUnusedColumns = (table: Table): number[] =>
  difference(listSearchedColumns(table), table.columnsFor(...meanings));

/** Whether a column has money. Whole numbers to the left of the names are taken as the numbers of the rows. */
const hasAmounts = (table: Table, column: number): boolean =>
  table.hasMostly(column, hasDecimals) ||
  (column > (table.columns.name?.[0] ?? 0) && table.hasMostly(column, isWholeAmount) && !hasOnlyMarks(table, column));

/**
 * Lists what an unused column could mean, so that the person is asked about it. If no column has the unpaid amounts,
 * further amounts may be those, or fines, or payments.
 */
export function couldMean(table: Table, { index, content }: UnusedColumn): Meaning[] {
  const isCalculated = !table.has('balance') && (table.has('paid') || table.has('amount'));
  const isMoney = content === 'FIGURES' && hasAmounts(table, index) && !namesCount(table.headingOf(index));
  return isCalculated && isMoney ? ['charge', 'paid', 'balance'] : [];
}

/** The columns that have amounts, but no meaning so far. */
function findUnexplainedAmounts(table: Table): number[] {
  const { columns, chosen } = table;
  const explainedColumns = [...Object.values(columns).flatMap((indexes = []) => indexes), ...chosen.keys()];
  return difference(listSearchedColumns(table), explainedColumns).filter((column) => hasAmounts(table, column));
}
