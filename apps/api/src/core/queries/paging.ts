import { connection, decodeCursor, encodeCursor, type Connection } from '../graphql/connection.graphql';
import { Fault } from '../http/fault';

interface PageAsked {
  readonly first: number;
  readonly after?: string | null;
}

/**
 * Converts the arguments of a page for a read model. There, `after` is the number of the event by which the list is
 * sorted. @throws Fault for an invalid cursor
 */
export function pageRequest({ first, after }: PageAsked): { first: number; after?: number } {
  if (!after) return { first };
  const [since] = decodeCursor(after) ?? [];
  if (typeof since !== 'number')
    throw new Fault('BAD_USER_INPUT', 'after must be a cursor of this list.', 200, { field: 'after' });
  return { first, after: since };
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
