// Reads a row of an app for shared expenses, whose members' cells have signs. If Alder paid 90 for three, the cells are
// either balances (60, -30, -30), which add up to zero, or shares (30, -30, -30), which add up to the cost without
// their signs. `balancedCount` is above zero if more rows have balances, and below zero if more have shares.
import { difference } from 'es-toolkit';
import { writtenFigure } from '../figure';
import type { FigureCells } from './figure-cells';
import { addUp, hasMinus, isSumOfShares, sumOf } from './figures';
import type { Line, Part, PastActionsKnown, RowFigures, Table } from './meanings';
import { countBalancedRows, signedCellsReader, withMissingPeople, type SignedCell } from './signed-cells';
import { isPerUnit } from './units';
import { requireOwner, type MemberColumn } from './unknown-columns';

/** Reads a row's cost. Undefined for a row with quantities or a unit price, where a minus stands for returned goods. */
function readCost(line: Line, figureCells: FigureCells) {
  const { figures: stated, units } = figureCells.readAll(line);
  const { price, ...figures } = stated;
  // A column "Price" is the cost, unless the row has another cost or the heading says "per kg".
  const isPriceCost = !figures.amount && !figures.total && !isPerUnit(line.table.headingFor('price'));
  if (units.length > 0 || (price && !isPriceCost)) return undefined;
  const whole = { amount: price, ...figures };
  const cost = whole.total ?? (whole.amount && addUp([whole.amount, whole.costs]).toFixed());
  return cost ? { whole, cost } : undefined;
}

const readCells = (line: Line, figureCells: FigureCells, columns: readonly MemberColumn[]) =>
  columns.flatMap(({ index, owner, measure }) => {
    const { value, words, isNegative = false } = figureCells.readSigned(line, index) ?? {};
    figureCells.requireOwnCurrency(line, index, words || measure, '');
    return value ? { ...requireOwner(owner), amount: value, isNegative } : [];
  });

/** Lists the ignored columns that have a figure in this row, as columns of people who are no members. */
const listIgnored = (line: Line, indexes: readonly number[]): MemberColumn[] =>
  difference(line.table.columnsFor('share'), indexes)
    .filter((index) => writtenFigure(line.text(index))?.words === '')
    .map((index) => ({ index, measure: '', owner: { memberId: undefined } }));

/**
 * Whether some row has several shares and no minus. An app writes only the payer's share without one. So this list is
 * from no app, and a minus in it is a refund.
 */
function hasPlainShares(table: Table, indexes: readonly number[]): boolean {
  const isPlain = (line: Line) =>
    !line.isTotal &&
    ![...indexes, 'amount' as const].some((at) => hasMinus(line.text(at))) &&
    indexes.filter((index) => /[1-9]/.test(line.text(index))).length > 1;
  return !table.has('outlay') && table.lines.some(isPlain);
}

/**
 * Returns the function that reads a row's shares and payers, or undefined if the list has only plain shares. That
 * function returns undefined for a row that is to be read as plain figures, such as one with quantities.
 * @param indexes the members' columns. `filled` has those with an entry in the row.
 */
export function signedRowReader(
  table: Table,
  { decimals, isPreview }: PastActionsKnown,
  figureCells: FigureCells,
  indexes: readonly number[],
) {
  const readShares = signedCellsReader(table, indexes, decimals);
  // One row can fit the wrong reading by chance, so the whole list decides.
  const balancedCount = countBalancedRows(table, decimals);
  const hasBalances = balancedCount > 0;
  if (!hasBalances && hasPlainShares(table, indexes)) return undefined;
  return (line: Line, filled: readonly MemberColumn[], payers: readonly Part[]): RowFigures | undefined => {
    if (!hasBalances && !filled.some(({ index }) => hasMinus(line.text(index)))) return undefined;
    const { whole, cost } = readCost(line, figureCells) ?? {};
    if (!whole || !cost) return undefined;
    const cells = readCells(line, figureCells, filled);
    const allCells = [...cells, ...readCells(line, figureCells, listIgnored(line, indexes))];
    const read = (some: readonly SignedCell[]) => readShares(line, some, cost, payers);
    // Balances must add up to zero with everybody. Shares are tried with the ignored columns, and then without them.
    const shares = hasBalances ? read(withMissingPeople(line, allCells, decimals)) : (read(allCells) ?? read(cells));
    // `hasDerivedShare` is set if the cells were read as balances, from which the payer's own share follows.
    const fitsOnlyAsBalances =
      shares?.hasDerivedShare && !isSumOfShares(sumOf(allCells, 'amount'), cost, decimals, allCells.length);
    const isListOfShares = balancedCount < 0;
    if (isListOfShares && fitsOnlyAsBalances) throw line.refuse('SIGNS_UNFIT');
    // A row that fits neither reading is refused for a person. For a program, it is read as plain figures.
    if (!shares && isPreview) throw line.refuse('SIGNS_UNFIT');
    // Columns such as "Paid by Alder" (`outlay`) must add up to the cost.
    const paid = sumOf(payers, 'amount').toFixed();
    if (table.has('outlay') && paid !== cost) line.verify('TOTAL_COLUMN', false, 'amount', paid);
    return shares && { ...shares, whole, units: [] };
  };
}
