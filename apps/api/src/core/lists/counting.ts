// Gives `totalCount` to the lists that don't count their entries themselves. Such a list is read to its end with the
// viewer's rights, so the count is of what the viewer may see. This is done only if a client asks for the count.
import { setImmediate as nextTurn } from 'node:timers/promises';
import type { PageArgs } from '../fields/general.args';
import type { RequestContext } from '../graphql/context';
import { PerRequest } from '../graphql/per-request';
import type { Connection } from '../graphql/types/connection';
import { readKnown } from '../http/fault';

/**
 * The cost that one request may spend on counting all its lists. In most lists an entry costs 2, which allows 5,000.
 */
const mostWork = 10_000;
/** A subscription counts again after each write, and is not charged for that. So it counts only this many entries. */
const mostInSubscription = 1_000;
const entriesAtOnce = 250;

type ReadPage = (page: PageArgs) => Promise<Connection<unknown> | null>;

/** What a request has left of `mostWork`. It is a promise, so that each count waits for the one before it. */
const allowances = new PerRequest<Promise<number>>();

/**
 * Counts a list. The count is null if the list is too long, or the viewer's work budget is used up.
 * @param costOfPage the cost of the list's field, which covers 100 entries
 */
export function countEntries(read: ReadPage, costOfPage: number, context: RequestContext): Promise<number | null> {
  // In a subscription, an error is not turned into null. A count that is null for a moment would reveal that somebody
  // has just recorded something.
  if (context.live) return countUpTo(mostInSubscription, read);
  const costOfEntry = Math.max(2, costOfPage / 100);
  const allowance = allowances.get(context) ?? Promise.resolve(mostWork);
  const spend = (entries: number) => context.spend?.(entries * costOfEntry);
  const count = allowance.then((work) => countUpTo(work / costOfEntry, read, spend)).catch(nullIfRefused);
  // A count that was given up has used the whole allowance.
  const workLeft = Promise.all([allowance, count.catch(() => null)]).then(([work, entries]) =>
    entries === null ? 0 : work - entries * costOfEntry,
  );
  allowances.set(context, workLeft);
  return count;
}

async function countUpTo(most: number, read: ReadPage, spend?: (entries: number) => void): Promise<number | null> {
  let count = 0;
  let after: string | null = null;
  // An auditor's pages can be short, since hidden entries are left out. So the limit counts every page as a full one.
  for (let entriesRead = 0; entriesRead < most; entriesRead += entriesAtOnce) {
    const page = await read({ first: entriesAtOnce, after });
    if (!page) return null;
    count += page.edges.length;
    spend?.(page.edges.length);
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
