// Gives every list the four arguments of Relay's connections. Queries only have to read forward or backward.
import type { Connection } from '../graphql/types/connection';
import { badInput } from '../http/fault';
import type { PageArgs } from '../fields/general.args';
import { readCursor } from './paging';

type Page = Connection<unknown>;

/**
 * The page that a client asked for. `read` returns null if the viewer may not see the list.
 * @throws Fault if neither `first` nor `last` is given
 */
export async function relayPage<Args extends PageArgs>(
  { last, before, ...args }: Args,
  read: (args: Args) => Promise<Page | null>,
): Promise<Page | null> {
  const { first, after } = args;
  if (first) {
    const forwardPage = await read(args as Args);
    if (!forwardPage) return forwardPage;
    const page = cutBetween(forwardPage, after, before);
    return last && page.edges.length > last ? keepLast(page, last) : page;
  }
  if (!last) throw badInput('Give first or last, from 1 to 100.', { field: 'first' });
  // The query gets `before` under the name `after`. So it is validated here, where an error can name the right
  // argument.
  if (before) readCursor(before, 'before');
  const backwardPage = await read({ ...args, first: last, after: before, backward: true } as Args);
  return backwardPage && reversed(cutBetween(backwardPage, before, after));
}

/** Cuts a page off before the cursor `until`. If it was read after a cursor (`from`), it has a previous page. */
function cutBetween(page: Page, from?: string | null, until?: string | null): Page {
  const end = until ? page.edges.findIndex(({ cursor }) => cursor === until) : -1;
  const cutPage = end < 0 ? page : withEdges(page, page.edges.slice(0, end), { hasNextPage: false });
  return { ...cutPage, pageInfo: { ...cutPage.pageInfo, hasPreviousPage: Boolean(from) } };
}

const keepLast = (page: Page, count: number): Page =>
  withEdges(page, page.edges.slice(-count), { hasPreviousPage: true });

/** Puts a page that was read backward into the list's own order. */
function reversed(page: Page): Page {
  const { hasNextPage, hasPreviousPage, startCursor, endCursor } = page.pageInfo;
  return withEdges(page, page.edges.toReversed(), {
    hasNextPage: hasPreviousPage,
    hasPreviousPage: hasNextPage,
    startCursor: endCursor,
    endCursor: startCursor,
  });
}

function withEdges(page: Page, edges: Page['edges'], pageInfo: Partial<Page['pageInfo']>): Page {
  const cursors = { startCursor: edges[0]?.cursor ?? null, endCursor: edges.at(-1)?.cursor ?? null };
  const nodes = edges.map(({ node }) => node);
  return { ...page, edges, nodes, pageInfo: { ...page.pageInfo, ...cursors, ...pageInfo } };
}
