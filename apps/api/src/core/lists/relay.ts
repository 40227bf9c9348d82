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
    const found = await read(args as Args);
    const page = found && between(found, after, before);
    return page && last && page.edges.length > last ? keepLast(page, last) : page;
  }
  if (!last) throw badInput('Give first or last, from 1 to 100.', { field: 'first' });
  // From here on the cursor is called `after`, and an error has to name what the client sent.
  if (before) readCursor(before, 'before');
  const found = await read({ ...args, first: last, after: before, backward: true } as Args);
  return found && reversed(between(found, before, after));
}

/** Cuts a page off before the cursor `until`. If it was read after a cursor (`from`), it has a previous page. */
function between(page: Page, from?: string | null, until?: string | null): Page {
  const end = until ? page.edges.findIndex(({ cursor }) => cursor === until) : -1;
  const { pageInfo, ...cut } = end < 0 ? page : withEdges(page, page.edges.slice(0, end), { hasNextPage: false });
  return { ...cut, pageInfo: { ...pageInfo, hasPreviousPage: Boolean(from) } };
}

const keepLast = (page: Page, count: number): Page =>
  withEdges(page, page.edges.slice(-count), { hasPreviousPage: true });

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
