// Works out which rows and columns a table shows.
import type { ComponentChildren } from 'preact';
import type { DownloadName } from '../../downloads/columns';
import type { Visit } from '../../visit';
import type { MutationFormProps } from '../form';
import type { CardProps } from '../layout';
import { findCommonCurrency, getFigure, getReader, type Column, type FileCells, type TableColumns } from './columns';
import { searchRows, rowsPerPage, sortRows, TableState } from './state';
import type { LongList } from '../../api/all';
import { readChoice } from '../../address/parameters';

/** The name says what the rows are, for screen readers and for the file. A table with a title needs no other name. */
type Names =
  | { readonly name: string; readonly title?: ComponentChildren }
  | { readonly name?: never; readonly title: string };

export type TableProps<Row> = Names & TableOptions<Row>;

interface TableOptions<Row> extends Pick<CardProps, 'note' | 'action'> {
  /** The prefix of this table's parameters in the address. It is needed if several tables on a page have any. */
  readonly id?: string;
  /** All rows, or one page of them from `loadPage` or `loadLongList`. */
  readonly rows: readonly Row[] | LongList<Row>;
  /** The number of rows that follow `rows`, if these come from `loadBeginning`. */
  readonly laterCount?: number;
  readonly columns: TableColumns<Row>;
  /** The `id` of a row in the page, so that a link can lead to it. */
  readonly rowId?: (row: Row) => string | undefined;
  /** The entries of a row's "⋯" menu. */
  readonly menu?: ((row: Row) => ComponentChildren) | false | undefined;
  /** For a finished stage: how it ended, in a few words. The table is then folded into one line. */
  readonly outcome?: string | false | undefined;
  readonly hasSearch?: boolean;
  /** Offers the rows as a file with the columns that `downloadColumns` declares under this name. */
  readonly download?: DownloadName | false;
  /** The values for those columns of the downloaded file that the table lacks, or shows in another way. */
  readonly fileCells?: FileCells<Row>;
  /** Rows that follow the list in the downloaded file. Only for a list that is loaded at once. */
  readonly fileNotes?: readonly (readonly string[])[];
  /** The unit, such as "kg", if a heading of the downloaded file names one. */
  readonly fileUnit?: string;
  /** The page that gives the file, if it is not this one. */
  readonly downloadFrom?: string;
  /**
   * The filters that people can choose, by name. The first filter is the default. If the rows are a page from the API,
   * the API does the filtering, and each filter here is only a label.
   */
  readonly filters?: Readonly<
    Record<string, string | { readonly label: string; readonly keeps: (row: Row) => boolean }>
  >;
  /** The column by which rows are ordered until another is chosen; with "-" before it, the largest comes first. */
  readonly sort?: string;
  /**
   * The columns by which people can sort. By default, these are all columns with a `value`, but only if the table has
   * a search and was given all its rows.
   */
  readonly sortable?: readonly string[];
  /** The number of rows on a page. Use `Infinity` for a form or a printout that needs all its rows. */
  readonly pageSize?: number;
  /** Shown if there are no rows at all; usually an `EmptyState`. With `false`, only the download remains. */
  readonly empty?: ComponentChildren;
  /** A tick box for each row. The field `name` gets the `value` of each ticked row, or of all that match. */
  readonly select?: {
    readonly name: string;
    readonly value: (row: Row) => string;
    readonly isTicked?: boolean | ((row: Row) => boolean);
    /** Replaces "Select all", if the rows are only a part of a list. */
    readonly allLabel?: string | false;
  };
  /** The form around the rows, for tick boxes and fields. Without it, ticked rows are sent to this page. */
  readonly form?: Omit<MutationFormProps, 'children'>;
  /** The buttons of that form. */
  readonly buttons?: ComponentChildren;
  /** Only the table, without a card: inside a `Card` that `isFlush`, or on a `PrintSheet`. */
  readonly isBare?: boolean;
}

export interface ShownColumn<Row> extends Column<Row> {
  readonly name: string;
  /** The label, followed by the currency if all amounts in the column have the same currency. */
  readonly heading: string;
  readonly currency: string;
  readonly isFigure: boolean;
  readonly isSortable: boolean;
}

export type List<Row> = ReturnType<typeof buildList<Row>>;

/** The props of a table, together with the list that `buildList` made from them. */
export type Listed<Row> = TableProps<Row> & { readonly list: List<Row> };

/**
 * Returns the columns and rows of a table, as the address asks for them. `matching` has the rows that pass the filter
 * and the search, in their order. `shown` has those of them that are on the current page.
 *
 * A table gets either all its rows, or one page of them from the API (`connection`). Only in the first case does it
 * filter, search, order and page the rows itself.
 */
