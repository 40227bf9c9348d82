// Applies the price and the payer that the person typed for all rows. Beside a column, they fill only its empty cells.
import { isBlank } from './figures';
import type { Line, Meaning, RowFigures, Table } from './meanings';

/**
 * Fills the rows of one action that have none of these cells. They stay empty if the first row speaks for all: it is
 * the only one with such a cell, or it names no member.
 */
function fillGaps(rows: readonly Line[], meaning: Meaning, alternatives: readonly Meaning[] = []): void {
  const stating = new Set(rows.filter((line) => [meaning, ...alternatives].some((at) => !isBlank(line.text(at)))));
  const [first] = rows;
  if (first && stating.has(first) && (stating.size === 1 || !first.text('member'))) return;
  for (const line of rows) if (!stating.has(line)) line.fillEmpty(meaning);
}

/** @param entries the rows of actions, without notes, totals and prepared rows */
export function fillEmptyCells(entries: readonly Line[], firstLines: ReadonlyMap<Line, Line>): void {
  for (const rows of Map.groupBy(entries, (line) => firstLines.get(line) ?? line).values()) {
    fillGaps(rows, 'payer');
    fillGaps(rows, 'price', ['amount', 'total']);
  }
}

/** A list of deliveries or hours may have no price. The person types one, which is for the first row's unit. */
export function typedPriceReader(table: Table) {
  const { columns, report } = table;
  const moneyColumns = table.columnsFor('price', 'amount', 'total');
  // An unknown column may still turn out to be the price.
  const isSettled = report.questions.every(({ code, answer }) => answer ?? !code.startsWith('UNUSED_FIGURES'));
  const needsPrice = isSettled && report.mayAsk('ALL:price') && table.cells(...moneyColumns).length === 0;
  // An empty column of prices loses its meaning, so that the typed price counts in its place.
  if (needsPrice) for (const index of columns.price ?? []) table.assign(index);
  let firstUnit: string | undefined;
  return (line: Line, row: RowFigures): RowFigures => {
    const hasAmount = [row.whole, ...row.parts].some(({ amount }) => amount);
    // An empty cell was filled before the members' own cells turned out to have amounts.
    const isNeedless =
      row.whole.price && columns.price && !line.text(columns.price[0]) && row.parts.some(({ amount }) => amount);
    if (isNeedless) return { ...row, whole: { ...row.whole, price: undefined } };
    if (!needsPrice || row.parts.length === 0 || hasAmount) return row;
    firstUnit ??= row.units[0];
    // This throws until a price is typed. The list is then read again, with that price in every row.
    line.ask('ALL:price', [], 'title', undefined, { unit: firstUnit ?? 'none' });
    return firstUnit ? { ...row, priceUnits: { price: firstUnit, ...row.priceUnits } } : row;
  };
}
