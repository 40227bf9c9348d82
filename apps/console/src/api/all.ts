// The API gives long lists page by page.
import { isPlainObject } from 'es-toolkit';
import { withParameter, type Visit } from '../visit';

/** One page of a list of the API. */
export interface Connection<Row> {
  readonly nodes: readonly Row[];
  readonly pageInfo: { readonly hasNextPage: boolean; readonly endCursor: string | null };
  readonly totalCount?: number | null;
}

/** Loads a whole list. For the page that a `Table` shows, see `loadPage`. */
export async function loadAll<Row>(
  ask: (after: string | null) => Promise<Connection<Row> | null | undefined>,
): Promise<Row[]> {
  const all: Row[] = [];
  for (let after: string | null = null; ;) {
    const page = await ask(after);
    all.push(...(page?.nodes ?? []));
    if (!page?.pageInfo.hasNextPage) return all;
    after = page.pageInfo.endCursor;
  }
}

/** A whole list as its only page. */
export const asOnePage = <Row>(nodes: readonly Row[]): Connection<Row> => ({
  nodes,
  pageInfo: { hasNextPage: false, endCursor: null },
});

/** Undefined on the last page. */
export const linkToNextPage = (visit: Visit, { pageInfo }: Connection<unknown>): string | undefined =>
  pageInfo.hasNextPage ? withParameter(visit, 'after', pageInfo.endCursor!) : undefined;

/**
 * Whether an answer has a list that fills its page of 50 or 100, although the query does not ask whether more follow.
 * Shorter lists are meant as a selection, such as the latest ten.
 */
export function hasCutList(part: unknown, document: string): boolean {
  if (!isPlainObject(part)) return false;
  const length = (part as Partial<Connection<unknown>>).nodes?.length ?? 0;
  if (length < 50) return Object.values(part).some((value) => hasCutList(value, document));
  return document.includes(`first: ${length}`) && !('pageInfo' in part || 'totalCount' in part);
}