export function buildList<Row>(props: TableProps<Row>, visit: Visit) {
  const state = new TableState(visit.address, props.id);
  const connection = 'nodes' in props.rows ? props.rows : undefined;
  const loadedRows = 'nodes' in props.rows ? props.rows.nodes : props.rows;
  const columns = buildColumns(props, loadedRows);
  const sort = findChosenSort(state, columns) ?? props.sort ?? '';
  const matchingRows = connection
    ? loadedRows
    : selectAndSortRows(loadedRows, { ...props, sort }, columns, state, visit);
  // A page from the API is shown whole. So are the rows after "Select all", so that each can be unticked.
  const isShownWhole = connection || (props.select && state.isAllSelected) || mayHaveOpenedRow(props, visit);
  const largestPageSize = isShownWhole ? Infinity : (props.pageSize ?? rowsPerPage);
  const rowCount = matchingRows.length + (props.laterCount ?? 0);
  const { page, pages, start, end } = findCurrentPage(state, rowCount, largestPageSize);
  // An empty page from the API may be due to a search, a filter or the viewer's rights. The controls then have to stay.
  const isFiltered = isNarrowed(state) || Boolean(props.filters);
  const mayHaveOtherRows = connection && (isFiltered || connection.pageInfo.hasNextPage);
  const isEmpty = loadedRows.length === 0 && !mayHaveOtherRows;
  return {
    name: props.name ?? props.title,
    state,
    connection,
    loadedRows,
    columns,
    sort,
    matching: matchingRows,
    rowCount,
    page,
    pages,
    start,
    isEmpty,
    shown: matchingRows.slice(start, end),
  };
}

/** The row of an opened form has to be found, even if newer rows have pushed it to another page. */
const mayHaveOpenedRow = <Row>({ menu }: TableProps<Row>, { address }: Visit): boolean =>
  Boolean(menu) && address.searchParams.has('row');

/** Whether the address has a search (`q`), a filter (`show`), or the cursor of a later page (`after`). */
const isNarrowed = (state: TableState): boolean =>
  (['q', 'show', 'after'] as const).some((parameter) => state.get(parameter));

/**
 * Finds the page that the address asks for, or the nearest page that exists. Pages are counted from 1, and a table
 * without rows has one page. The page's rows have the indexes from `start` up to, but not including, `end`.
 */
function findCurrentPage(state: TableState, rowCount: number, largestPageSize: number) {
  const pageSize = Math.min(largestPageSize, Math.max(rowCount, 1));
  const pages = Math.ceil(rowCount / pageSize) || 1;
  const requestedPage = Math.trunc(Number(state.get('page'))) || 1;
  const page = Math.min(Math.max(requestedPage, 1), pages);
  const start = (page - 1) * pageSize;
  return { page, pages, start, end: start + pageSize };
}

/** The order "-amount" is by the column "amount". */
const getSortColumnName = (sort: string): string => sort.replace(/^-/, '');

/** Returns the order that the address names, if the table can be ordered by that column. */
function findChosenSort<Row>(state: TableState, columns: readonly ShownColumn<Row>[]): string | undefined {
  const sort = state.get('sort');
  if (sort === null) return undefined;
  const isPossible = columns.some(({ name, isSortable }) => isSortable && name === getSortColumnName(sort));
  return isPossible ? sort : undefined;
}

function buildColumns<Row>(
  { columns, rows, sortable, hasSearch }: TableProps<Row>,
  loadedRows: readonly Row[],
): ShownColumn<Row>[] {
  const hasAllRows = !('nodes' in rows);
  return Object.entries(columns).flatMap(([name, column]) => {
    if (!column) return [];
    const value = getReader(column);
    const values = loadedRows.map((row) => value?.(row));
    const currency = column.hasCounts ? '' : findCommonCurrency(values);
    const isSortableByDefault = Boolean(hasSearch) && hasAllRows && value !== undefined;
    return {
      ...column,
      name,
      value,
      currency,
      heading: currency ? `${column.label} (${currency})` : column.label,
      isFigure: values.some((cellValue) => getFigure(cellValue) !== undefined),
      isSortable: sortable?.includes(name) ?? isSortableByDefault,
    };
  });
}

function selectAndSortRows<Row>(
  loadedRows: readonly Row[],
  { filters = {}, sort = '', hasSearch }: TableProps<Row>,
  columns: readonly ShownColumn<Row>[],
  state: TableState,
  visit: Visit,
): readonly Row[] {
  const chosenFilter = Object.entries(filters).find(([name]) => name === state.get('show'))?.[1];
  const [defaultFilter] = Object.values(filters);
  // For a download, `readChoice` throws if the filter is unknown. A file can't show that the default was used instead.
  if (defaultFilter && state.get('download')) readChoice(visit, state.nameOf('show'), Object.keys(filters));
  const filter = chosenFilter ?? defaultFilter;
  // A filter that is only a label keeps all rows.
  const filteredRows = typeof filter === 'object' ? loadedRows.filter(filter.keeps) : loadedRows;
  const search = hasSearch && state.get('q');
  const matchingRows = search ? searchRows(filteredRows, columns, search, visit) : filteredRows;
  const sortColumn = columns.find(({ name }) => name === getSortColumnName(sort));
  const isDescending = sort.startsWith('-');
  return sortColumn ? sortRows(matchingRows, sortColumn, isDescending, visit) : matchingRows;
}
