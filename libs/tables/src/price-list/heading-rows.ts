// A printed order sheet spreads its headings over two rows, as in "Price" above "in euros".
import { range } from 'es-toolkit';
import { textIn, type Rows } from '../cell';
import { tableFinder } from '../list/find-tables';
import { listPrices } from './columns';

/** If only two rows together name an article and a price, they become one. */
export function withOneHeadingRow(rows: Rows): Rows {
  const find = tableFinder('prices');
  const tableIn = (some: Rows) => find('', some)[0]!;
  const isWhole = ({ columns }: ReturnType<typeof tableIn>) =>
    (columns['name'] ?? columns['article']) && listPrices.some((meaning) => columns[meaning]);
  const found = find('', rows.slice(0, 100));
  if (found.some(isWhole)) return rows;
  for (const upper of found.flatMap(({ heading: { row } }) => [row - 2, row - 1])) {
    const [above = [], below = []] = [rows[upper], rows[upper + 1]];
    const texts = (at: number) => [above[at], below[at]].map(textIn).filter((text) => /\p{L}/u.test(text));
    const joined = range(Math.max(above.length, below.length)).map((at) => texts(at).join(' '));
    const areHeadings = [above, below].every(
      (cells) => cells.filter(textIn).length > 1 && !cells.some((cell) => /^[1-9][\d.,]*$/.test(`${cell}`)),
    );
    if (areHeadings && isWhole(tableIn([joined]))) return rows.with(upper, []).with(upper + 1, joined);
  }
  return rows;
}
