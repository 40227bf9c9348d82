// Shows one row of each shape, so that a person can check a long list without reading all of it. Rows have the same
// shape if they are written and read alike.
import { groupBy, orderBy, pickBy, uniqBy } from 'es-toolkit';
import type { ListRow } from '@jointly/tables';
import { Notice, type TableColumns } from '../../components';
import { useVisit } from '../../visit';
import { remarkTexts } from './fields';
import { OwnCells, PagedRows } from './rows';
import type { Said } from './said';

const shapesOnPage = 60;

/**
 * Chooses the first row of each shape as its sample. Shapes with remarks come first, and then the most frequent. One
 * row of the file can give two rows with the same `place`, as a payment with a fee does. The sample then has both.
 */
function chooseSamples<PreviewRow extends ListRow<unknown>>(rows: readonly PreviewRow[]) {
  // The prefix keeps the groups in their order, since an object sorts keys that are numbers.
  const rowsByShape = groupBy(rows, ({ shape }) => `shape ${shape}`);
  const shapes = Object.values(rowsByShape).map((rowsOfShape) => {
    // A row's `place` is its number in the file.
    const firstPlace = rowsOfShape[0]?.place;
    const hasRemarks = rowsOfShape.some(({ remarks }) => remarks.length > 0);
    return {
      sampleRows: rowsOfShape.filter(({ place }) => place === firstPlace),
      priority: hasRemarks ? 1 : 0,
      rowCountOfShape: uniqBy(rowsOfShape, ({ place }) => place).length,
    };
  });
  const orderedShapes = orderBy(shapes, ['priority', 'rowCountOfShape'], ['desc', 'desc']);
  const samples = orderedShapes.flatMap(({ sampleRows, rowCountOfShape }) =>
    sampleRows.map((row) => ({ ...row, rowCountOfShape })),
  );
  return { samples, count: shapes.length };
}

interface Props<PreviewRow> {
  readonly rows: readonly PreviewRow[];
  readonly columns: TableColumns<PreviewRow>;
  readonly said: Said;
}

export function Shapes<PreviewRow extends ListRow<unknown>>({ rows, columns, said }: Props<PreviewRow>) {
  const { t } = useVisit();
  const { samples, count } = chooseSamples(rows);
  const renderSourceCells = (row: (typeof samples)[number]) => (
    <>
      <b>{t('list.alike', { row: row.place, count: row.rowCountOfShape - 1 })}</b>
      <OwnCells row={row} />
      {remarkTexts(t, row.remarks).map((text) => (
        <p>{text}</p>
      ))}
    </>
  );
  // A column with the place `full` has a row's inputs. The table of all rows has them too, and a form needs them once.
  const columnsWithoutInputs = pickBy(columns, (column) => Boolean(column && column.place !== 'full'));
  return (
    <>
      {samples.length > shapesOnPage && <Notice tone="wait">{t('list.moreShapes', { count })}</Notice>}
      <PagedRows<(typeof samples)[number]>
        group="SHAPES"
        note={t('list.shapesHelp')}
        rows={samples}
        count={count}
        columns={{
          ...(columnsWithoutInputs as TableColumns<PreviewRow>),
          inFile: { label: t('list.inFile'), place: 'full', cell: renderSourceCells },
        }}
        pageSize={shapesOnPage}
        said={said}
      />
    </>
  );
}
