// The preview of an imported spreadsheet does not show every row of a long file. This file chooses the rows that it
// shows. Rows are "alike", or of one kind, if they are written and read in the same way. A person who has checked one
// of them has checked them all, so 500 rows of three kinds need only a few samples.
import { chunk, groupBy, orderBy, partition, sortBy, union } from 'es-toolkit';
import type { ListRow } from '@jointly/tables';

const mostRowsOnPage = 20;
/** A long list with only a few kinds of rows shows its first rows too, up to this many in all. */
const fewestRows = 8;

export interface Sample<Row> {
  readonly row: Row;
  /** What the row becomes. A payment with a fee becomes two entries. */
  readonly results: readonly Row[];
  /** How many rows that the grid does not show are like it. */
  readonly likeCount: number;
}

/** A key that is equal for alike rows. `shape` says how a row is written, and `asked` which questions it depends on. */
const describeKind = ({ status, shape, asked = [], remarks }: ListRow<unknown>): string =>
  JSON.stringify([status, shape, asked, remarks.map(({ code }) => code)]);

/** A row's `place` is "6", or "Seed!6" in another sheet. */
const inFileOrder = <Row extends ListRow<unknown>>(rows: readonly Row[]): Row[] =>
  sortBy(rows, [({ place }) => place.replace(/\d+$/, ''), ({ place }) => Number(/\d+$/.exec(place)?.[0])]);

/** Moves the first row that each question is about to the front, so that the first page has a row of each group. */
function withGroupsFirst<Row extends ListRow<unknown>>(rows: readonly Row[]): Row[] {
  const seenCodes = new Set<string>();
  return partition(rows, ({ asked = [] }) => {
    const isFirst = asked.some((code) => !seenCodes.has(code));
    for (const code of asked) seenCodes.add(code);
    return isFirst;
  }).flat();
}

/** Returns the pages of the grid. A short list is shown whole, and a long one has one row of each kind. */
export function chooseSamples<Row extends ListRow<unknown>>(allRows: readonly Row[]): Sample<Row>[][] {
  const resultsByPlace = groupBy(allRows, ({ place }) => place);
  const rows = inFileOrder(Object.values(resultsByPlace).flatMap((results) => results.slice(0, 1)));
  const rowsByKind = groupBy(rows, describeKind);
  const kinds = orderBy(
    Object.values(rowsByKind),
    [([first]) => first?.remarks.length, (alike) => alike.length],
    ['desc', 'desc'],
  );
  const firstOfKinds = withGroupsFirst(kinds.flatMap((alike) => alike.slice(0, 1)));
  const count = rows.length <= mostRowsOnPage ? rows.length : Math.max(fewestRows, firstOfKinds.length);
  const shown = new Set(union(firstOfKinds, rows).slice(0, count));
  const toSample = (row: Row): Sample<Row> => {
    const alike = rowsByKind[describeKind(row)] ?? [];
    const likeCount = alike[0] === row ? alike.filter((similarRow) => !shown.has(similarRow)).length : 0;
    return { row, results: resultsByPlace[row.place] ?? [], likeCount };
  };
  return chunk([...shown], mostRowsOnPage).map((page) => inFileOrder(page).map(toSample));
}
