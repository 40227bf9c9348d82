// A price list may repeat its row of headings with other words above the prices, such as "500 g" in place of "1 kg".
// The prices below that row may then be for another quantity. Only a person can tell, so the person is asked.
import { sortBy } from 'es-toolkit';
import { textIn } from '../cell';
import { priceColumnsOf, type PriceLine, type PriceTable } from './meanings';

/**
 * Returns the function that checks whether an article stands below such changed headings. If so, it asks whether the
 * prices mean the same, and throws to skip the article if the answer is to leave it out. The changed headings count
 * even if the person has left their row out.
 */
export function newHeadingAsker(table: PriceTable, isPreview = false) {
  const headings = table.heading.cells.map(textIn);
  const equalHeadingsNeeded = headings.filter(Boolean).length > 2 ? 2 : 1;
  const repeatsHeadings = (line: PriceLine) =>
    headings.filter((text, index) => /\p{L}/u.test(text) && text === line.text(index)).length >= equalHeadingsNeeded;
  const repeatedHeadingRows = sortBy([...table.lines, ...table.leftOut].filter(repeatsHeadings), ['row']);
  return (line: PriceLine): void => {
    const headingRowAbove = repeatedHeadingRows.findLast(({ row }) => row <= line.row);
    if (!headingRowAbove || headingRowAbove === line) return;
    const column = priceColumnsOf(table).find(
      (index) => /\p{L}/u.test(headingRowAbove.text(index)) && headingRowAbove.text(index) !== headings[index],
    );
    if (column === undefined) return;
    const values = { place: headingRowAbove.place, name: headingRowAbove.text(column).slice(0, 30) };
    const proposedAnswer = isPreview ? undefined : 'SAME';
    if (line.ask(`NEW_HEADING:${values.name}`, ['SAME', 'LEAVE_OUT'], column, proposedAnswer, values) === 'LEAVE_OUT')
      throw line.skip('BELOW_NEW_HEADING', column, values);
  };
}
