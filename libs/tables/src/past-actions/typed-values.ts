// The person who imports a spreadsheet of past joint actions can type one price or one payer for all rows. This applies
// them. If the list has such a column, the typed value fills only its empty cells.
// An action can have a row for each member. A row's `whole` has the action's figures, and its `parts` the members'.
import { isBlank } from './figures';
import type { Line, Meaning, RowFigures, Table } from './meanings';

/**
 * Puts the typed value into the empty cells of one action's rows. Nothing is filled if the first row's cell is for the
 * whole action, as when only the first of three rows names a payer, or when that row names no member.
 * @param alternatives the columns that make the value needless. A row with an amount needs no price.
 */
function fillGaps(rows: readonly Line[], meaning: Meaning, alternatives: readonly Meaning[] = []): void {
  const isFilled = (line: Line) => [meaning, ...alternatives].some((at) => !isBlank(line.text(at)));
  const filledRows = new Set(rows.filter(isFilled));
  const [first] = rows;
  const isFirstForAll = first && filledRows.has(first) && (filledRows.size === 1 || !first.text('member'));
  if (isFirstForAll) return;
  for (const line of rows) if (!filledRows.has(line)) line.fillEmpty(meaning);
}

/**
 * @param entries the rows of actions, without notes, totals and unused rows of a template
 * @param firstLines maps each member's row to the first row of its action
 */
export function fillEmptyCells(entries: readonly Line[], firstLines: ReadonlyMap<Line, Line>): void {
  for (const rows of Map.groupBy(entries, (line) => firstLines.get(line) ?? line).values()) {
    fillGaps(rows, 'payer');
    fillGaps(rows, 'price', ['amount', 'total']);
  }
}

/**
 * A list of deliveries or hours may have no money at all. This returns the function that then asks for one price, by
 * the question `ALL:price`. That price is for the first row's unit: 0.50 is for a litre if that row has "20 l".
 */
export function typedPriceReader(table: Table) {
  const { columns, report } = table;
  const moneyColumns = table.columnsFor('price', 'amount', 'total');
  // While a question about an unknown column is open, that column may still turn out to have the prices.
  const isSettled = report.questions.every(({ code, answer }) => answer ?? !code.startsWith('UNUSED_FIGURES'));
  const needsPrice = isSettled && report.mayAsk('ALL:price') && table.cells(...moneyColumns).length === 0;
  // An empty column of prices loses its meaning, so that the typed price counts in its place.
  if (needsPrice) for (const index of columns.price ?? []) table.assign(index);
  let firstUnit: string | undefined;
  return (line: Line, row: RowFigures): RowFigures => {
    const hasAmount = [row.whole, ...row.parts].some(({ amount }) => amount);
    // `fillEmptyCells` may have put the typed price into a row whose members' cells are amounts. That row needs none.
    const hasTypedPrice = row.whole.price && columns.price && !line.text(columns.price[0]);
    if (hasTypedPrice && row.parts.some(({ amount }) => amount))
      return { ...row, whole: { ...row.whole, price: undefined } };
    if (!needsPrice || row.parts.length === 0 || hasAmount) return row;
    firstUnit ??= row.units[0];
    // This throws until a price is typed. The list is then read again, with that price in every row.
    line.ask('ALL:price', [], 'title', undefined, { unit: firstUnit ?? 'none' });
    return firstUnit ? { ...row, priceUnits: { price: firstUnit, ...row.priceUnits } } : row;
  };
}
