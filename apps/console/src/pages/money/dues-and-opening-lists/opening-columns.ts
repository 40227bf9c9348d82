// Decides what the columns of an imported opening list mean. An opening list has the debts with which a book begins.
// The main task is to find the column with the unpaid amounts, which gets the meaning `balance`. If the result gives
// `balance` more than one column, the person is asked to pick one.
// The headings have been read before, with these results:
// - `table.columns` has the indexes of the columns for each meaning.
// - `table.proposed` has, for each meaning, the columns whose heading only hints at it.
// - `table.chosen` has the columns whose meaning the person has chosen.
import { difference, omit, range, uniq } from 'es-toolkit';
import { writtenDay, writtenFigure, type Columns, type ListTable } from '@jointly/tables';

export const amountColumns = ['balance', 'amount', 'paid', 'receivable', 'payable'] as const;
export const meanings = ['name', ...amountColumns, 'side', 'currency', 'due', 'document'] as const;
export type Meaning = (typeof meanings)[number];
type Table = ListTable<Meaning>;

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

/** Returns the indexes of the columns for each meaning, after looking at what their cells contain. */
export function decide(table: Table): Columns<Meaning> {
  const { due = [], ...otherColumns } = table.columns;
  // A column "Due" can have amounts instead of days.
  const dueAmountColumns = due.filter((column) => table.hasMostly(column, hasDecimals));
  const dueDayColumns = difference(due, dueAmountColumns).filter(
    (column) => isSure(table, column) || !table.hasMostly(column, isFigure),
  );
  const columns = { ...otherColumns, due: dueDayColumns };
  const balance = findOpenAmounts(table, dueAmountColumns);
  if (balance.length === 0) return columns;
  // With a column of unpaid amounts, the billed and the paid amounts serve only as a check. The check needs both of
  // these columns, so one of them alone is dropped.
  if (columns.amount && columns.paid) return { ...columns, balance };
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
  const isCalculatedFromPaid = candidates.length === 0 && Boolean(paid);
  if (isCalculatedFromPaid) return [];
  const columnsToUse = candidates.length > 0 ? candidates : amount;
  if (columnsToUse.every((column) => isSure(table, column))) return candidates;
  // The meaning is only a guess, so every other column of amounts is offered too.
  // Without a column of paid amounts, the column that seems to have the billed amounts may have the unpaid ones.
  const billedColumns = paid ? [] : amount;
  return uniq([...candidates, ...billedColumns, ...findUnexplainedAmounts(table)]);
}

const mostColumnsSearched = 60;

/** The columns that have amounts, but no meaning so far. */
function findUnexplainedAmounts(table: Table): number[] {
  const { columns, chosen, heading } = table;
  const explainedColumns = [...Object.values(columns).flatMap((indexes = []) => indexes), ...chosen.keys()];
  const searchedColumns = range(Math.min(mostColumnsSearched, heading.cells.length));
  return difference(searchedColumns, explainedColumns).filter((column) => table.hasMostly(column, hasDecimals));
}
