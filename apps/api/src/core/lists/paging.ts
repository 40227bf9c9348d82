import { orThrow } from '@jointly/kernel';
import { firstPage, wholeList, type Page, type PageRequest } from '@jointly/read-models';
import { connection, decodeCursor, encodeCursor, type Connection } from '../graphql/types/connection';
import { badInput } from '../http/fault';
import type { PageArgs } from '../fields/general.args';

/**
 * Decodes a cursor. `since` is the number of the event with which the entry appeared. In a sorted list, `key` is the
 * value by which the entry is sorted, or null if it has none. In other lists, the key is `since`.
 * @throws Fault for an invalid cursor
 */
export function readCursor(cursor: string, field = 'after'): [since: number, key: string | number | null] {
  const [since, key] = decodeCursor(cursor) ?? [];
  if (typeof since !== 'number') throw badInput(`${field} must be a cursor of this list.`, { field });
  if (key === undefined) return [since, since];
  return [since, key === '' ? null : key];
}

/**
 * Converts the arguments of a page for a read model. There, `after` is the number of the event by which the list is
 * sorted. @throws Fault for an invalid cursor
 */
export function pageRequest(args: PageArgs): PageRequest {
  const page = { first: args.first, ...(args.backward && { backward: true }) };
  return args.after ? { ...page, after: readCursor(args.after)[0] } : page;
}

/** The arguments that `pagedLists` gives every plain list. */
export interface ListPage {
  readonly first?: number | null;
  readonly skip?: number | null;
}

/** Returns how many entries a plain list has to read: the skipped entries and those of the requested page. */
export const upToPage = ({ first, skip }: ListPage): PageRequest =>
  first ? { first: Math.max(1, first + (skip ?? 0)) } : wholeList;

/** Merges several lists that have the same order. `pages` has one page of each list, all read after the same cursor. */
export function mergePages<Entry>(
  pages: readonly Page<Entry>[],
  { first, backward }: PageArgs,
  compare: (a: Entry, b: Entry) => number,
): Page<Entry> {
  const merged = pages.flatMap(({ entries }) => entries).sort(compare);
  const { entries, hasNextPage } = firstPage(backward ? merged.reverse() : merged, first);
  return { entries, hasNextPage: hasNextPage || pages.some((page) => page.hasNextPage) };
}

/** Converts a read model's page to a connection. `nodeOf` can convert its entries. */
export const pageToConnection = <Entry extends { readonly since: number }, Node = Entry>(
  { entries, hasNextPage, total = null }: Page<Entry>,
  nodeOf: (entry: Entry) => Node = (entry) => entry as unknown as Node,
): Connection<Node> => ({
  ...connection(entries, hasNextPage, ({ since }) => encodeCursor([since]), nodeOf),
  totalCount: total,
});

/** Replaces the nodes of a page, one for one, and keeps the cursors. */
export const withNodes = <Node>(page: Connection<unknown>, nodes: readonly Node[]): Connection<Node> => ({
  ...page,
  nodes,
  edges: page.edges.map(({ cursor }, index) => ({ cursor, node: orThrow(nodes[index], 'the node of an edge') })),
});
