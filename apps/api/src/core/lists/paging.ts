import { firstPage, type Page, type PageRequest } from '@jointly/read-models';
import { connection, decodeCursor, encodeCursor, type Connection } from '../graphql/types/connection';
import { Fault } from '../http/fault';
import type { PageArgs } from '../fields/general.args';

export const invalidCursor = ({ backward }: PageArgs): Fault => {
  const field = backward ? 'before' : 'after';
  return new Fault('BAD_USER_INPUT', `${field} must be a cursor of this list.`, 200, { field });
};

/**
 * Converts the arguments of a page for a read model. There, `after` is the number of the event by which the list is
 * sorted. @throws Fault for an invalid cursor
 */
export function pageRequest(args: PageArgs): PageRequest {
  const page = { first: args.first, ...(args.backward && { backward: true }) };
  if (!args.after) return page;
  const [since] = decodeCursor(args.after) ?? [];
  if (typeof since !== 'number') throw invalidCursor(args);
  return { ...page, after: since };
}

/** A page of entries that are in memory, ordered by `since`. */
export function pageAmong<Entry extends { readonly since: number }>(
  all: readonly Entry[],
  args: PageArgs,
): Page<Entry> {
  const { first, after, backward } = pageRequest(args);
  const sign = backward ? -1 : 1;
  const rest = all.filter(({ since }) => after === undefined || sign * (since - after) > 0);
  return firstPage(
    rest.sort((one, other) => sign * (one.since - other.since)),
    first,
  );
}

/** Converts a read model's page to a connection. `nodeOf` can convert its entries. */
export const connectionOf = <Entry extends { readonly since: number }, Node = Entry>(
  { entries, hasNextPage, total = null }: Found<Entry>,
  nodeOf: (entry: Entry) => Node = (entry) => entry as unknown as Node,
): Connection<Node> => ({
  ...connection(entries, hasNextPage, ({ since }) => encodeCursor([since]), nodeOf),
  totalCount: total,
});

interface Found<Entry> {
  readonly entries: readonly Entry[];
  readonly hasNextPage: boolean;
  readonly total?: number | null;
}
