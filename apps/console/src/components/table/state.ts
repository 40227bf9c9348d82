// A table keeps its state in the page's address: its search, filter, order and page. This file reads that state, and
// applies it by loading a page of rows from the API, or by searching and sorting rows in memory.
import {
  beginList,
  loadAll,
  loadUntil,
  asOnePage,
  type Connection,
  type LoadPageAfter,
  type LongList,
} from '../../api/all';
import { Withheld } from '../../api/withheld';
import { findFormat } from '../../downloads/download';
import type { Visit } from '../../visit';
import { getSortKey, writeValue, type Column } from './columns';

export const rowsPerPage = 50;

/** The page size of tables with input fields. Most associations then have all their members on one page. */
export const rowsPerForm = 100;

const rowsPerDownloadPage = 100;

/** `q` is the search, `show` the filter, and `after` the API's cursor. `select=all` ticks all rows. */
type Parameter = 'q' | 'show' | 'sort' | 'page' | 'after' | 'download' | 'select';

/**
 * Reads one table's parameters from the address, and builds links that change them. If a page has several tables, each
 * has an `id`, which is the prefix of its parameters, as in `members.sort`.
 */
export class TableState {
  constructor(
    private readonly address: URL,
    private readonly id?: string,
  ) {}

  nameOf(parameter: Parameter): string {
    return this.id ? `${this.id}.${parameter}` : parameter;
  }

  get(parameter: Parameter): string | null {
    return this.address.searchParams.get(this.nameOf(parameter))?.trim() || null;
  }

  /** Whether the person has searched, filtered, ordered or paged this table. */
  get isInUse(): boolean {
    const parameters = ['q', 'show', 'sort', 'page', 'after', 'select'] as const;
    return parameters.some((parameter) => this.address.searchParams.has(this.nameOf(parameter)));
  }

  get isAllSelected(): boolean {
    return this.get('select') === 'all';
  }

  /** Returns the address's parameters with these changes. Null removes one. The page and the selection are reset. */
  with(changes: Partial<Record<Parameter, string | null>>): URLSearchParams {
    const query = new URLSearchParams(this.address.search);
    for (const [parameter, value] of Object.entries({ page: null, after: null, select: null, ...changes }))
      if (value === null) query.delete(this.nameOf(parameter as Parameter));
      else query.set(this.nameOf(parameter as Parameter), value);
    return query;
  }

  link(changes: Parameters<TableState['with']>[0]): string {
    return `?${this.with(changes)}`;
  }
}

interface PageVariables {
  readonly first: number;
  readonly after: string | null;
  readonly search: string | null;
}

/**
 * Loads one page from the API, which does the searching and filtering. It gets the variables for the query, and the
 * names of the chosen filter and order.
 */
type Load<Row> = (
  variables: PageVariables,
  chosen: Record<'show' | 'sort', string | null>,
) => Promise<Connection<Row> | null | undefined>;

function createLoader<Row>(state: TableState, load: Load<Row>) {
  const chosen = { show: state.get('show'), sort: state.get('sort') };
  return async (after: string | null) => {
    const first = state.get('download') ? rowsPerDownloadPage : rowsPerPage;
    const page = await load({ first, after, search: state.get('q') }, chosen);
    if (!page) throw new Withheld();
    return page;
  };
}

/**
 * Loads the page of a list that the address names, or all pages for a download.
 * @throws Withheld if the viewer may not see the list
 */
export async function loadPage<Row>({ address }: Visit, load: Load<Row>, id?: string): Promise<Connection<Row>> {
  const state = new TableState(address, id);
  const loadAfter = createLoader(state, load);
  return state.get('download') ? asOnePage(await loadAll(loadAfter)) : loadAfter(state.get('after'));
}

/** Like `loadPage`, for a list that grows with the years. A download loads its later pages while the file is sent. */
export function loadLongList<Row>({ address }: Visit, load: Load<Row>): Promise<LongList<Row>> {
  const state = new TableState(address);
  const loadAfter = createLoader(state, load);
  return findFormat(address) ? beginList(loadAfter) : loadAfter(state.get('after'));
}

/**
 * Loads a list as far as the page that the address names, and counts the later rows. For page 2 of 180 rows, it loads
 * 100, and `laterCount` is 80. A search, a filter, a period, another order or a download needs all rows. So does a list
 * that the API does not count.
 */
export async function loadBeginning<Row>(
  { address: { searchParams } }: Visit,
  load: (first: number) => LoadPageAfter<Row>,
) {
  const needsAll = [...searchParams.keys()].some((name) => name !== 'page' && name !== 'for');
  const neededCount = needsAll ? Infinity : rowsPerPage * Number(searchParams.get('page') ?? 1);
  const { rows, total, nextCursor } = await loadUntil(
    load(needsAll ? rowsPerDownloadPage : rowsPerPage),
    ({ length }, count) => count > 0 && length >= neededCount,
  );
  return { rows, laterCount: nextCursor ? total - rows.length : 0 };
}

/** Removes accents and case. */
export const simplify = (text: string): string => text.normalize('NFKD').replace(/\p{M}/gu, '').toLowerCase();

/** The rows that have every word of the search, whatever the case and the accents. */
export function searchRows<Row>(
  rows: readonly Row[],
  columns: readonly Column<Row>[],
  search: string,
  { format }: Visit,
) {
  const words = simplify(search).split(/\s+/);
  const listContents = (row: Row) =>
    columns.flatMap(({ value, note }) => [writeValue(value?.(row), format), note?.(row)]);
  return rows.filter((row) => {
    const texts = listContents(row).filter((content) => typeof content === 'string');
    const text = simplify(texts.join(' '));
    return words.every((word) => text.includes(word));
  });
}

/** Rows without a value come last in both directions. */
export function sortRows<Row>(rows: readonly Row[], { value }: Column<Row>, isDescending: boolean, { format }: Visit) {
  return rows
    .map((row) => ({ row, key: getSortKey(value?.(row)) }))
    .sort(({ key: a }, { key: b }) => {
      if (a === undefined) return b === undefined ? 0 : 1;
      if (b === undefined) return -1;
      const comparison = typeof a === 'number' && typeof b === 'number' ? a - b : format.compare(`${a}`, `${b}`);
      return isDescending ? -comparison : comparison;
    })
    .map(({ row }) => row);
}
