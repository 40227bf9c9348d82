// The API gives long lists page by page.
import { setTimeout as pause } from 'node:timers/promises';
import { orThrow } from '@jointly/kernel';
import { isPlainObject } from 'es-toolkit';
import type { Batches } from '../downloads/sheet';
import { withParameter, type Visit } from '../visit';
import { asUnavailable } from './unavailable';
import { Withheld } from './withheld';

/** One page of a list of the API. */
export interface Connection<Row> {
  readonly nodes: readonly Row[];
  readonly pageInfo: { readonly hasNextPage: boolean; readonly endCursor: string | null };
  readonly totalCount?: number | null;
}

/** Loads one page after another, until the list ends or `isEnough`. The `total` is 0 if the API does not count. */
export async function loadUntil<Row>(
  loadPageAfter: LoadPageAfter<Row>,
  isEnough?: (rows: readonly Row[], total: number) => boolean,
  after: string | null = null,
) {
  const rows: Row[] = [];
  while (true) {
    const page = await loadPageAfter(after);
    rows.push(...(page?.nodes ?? []));
    const total = page?.totalCount ?? 0;
    after = page?.pageInfo.hasNextPage ? page.pageInfo.endCursor : null;
    if (!after || isEnough?.(rows, total)) return { rows, total, nextCursor: after };
  }
}

/** Loads a whole list. For the page that a `Table` shows, see `loadPage`. */
export const loadAll = async <Row>(loadPageAfter: LoadPageAfter<Row>): Promise<Row[]> =>
  (await loadUntil(loadPageAfter)).rows;

/** A page of a list. In a download it is the first page, and `later` loads the rows of the remaining pages. */
export interface LongList<Row> extends Connection<Row> {
  readonly later?: Batches<Row> | undefined;
}

export type LoadPageAfter<Row> = (after: string | null) => Promise<Connection<Row> | null | undefined>;

/**
 * Starts to load a list for a download. It loads the first page at once, so that a refusal comes before the file
 * begins. The other pages are loaded when `later` is read.
 * @throws Withheld if the viewer may not see the list
 */
export async function beginList<Row>(loadPageAfter: LoadPageAfter<Row>): Promise<LongList<Row>> {
  const firstPage = await loadPageAfter(null);
  if (!firstPage) throw new Withheld();
  return { ...firstPage, later: loadLaterPages(firstPage, loadPageAfter) };
}

async function* loadLaterPages<Row>({ pageInfo }: Connection<Row>, loadPageAfter: LoadPageAfter<Row>): Batches<Row> {
  let previous = pageInfo;
  while (previous.hasNextPage) {
    try {
      const page = await loadPageAfter(previous.endCursor);
      if (!page) throw new Withheld();
      previous = page.pageInfo;
      yield page.nodes;
    } catch (error) {
      // A download that has begun can't be refused any more. If the person's work budget is used up, the loop waits and
      // then asks for the same page again.
      const { retryAfter } = asUnavailable(error);
      if (!retryAfter) throw error;
      await pause(retryAfter * 1_000);
      // An empty batch lets the loop end if the browser has gone meanwhile.
      yield [];
    }
  }
}

/**
 * Makes a download fail as soon as a row comes twice. That can happen in a list that is ordered by accounting date:
 * when a year is reopened, late entries move to earlier dates, and a cursor moves with its entry.
 */
export function withoutRepeats<Row>(list: LongList<Row>, idOf: (row: Row) => unknown): LongList<Row> {
  const seen = new Set(list.nodes.map(idOf));
  const requireNew = (rows: readonly Row[]): readonly Row[] => {
    for (const id of rows.map(idOf)) {
      if (seen.has(id)) throw new Error('Entries moved to other dates while the file was written. Download it again.');
      seen.add(id);
    }
    return rows;
  };
  return { ...list, later: list.later && mapBatches(list.later, requireNew) };
}

/** All rows of a list, from its first page on. */
export async function* readBatches<Row>({ nodes, later }: Pick<LongList<Row>, 'nodes' | 'later'>): Batches<Row> {
  yield nodes;
  if (later) yield* later;
}

export async function* mapBatches<Row, Mapped>(
  batches: Batches<Row>,
  convert: (rows: readonly Row[]) => readonly Mapped[] | Promise<readonly Mapped[]>,
): Batches<Mapped> {
  for await (const rows of batches) yield convert(rows);
}

/** A whole list as its only page. */
export const asOnePage = <Row>(nodes: readonly Row[]): Connection<Row> => ({
  nodes,
  pageInfo: { hasNextPage: false, endCursor: null },
});

/** Returns the link to the page after this one, or undefined on the last page. */
export const linkToNextPage = (visit: Visit, { pageInfo }: Connection<unknown>): string | undefined =>
  pageInfo.hasNextPage
    ? withParameter(visit, 'after', orThrow(pageInfo.endCursor, 'the cursor of the next page'))
    : undefined;

const smallestFullPage = 50;

/**
 * Whether an answer probably shows only the beginning of a list. That is so if a list has exactly as many rows as the
 * query asks for with `first`, and the query asks for neither `pageInfo` nor `totalCount`. Lists of fewer than 50 rows
 * don't count, since they are meant as a selection, such as the latest ten.
 * @param part the data of the answer, or an object within it
 * @param document the text of the query
 */
export function hasCutList(part: unknown, document: string): boolean {
  if (!isPlainObject(part)) return false;
  const length = (part as Partial<Connection<unknown>>).nodes?.length ?? 0;
  if (length < smallestFullPage) return Object.values(part).some((value) => hasCutList(value, document));
  const isFullPage = document.includes(`first: ${length}`);
  const tellsOfMoreRows = 'pageInfo' in part || 'totalCount' in part;
  return isFullPage && !tellsOfMoreRows;
}
