// Pages of a list, for queries and for the API.
import { sql, type Expression, type SelectQueryBuilder } from 'kysely';

/**
 * The requested page of a list. Most lists are sorted by the sequence number at which each entry appeared, so their
 * pages stay stable when entries change.
 */
export interface PageRequest {
  /** The number of entries, from 1 to 100. */
  readonly first: number;
  /** The field `since` of the last entry that the reader already has. */
  readonly after?: number;
  /** Whether the list is read from its end. The entries then come in reverse order, and `after` counts in that order. */
  readonly backward?: boolean;
}

export interface Page<Entry> {
  readonly entries: readonly Entry[];
  readonly hasNextPage: boolean;
  /** The number of entries on all pages, if it is cheap to count. */
  readonly total?: number | null;
}

/** The same page of a list whose order is the opposite. */
export const reversed = <Request extends Pick<PageRequest, 'backward'>>(page: Request): Request => ({
  ...page,
  backward: !page.backward,
});

/** For lists that are read whole, such as the members. No list can be this long, so none is cut. */
export const wholeList: PageRequest = { first: 2 ** 40 };

/** The first entries of a list. To know whether more follow, read one more than the page has. */
export const firstPage = <Entry>(entries: readonly Entry[], first: number): Page<Entry> => ({
  entries: entries.slice(0, first),
  hasNextPage: entries.length > first,
});

export const mapPage = <Entry, Mapped>(page: Page<Entry>, map: (entry: Entry) => Mapped): Page<Mapped> => ({
  ...page,
  entries: page.entries.map(map),
});

/** The order of a query's pages. */
interface PageOrder {
  /** The column with the event numbers to which `after` refers. */
  readonly by: string;
  /** Sorts by other columns first, such as the day. Their values at the cursor `after` are looked up in `rows`. */
  readonly sorted?: { readonly by: readonly string[]; readonly rows: Expression<unknown> };
}

/** Sorts a query, and reads the page that begins after the cursor `after`. */
export async function readPage<Schema, Table extends keyof Schema, Row>(
  query: SelectQueryBuilder<Schema, Table, Row>,
  { first, after, backward }: PageRequest,
  { by, sorted }: PageOrder,
): Promise<Page<Row>> {
  const columns = [...(sorted?.by ?? []), by].map((name) => sql.ref(name));
  let page = query.limit(first + 1);
  for (const column of columns) page = page.orderBy(column, backward ? 'desc' : 'asc');
  if (after !== undefined) {
    const sortKey = sql.join(columns);
    const cursorSortKey = sorted ? sql`(SELECT ${sortKey} FROM ${sorted.rows} WHERE ${sql.ref(by)} = ${after})` : after;
    page = page.where(sql`(${sortKey})`, backward ? '<' : '>', cursorSortKey);
  }
  return firstPage((await page.execute()) as Row[], first);
}
