// What was entered and waits for a second person, so that nobody enters it again.
import { loadAll } from '../../../api/all';
import { graphql, type ResultRow } from '../../../api/graphql';
import type { MemberVisit } from '../../../visit';
import type { Item } from './items.query';

const document = graphql(`
  query WaitingEntries($book: ID!, $partyId: ID, $after: String) {
    waiting: accountItems(first: 100, status: ENTERED, book: $book, partyId: $partyId, after: $after) {
      pageInfo {
        hasNextPage
        endCursor
      }
      nodes {
        kind
        inFavourOf
        undoes {
          id
          kind
        }
        settles {
          id
        }
        furtherBills {
          id
        }
        foreignAmount {
          amount
        }
        party {
          id
        }
        amount {
          amount
          currency
        }
      }
    }
  }
`);

export type Waiting = ResultRow<typeof document, 'waiting'>;

/** A bank statement can leave thousands waiting. Lists look at this many pages of them. */
const mostPages = 10;

/** Loads all entries that wait on the account of one party or, without a party, the first thousand of the book. */
export function loadWaiting({ query }: MemberVisit, book: string, partyId: string | null = null): Promise<Waiting[]> {
  let pageCount = 0;
  return loadAll(async (after) => {
    if (!partyId && pageCount >= mostPages) return null;
    pageCount++;
    return (await query(document, { book, partyId, after })).waiting;
  });
}

/**
 * The entries that settle or reverse this item. Most of them name it. The others are payments of the same party in the
 * direction that settles it, and of exactly its open amount.
 */
export const waitingFor = (item: Item, waiting: readonly Waiting[]): Waiting[] =>
  waiting.filter(({ undoes, settles, furtherBills, kind, party, amount, inFavourOf }) => {
    const named = undoes ?? settles;
    if (named) return named.id === item.id || furtherBills.some(({ id }) => id === item.id);
    if (!kind.startsWith('PAYMENT') || party?.id !== item.party?.id || inFavourOf === item.inFavourOf) return false;
    return amount.amount === item.open.amount;
  });
