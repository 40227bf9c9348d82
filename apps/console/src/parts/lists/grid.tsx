// Shows an imported file as a spreadsheet does. Above each column, the person chooses its meaning: the field that it
// fills, such as "price". Below each row stands what the row becomes.
import { compact, partition } from 'es-toolkit';
import { columnIndex, textIn, type ListColumn, type ListRow } from '@jointly/tables';
import { Row, type TableColumns } from '../../components';
import { getReader, writeValue } from '../../components/table/columns';
import { useVisit } from '../../visit';
import { ListField, remarkTexts, shorten, UpdateButton, useFieldName, withHeadings } from './fields';
import type { LoadedList, TakenRow } from './load-list';
import { chooseSamples, type Sample } from './samples';

interface Props<Value> {
  readonly of: LoadedList<Value>;
  /** The columns of the table that shows the rows as they will be stored. */
  readonly resultColumns: TableColumns<TakenRow<Value>>;
}

const longestCell = 40;
const longestRowText = 300;
/** In a wider file, the columns that are used come first. */
const mostColumnsInOrder = 12;
/** So many columns fit on a laptop's screen. */
const mostColumnsInView = 5;
/** If what a row becomes has more values than this, they are shown with their labels. */
const mostUnlabelledParts = 3;

const isUsed = ({ meaning }: ListColumn): boolean => meaning !== 'none';

/**
 * Whether a row has the same headings as the grid. A file can hold several tables, whose rows have other headings. The
 * API cuts a column's heading to 60 characters.
 */
export const fitsColumns = ({ headings }: ListRow<unknown>, columns: readonly ListColumn[]): boolean =>
  headings !== undefined &&
  columns.every(({ column, heading }) => textIn(headings[columnIndex(column)]).slice(0, 60) === heading);

export function Grid<Value>({ of: list, resultColumns }: Props<Value>) {
  const { t } = useVisit();
  const columns = list.columns.length > mostColumnsInOrder ? partition(list.columns, isUsed).flat() : list.columns;
  const pages = chooseSamples<ListRow<Value>>([...list.rows, ...(list.unreadRows ?? [])]);
  // `said` has the settings that the person chose in the preview, by their names.
  const page = Math.max(0, Math.min(pages.length - 1, Math.trunc(Number(list.said['page.GRID'])) || 0));
  return (
    <>
      {columns.length > 2 && (
        <small class={columns.length > mostColumnsInView ? undefined : 'narrow-only'}>
          {t('list.scroll', { count: columns.length })}
        </small>
      )}
      <div class="file-grid" role="region" aria-label={t('list.file')} tabIndex={0}>
        <table aria-label={t('list.file')}>
          {columns.length > 0 && (
            <thead>
              <tr>
                <th scope="col">{t('list.row')}</th>
                {columns.map((column) => (
                  <MeaningChoice of={list} column={column} />
                ))}
              </tr>
            </thead>
          )}
          {pages[page]?.map((sample) => (
            <SampleRow sample={sample} columns={columns} resultColumns={resultColumns} />
          ))}
        </table>
      </div>
      {pages.length > 1 && (
        <Row>
          <small>{t('list.moreKinds', { count: pages.flat().length, page: page + 1, pages: pages.length })}</small>
          {page > 0 && <UpdateButton says={{ 'page.GRID': `${page - 1}` }}>{t('table.previous')}</UpdateButton>}
          {pages[page + 1] && <UpdateButton says={{ 'page.GRID': `${page + 1}` }}>{t('list.nextKinds')}</UpdateButton>}
        </Row>
      )}
    </>
  );
}

function MeaningChoice({ of: list, column }: { readonly of: LoadedList<unknown>; readonly column: ListColumn }) {
  const { t, format } = useVisit();
  const nameOf = useFieldName(list);
  const fields = list.kind.meanings.map((meaning) => [meaning, nameOf(meaning)] as const);
  const sortedFields = fields.toSorted(([, left], [, right]) => left.localeCompare(right, format.language));
  const formsGroups = list.said['answer.GROUP_BY'] === column.column;
  return (
    <th scope="col" class={isUsed(column) ? undefined : 'unused'}>
      <ListField
        name={`column.${column.column}`}
        label={compact([column.column, shorten(column.heading, longestCell)]).join(': ')}
        value={column.meaning}
        options={{ none: t(formsGroups ? 'list.formsGroups' : 'list.leaveOut'), ...Object.fromEntries(sortedFields) }}
      />
    </th>
  );
}

interface SampleProps<Value> extends Pick<Props<Value>, 'resultColumns'> {
  readonly sample: Sample<ListRow<Value>>;
  readonly columns: readonly ListColumn[];
}

function SampleRow<Value>({ sample: { row, results, likeCount }, columns, resultColumns }: SampleProps<Value>) {
  const { t } = useVisit();
  const width = Math.max(1, columns.length);
  const toCell = (column: ListColumn) => (
    <td class={isUsed(column) ? undefined : 'unused'}>
      {shorten(textIn(row.cells[columnIndex(column.column)]), longestCell)}
    </td>
  );
  return (
    <tbody>
      <tr>
        <th scope="row" rowSpan={2}>
          {row.place}
        </th>
        {fitsColumns(row, columns) ? (
          columns.map(toCell)
        ) : (
          <td colSpan={width}>
            <p>{shorten(withHeadings(row), longestRowText)}</p>
          </td>
        )}
      </tr>
      <tr class="becomes">
        <td colSpan={width}>
          {results.map((result) => (
            <Result row={result} columns={resultColumns} />
          ))}
          {likeCount > 0 && <p class="unused">{t('list.alike', { count: likeCount })}</p>}
        </td>
      </tr>
    </tbody>
  );
}

const isTaken = <Value,>(row: ListRow<Value>): row is TakenRow<Value> => row.status === 'TAKEN';

/** Says in one line what a row becomes, or else why it is not imported. */
function Result<Value>({ row, columns }: { row: ListRow<Value>; columns: Props<Value>['resultColumns'] }) {
  const { t } = useVisit();
  const remarks = row.status === 'WAITING' ? '' : remarkTexts(t, row.remarks).join(' ');
  if (!isTaken(row))
    return (
      <p class={row.status === 'WRONG' ? 'error' : 'unused'}>
        {t(`list.becomes.${row.status as Exclude<typeof row.status, 'TAKEN'>}`)} {remarks}
      </p>
    );
  return (
    <p>
      <Parts row={row} columns={columns} /> {remarks && <em>{remarks}</em>}
    </p>
  );
}

function Parts<Value>({ row, columns }: { row: TakenRow<Value>; columns: Props<Value>['resultColumns'] }) {
  const { format } = useVisit();
  // Columns without a `value` hold inputs. They are left out, since the table of all rows has the same inputs in this
  // form.
  const columnsWithValues = compact(Object.values(columns)).filter(({ value }) => value);
  const hasLabels = columnsWithValues.length > mostUnlabelledParts;
  return columnsWithValues.map((column, index) => {
    const content = column.cell?.(row) ?? writeValue(getReader(column)?.(row), format);
    const note = column.note?.(row);
    if (!content) return null;
    return (
      <span>
        {hasLabels && index > 0 && !column.isSelfExplanatory && `${column.label} `}
        <b>{content}</b> {note && <>({note}) </>}
      </span>
    );
  });
}
