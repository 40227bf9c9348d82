// A list may repeat its headings with other words above the prices, such as "500 g" for "1 kg". Only a person knows what that means.
import { sortBy } from 'es-toolkit';
import { textIn } from '../cell';
import { listPrices } from './columns';
import type { PriceLine, PriceTable } from './meanings';

/** Whether a row has two of the table's headings in their columns, or one of only two. */
function repeatsHeadings(line: PriceLine, headings: readonly string[]): boolean {
  const same = headings.filter((text, index) => /\p{L}/u.test(text) && text === line.text(index));
  return same.length >= (headings.filter(Boolean).length > 2 ? 2 : 1);
}

/** Gives the function that asks about the articles below such a row, even if the person has left that row out. */
export function newHeadingAsker(table: PriceTable, isPreview = false) {
  const headings = table.heading.cells.map(textIn);
  const priceColumns = listPrices.flatMap((meaning) => table.columns[meaning] ?? []);
  const lines = sortBy([...table.lines, ...table.leftOut] as PriceLine[], ['row']);
  const changes = new Map<number, { readonly above: PriceLine; readonly column: number }>();
  let change: ReturnType<typeof changes.get>;
  for (const line of lines) {
    if (repeatsHeadings(line, headings)) {
      const column = priceColumns.find((at) => /\p{L}/u.test(line.text(at)) && line.text(at) !== headings[at]);
      change = column === undefined ? undefined : { above: line, column };
    } else if (change) changes.set(line.row, change);
  }
  return (line: PriceLine): void => {
    const { above, column } = changes.get(line.row) ?? {};
    if (!above) return;
    const values = { place: above.place, name: above.text(column).slice(0, 30) };
    const proposed = isPreview ? undefined : 'SAME';
    if (line.ask(`NEW_HEADING:${values.name}`, ['SAME', 'LEAVE_OUT'], column, proposed, values) === 'LEAVE_OUT')
      throw line.skip('BELOW_NEW_HEADING', column, values);
  };
}
