// What the address says about a table: its search, filter, order and page.
import { beginList, loadAll, asOnePage, type Connection, type LongList } from '../../api/all';
import { Withheld } from '../../api/withheld';
import { findFormat } from '../../downloads/download';
import type { Visit } from '../../visit';
import { getSortKey, writeValue, type Column } from './columns';

export const rowsPerPage = 50;

/** For tables with fields in each row. Most associations then have all their members on one page. */
export const rowsPerForm = 100;

type Parameter = 'q' | 'show' | 'sort' | 'page' | 'after' | 'download';

/** If a page has several tables, each has an `id`, with which its parameters begin. */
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

  /** The parameters of the address without the page, and with these changes. */
  with(changes: Partial<Record<Parameter, string | null>>): URLSearchParams {
    const query = new URLSearchParams(this.address.search);
    for (const [parameter, value] of Object.entries({ page: null, after: null, ...changes }))
      if (value === null) query.delete(this.nameOf(parameter as Parameter));
      else query.set(this.nameOf(parameter as Parameter), value);
    return query;
  }

  link(changes: Parameters<TableState['with']>[0]): string {
    return `?${this.with(changes)}`;
  }
}

interface Asked {
  readonly first: number;
  readonly after: string | null;
  readonly search: string | null;
}

/** The API searches and filters: this gets the variables for the query, and the names of the chosen filter and order. */
type Load<Row> = (
  asked: Asked,
  chosen: Record<'show' | 'sort', string | null>,
) => Promise<Connection<Row> | null | undefined>;

function loaderFor<Row>(state: TableState, load: Load<Row>) {
  const chosen = { show: state.get('show'), sort: state.get('sort') };
  return async (after: string | null) => {
    const page = await load(
      { first: state.get('download') ? 100 : rowsPerPage, after, search: state.get('q') },
      chosen,
    );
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
  const loadAfter = loaderFor(state, load);
  return state.get('download') ? asOnePage(await loadAll(loadAfter)) : loadAfter(state.get('after'));
}

/** Like `loadPage`, for a list that grows with the years. A download loads its later pages while the file is sent. */
export function loadLongList<Row>({ address }: Visit, load: Load<Row>): Promise<LongList<Row>> {
  const state = new TableState(address);
  const loadAfter = loaderFor(state, load);
  return findFormat(address) ? beginList(loadAfter) : loadAfter(state.get('after'));
}

const simplified = (text: string): string => text.normalize('NFKD').replace(/\p{M}/gu, '').toLowerCase();

/** The rows that have every word of the search, whatever the case and the accents. */
export function searchRows<Row>(
  rows: readonly Row[],
  columns: readonly Column<Row>[],
  search: string,
  { format }: Visit,
) {
  const words = simplified(search).split(/\s+/);
  const textsOf = (row: Row) => columns.flatMap(({ value, note }) => [writeValue(value?.(row), format), note?.(row)]);
  return rows.filter((row) => {
    const text = simplified(
      textsOf(row)
        .filter((one) => typeof one === 'string')
        .join(' '),
    );
    return words.every((word) => text.includes(word));
  });
}

/** Rows without a value come last in both directions. */
export function sortRows<Row>(rows: readonly Row[], { value }: Column<Row>, isDescending: boolean, { format }: Visit) {
  return rows
    .map((row) => ({ row, key: getSortKey(value?.(row)) }))
    .sort(({ key: a }, { key: b }) => {
      if (a === undefined || b === undefined) return Number(a === undefined) - Number(b === undefined);
      const order = typeof a === 'number' && typeof b === 'number' ? a - b : format.compare(`${a}`, `${b}`);
      return isDescending ? -order : order;
    })
    .map(({ row }) => row);
}
