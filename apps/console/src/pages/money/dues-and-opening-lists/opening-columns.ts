// Decides which columns of an imported opening list mean what. The headings were read before: `table.columns` has the
// indexes of the columns for each meaning, `proposed` those that a heading only hints at, and `chosen` the person's
// answers. If the result gives `balance` more than one column, the person is asked which has the open amounts.
import { difference, omit, range, uniq } from 'es-toolkit';
import { writtenDay, writtenFigure, type Columns, type ListTable } from '@jointly/tables';

export const amountColumns = ['balance', 'amount', 'paid', 'receivable', 'payable'] as const;
export const meanings = ['name', ...amountColumns, 'side', 'currency', 'due', 'document'] as const;
export type Meaning = (typeof meanings)[number];
type Table = ListTable<Meaning>;

const isFigure = (text: string): boolean => writtenFigure(text) !== undefined && !writtenDay(text);

/** Matches an amount with two decimals, such as "ETB 1,200.50", but no date such as "1.12.26". */
const hasDecimals = (text: string): boolean => /^\D*[\d ',.]+[.,]\d\d\D*$/.test(text) && !/\d\.\d\d?\.\d/.test(text);

/** Whether the column's meaning is no guess: the person chose it, or it was not just proposed. */
const isSure = ({ proposed, chosen }: Table, column: number): boolean =>
  chosen.has(column) || !Object.values(proposed).some((columns) => columns?.includes(column));

export function decide(table: Table): Columns<Meaning> {
  const { due = [], ...others } = table.columns;
  // A column "Due" can have amounts instead of days.
  const amountsDue = due.filter((column) => table.hasMostly(column, hasDecimals));
  const days = difference(due, amountsDue).filter(
    (column) => isSure(table, column) || !table.hasMostly(column, isFigure),
  );
  const columns = { ...others, due: days };
  const balance = findOpenAmounts(table, amountsDue);
  if (balance.length === 0) return columns;
  // The billed and the paid amount then serve only to check the open one, and that needs both.
  if (columns.amount && columns.paid) return { ...columns, balance };
  return { ...omit(columns, ['amount', 'paid']), balance };
}

/** The columns that may have what is still open. Empty if that follows from the columns of billed and paid amounts. */
function findOpenAmounts(table: Table, amountsDue: readonly number[]): number[] {
  const { columns, proposed, chosen } = table;
  const { balance = [], amount = [], paid } = columns;
  const hinted = (proposed.balance ?? []).filter((column) => !chosen.has(column) && table.hasMostly(column, isFigure));
  const candidates = uniq([...balance, ...hinted, ...amountsDue]);
  if (candidates.length === 0 && paid) return [];
  const columnsToUse = candidates.length > 0 ? candidates : amount;
  if (columnsToUse.every((column) => isSure(table, column))) return candidates;
  // The meaning is only a guess, so every other column of amounts is offered too.
  const billed = paid ? [] : amount;
  return uniq([...candidates, ...billed, ...findUnexplainedAmounts(table)]);
}

const mostColumnsSearched = 60;

/** The columns that have amounts, but no meaning so far. */
function findUnexplainedAmounts(table: Table): number[] {
  const { columns, chosen, heading } = table;
  const explained = [...Object.values(columns).flatMap((indexes = []) => indexes), ...chosen.keys()];
  const searched = range(Math.min(mostColumnsSearched, heading.cells.length));
  return difference(searched, explained).filter((column) => table.hasMostly(column, hasDecimals));
}
