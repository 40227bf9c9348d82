// A list may repeat its headings with other words above the prices, such as "500 g" for "1 kg". Only a person knows
// what that means.
import { sortBy } from 'es-toolkit';
import { textIn } from '../cell';
import { priceColumnsOf, type PriceLine, type PriceTable } from './meanings';

/** Gives the function that asks about the articles below such a row, even if the person has left that row out. */
export function newHeadingAsker(table: PriceTable, isPreview = false) {
  const headings = table.heading.cells.map(textIn);
  const equalHeadingsNeeded = headings.filter(Boolean).length > 2 ? 2 : 1;
  const repeatsHeadings = (line: PriceLine) =>
    headings.filter((text, index) => /\p{L}/u.test(text) && text === line.text(index)).length >= equalHeadingsNeeded;
  const repeating = sortBy([...table.lines, ...table.leftOut].filter(repeatsHeadings), ['row']);
  return (line: PriceLine): void => {
    const above = repeating.findLast(({ row }) => row <= line.row);
    if (!above || above === line) return;
    const column = priceColumnsOf(table).find(
      (index) => /\p{L}/u.test(above.text(index)) && above.text(index) !== headings[index],
    );
    if (column === undefined) return;
    const values = { place: above.place, name: above.text(column).slice(0, 30) };
    const proposed = isPreview ? undefined : 'SAME';
    if (line.ask(`NEW_HEADING:${values.name}`, ['SAME', 'LEAVE_OUT'], column, proposed, values) === 'LEAVE_OUT')
      throw line.skip('BELOW_NEW_HEADING', column, values);
  };
}
