// Finds the columns of an opening list. Wherever two can have the open amounts, the person is asked.
import { difference, omit, range, uniq } from 'es-toolkit';
import { writtenDay, writtenFigure, type Columns, type ListTable } from '@jointly/tables';

export const amountColumns = ['balance', 'amount', 'paid', 'receivable', 'payable'] as const;
export const meanings = ['name', ...amountColumns, 'side', 'currency', 'due', 'document'] as const;
export type Meaning = (typeof meanings)[number];
type Table = ListTable<Meaning>;

const isFigure = (text: string): boolean => writtenFigure(text) !== undefined && !writtenDay(text);

const hasDecimals = (text: string): boolean => /^\D*[\d ',.]+[.,]\d\d\D*$/.test(text) && !/\d\.\d\d?\.\d/.test(text);

const isSure = ({ proposed, chosen }: Table, column: number): boolean =>
  chosen.has(column) || !Object.values(proposed).some((columns) => columns?.includes(column));

export function decide(table: Table): Columns<Meaning> {
  const { due = [], ...others } = table.columns;
  // A column "Due" can have amounts instead of days.
  const amountsDue = due.filter((column) => table.hasMostly(column, hasDecimals));
  const days = difference(due, amountsDue).filter((one) => isSure(table, one) || !table.hasMostly(one, isFigure));
  const columns = { ...others, due: days };
  const balance = findOpenAmounts(table, amountsDue);
  if (balance.length === 0) return columns;
  // Beside the open amount, the billed and the paid one only check it, and only together.
  return { ...(columns.amount && columns.paid ? columns : omit(columns, ['amount', 'paid'])), balance };
}

/** The columns that may have what is still open. Empty if that follows from a column of amounts with a whole heading. */
function findOpenAmounts(table: Table, amountsDue: readonly number[]): number[] {
  const { columns, proposed, chosen, heading } = table;
  const { balance = [], amount = [], paid } = columns;
  const hinted = (proposed.balance ?? []).filter((one) => !chosen.has(one) && table.hasMostly(one, isFigure));
  const named = uniq([...balance, ...hinted, ...amountsDue]);
  const isClear = (named.length > 0 ? named : amount).every((column) => isSure(table, column));
  if (isClear || (named.length === 0 && paid)) return named;
  const known = [...Object.values(columns).flatMap((some = []) => some), ...chosen.keys()];
  const unknown = difference(range(Math.min(60, heading.cells.length)), known);
  const rivals = [...(paid ? [] : amount), ...unknown.filter((column) => table.hasMostly(column, hasDecimals))];
  return uniq([...named, ...rivals]);
}
