// One row of each shape, so that a person can check a long list without reading all of it.
import { groupBy, orderBy, pickBy, uniqBy } from 'es-toolkit';
import type { ListRow } from '@jointly/tables';
import { Notice, type TableColumns } from '../../components';
import { useVisit } from '../../visit';
import { remarkTexts } from './fields';
import { OwnCells, PagedRows } from './rows';
import type { Said } from './said';

const shapesOnPage = 60;

/** Shapes with remarks come first, and then the most frequent. A row of the file can give two, as one with a fee does. */
function samplesOf<Shown extends ListRow<unknown>>(rows: readonly Shown[]) {
  const shapes = Object.values(groupBy(rows, ({ shape }) => `shape ${shape}`)).map((same) => ({
    sample: same.filter(({ place }) => place === same[0]?.place),
    hasRemarks: Number(same.some(({ remarks }) => remarks.length > 0)),
    alike: uniqBy(same, ({ place }) => place).length,
  }));
  const samples = orderBy(shapes, ['hasRemarks', 'alike'], ['desc', 'desc']).flatMap(({ sample, alike }) =>
    sample.map((row) => ({ ...row, alike })),
  );
  return { samples, count: shapes.length };
}

interface Props<Shown> {
  readonly rows: readonly Shown[];
  readonly columns: TableColumns<Shown>;
  readonly said: Said;
}

export function Shapes<Shown extends ListRow<unknown>>({ rows, columns, said }: Props<Shown>) {
  const { t } = useVisit();
  const { samples, count } = samplesOf(rows);
  const inFile = (row: (typeof samples)[number]) => (
    <>
      <b>{t('list.alike', { row: row.place, count: row.alike - 1 })}</b>
      <OwnCells row={row} />
      {remarkTexts(t, row.remarks).map((text) => (
        <p>{text}</p>
      ))}
    </>
  );
  // A column with a line of its own has the fields of a row, which a form can have only once.
  const results = pickBy(columns, (column) => Boolean(column && column.place !== 'full'));
  return (
    <>
      {samples.length > shapesOnPage && <Notice tone="wait">{t('list.moreShapes', { count })}</Notice>}
      <PagedRows<(typeof samples)[number]>
        group="SHAPES"
        note={t('list.shapesHelp')}
        rows={samples}
        count={count}
        columns={{
          ...(results as TableColumns<Shown>),
          inFile: { label: t('list.inFile'), place: 'full', cell: inFile },
        }}
        pageSize={shapesOnPage}
        said={said}
      />
    </>
  );
}
