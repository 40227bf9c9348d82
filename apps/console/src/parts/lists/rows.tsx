// The rows in the preview of an imported list, a page at a time. Each row can be corrected or left out.
// A row's `place` is its number in the spreadsheet. A corrected row has its `original` cells too.
// `said` has the settings that the person has made so far (see said.ts).
import type { ComponentChildren } from 'preact';
import { partition } from 'es-toolkit';
import { rowText, type ListRow } from '@jointly/tables';
import { Card, FinishedStage, Icon, Row, Table, type CardProps, type TableColumns } from '../../components';
import { useVisit } from '../../visit';
import { Correction } from './correction';
import { UpdateButton } from './fields';
import type { LoadedList } from './load-list';
import type { Said } from './said';

interface Props<PreviewRow> extends Pick<CardProps, 'action'> {
  readonly group: 'WAITING' | 'WRONG' | 'ACTIONS' | 'TAKEN' | 'READ' | 'OTHER';
  readonly rows: readonly PreviewRow[];
  /** Without columns, each row is shown as the file has it. */
  readonly columns?: TableColumns<PreviewRow>;
  readonly said: Said;
  readonly isFolded?: boolean;
  /** Such rows are folded into one line. */
  readonly needsNoChoice?: ((row: PreviewRow) => boolean) | undefined;
  readonly pageSize?: number | undefined;
}

/** On a page with more rows than this, a row without doubts gets its inputs only on request. */
const mostRowsWithInputs = 100;
/** With more rows than this, the inputs of wrong rows are folded too. */
const mostUnfoldedRows = 10;
/** So few rows are not worth summing up. */
const mostQuietRowsShown = 2;
const longestRowText = 200;

/** Selects the rows of the page that the person has turned to. Pages are counted from 0. */
function selectPage<PreviewRow>({ group, rows, said, pageSize = 50 }: Props<PreviewRow>) {
  const lastPage = Math.ceil(rows.length / pageSize) - 1;
  const requestedPage = Math.trunc(Number(said[`page.${group}`])) || 0;
  const page = Math.max(0, Math.min(lastPage, requestedPage));
  return { page, lastPage, rowsBefore: page * pageSize, shown: rows.slice(page * pageSize, (page + 1) * pageSize) };
}

/** A card with one page of a group's rows, and the buttons that turn the page. */
export function PagedRows<PreviewRow>(props: Props<PreviewRow>) {
  const { t } = useVisit();
  const { group, rows, said, action, isFolded } = props;
  if (rows.length === 0) return null;
  const title = t(`list.groups.${group}`);
  const total = rows.length;
  const { page, lastPage, rowsBefore, shown } = selectPage(props);
  const hasPages = lastPage > 0;
  const turnTo = (newPage: number) => ({ [`page.${group}`]: `${newPage}` });
  const footer = (hasPages || action) && (
    <Row>
      {hasPages && <small>{t('table.range', { from: rowsBefore + 1, to: rowsBefore + shown.length, total })}</small>}
      {page > 0 && <UpdateButton says={turnTo(page - 1)}>{t('table.previous')}</UpdateButton>}
      {page < lastPage && <UpdateButton says={turnTo(page + 1)}>{t('table.next')}</UpdateButton>}
      {action}
    </Row>
  );
  const table = <SummedUpTable {...props} rows={shown} title={title} />;
  const isInUse = `page.${group}` in said || 'edit' in said;
  return isFolded ? (
    <FinishedStage
      id={`rows-${group}`}
      title={title}
      outcome={t('list.rowCount', { count: total })}
      isOpen={isInUse}
      isFlush
    >
      {table}
      {footer && <footer>{footer}</footer>}
    </FinishedStage>
  ) : (
    <Card id={`rows-${group}`} title={title} count={total} footer={footer} isFlush>
      {table}
    </Card>
  );
}

/** Shows the rows that need the person, and folds the others into one line. */
function SummedUpTable<PreviewRow>({
  rows,
  columns = {},
  title,
  needsNoChoice,
}: Props<PreviewRow> & { title: string }) {
  const { t, refused } = useVisit();
  const [quietRows, otherRows] = partition(rows, (row) => needsNoChoice?.(row) ?? false);
  const toTable = (shown: readonly PreviewRow[]) => (
    <Table<PreviewRow> isBare name={title} rows={shown} pageSize={Infinity} columns={columns} empty={false} />
  );
  if (quietRows.length <= mostQuietRowsShown) return toTable(rows);
  return (
    <>
      {toTable(otherRows)}
      <details class="stage later" open={Boolean(refused)}>
        <summary>
          <span>{t('list.needNoChoice', { count: quietRows.length })}</span>
          <small />
          <Icon name="unfold" />
        </summary>
        {toTable(quietRows)}
      </details>
    </>
  );
}

/** Shows a group's rows, each with the inputs that correct it or leave it out. */
export function Rows<PreviewRow extends ListRow<unknown>>(
  props: Omit<Props<PreviewRow>, 'said'> & {
    readonly of: LoadedList<unknown>;
    /** What else the person can do with a row. It is folded away with the row's inputs. */
    readonly rareSteps?: ((row: PreviewRow) => ComponentChildren) | undefined;
  },
) {
  const { t } = useVisit();
  const { of: list, columns, rareSteps } = props;
  const { said } = list;
  const isLong = selectPage({ ...props, said }).shown.length > mostRowsWithInputs;
  // The inputs of all rows would make a long page too large.
  const hasInputs = (row: PreviewRow) => {
    const wasCorrected = Boolean(row.original);
    const isDoubtful = row.remarks.length > 0;
    const isRequested = row.place === said.edit;
    return !isLong || wasCorrected || isDoubtful || isRequested;
  };
  const columnsOfFile: TableColumns<PreviewRow> = {
    cells: { label: t('list.inFile'), value: ({ cells }) => rowText(cells).slice(0, longestRowText) },
  };
  const correction = (row: PreviewRow) =>
    hasInputs(row) ? (
      <Correction of={list} row={row} isOneOfMany={props.rows.length > mostUnfoldedRows}>
        {rareSteps?.(row)}
      </Correction>
    ) : (
      <details class="edit">
        <summary>{t('list.editRow', { row: row.place })}</summary>
        <UpdateButton says={{ edit: row.place }}>{t('list.showCells')}</UpdateButton>
        {rareSteps?.(row)}
      </details>
    );
  const rowColumn = { label: t('list.row'), place: 'full', isSelfExplanatory: true, cell: correction } as const;
  return <PagedRows<PreviewRow> {...props} said={said} columns={{ ...(columns ?? columnsOfFile), row: rowColumn }} />;
}
