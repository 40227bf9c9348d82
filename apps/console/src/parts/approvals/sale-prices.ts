// Arranges the prices of a sale for their approver: the product first, then what the buyer and what traders pay.
import { sortBy } from 'es-toolkit';
import type { Change, Value } from './change-words';

const priceLists = ['prices', 'gatePrices'];
const names: Readonly<Record<string, string>> = { unitPrice: 'buyersPrice', notedAt: 'gatePriceDay' };

const renameCells = (cells: readonly Value[]): Value[] =>
  cells.map((cell) => ({ ...cell, field: names[cell.field] ?? cell.field }));

/** Turns each cell of a row into a change of its own, except for the grade. */
const splitRow = ({ before, after }: Change): Change[] =>
  after
    .filter(({ field }) => field !== 'grade')
    .map((cell) => ({
      field: cell.field,
      label: cell.label,
      before: before.filter(({ field }) => field === cell.field),
      after: [cell],
    }));

/** Other proposals stay as they are. A sale with only one grade needs no tables, and no name for that grade. */
export function withSalePrices(changes: readonly Change[]): readonly Change[] {
  if (!priceLists.every((list) => changes.some(({ field }) => field === list))) return changes;
  const isPrice = ({ field }: Change) => priceLists.includes(field);
  const rows = changes
    .filter(isPrice)
    .map((row) => ({ ...row, before: renameCells(row.before), after: renameCells(row.after) }));
  const prices = rows.length === priceLists.length ? rows.flatMap(splitRow) : rows;
  return sortBy([...prices, ...changes.filter((change) => !isPrice(change))], [({ field }) => field !== 'item.name']);
}
