// Gives `totalCount` to the lists that don't count their entries themselves. Such a list is read to its end with the
// viewer's rights, so the count is of what the viewer may see. This is done only if a client asks for the count.
import { setImmediate as nextTurn } from 'node:timers/promises';
import type { PageArgs } from '../fields/general.args';
import type { RequestContext } from '../graphql/context';
import { PerRequest } from '../graphql/per-request';
import type { Connection } from '../graphql/types/connection';
import { readKnown } from '../http/fault';

/** One request counts this many entries at most, in all its lists together. */
const mostCounted = 5_000;
const entriesAtOnce = 500;
const costOfEntry = 2;

type ReadPage = (page: PageArgs) => Promise<Connection<unknown> | null>;

/** How many entries a request may still count, once its earlier counts are done. */
const allowances = new PerRequest<Promise<number>>();

/** Counts a list. It is null if the list is too long, or the viewer's work budget is used up. */
export function countEntries(read: ReadPage, context: RequestContext): Promise<number | null> {
  const allowance = allowances.get(context) ?? Promise.resolve(mostCounted);
  const count = allowance.then((most) => countUpTo(most, read, context)).catch(nullIfRefused);
  // A count that was given up has used the whole allowance.
  const rest = Promise.all([allowance, count.catch(() => null)]).then(([most, counted]) => most - (counted ?? most));
  allowances.set(context, rest);
  return count;
}

async function countUpTo(most: number, read: ReadPage, { spend }: RequestContext): Promise<number | null> {
  let count = 0;
  let after: string | null = null;
  // An auditor's pages can be short, so each page that has a successor counts as full here.
  for (let entriesRead = 0; entriesRead < most; entriesRead += entriesAtOnce) {
    const page = await read({ first: entriesAtOnce, after });
    if (!page) return null;
    count += page.edges.length;
    spend?.(page.edges.length * costOfEntry);
    if (!page.pageInfo.hasNextPage) return count;
    after = page.pageInfo.endCursor;
    await nextTurn();
  }
  return null;
}

/** The page itself was answered, so a fault while counting must not become an error of the query. */
function nullIfRefused(error: unknown): null {
  if (error instanceof Error && readKnown(error)) return null;
  throw error;
}
