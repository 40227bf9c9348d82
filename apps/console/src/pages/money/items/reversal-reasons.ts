// Finds out why an item was reversed or reduced. The reasons are on the entries that took it back.
import { compact, uniq } from 'es-toolkit';
import { loadAll } from '../../../api/all';
import { graphql } from '../../../api/graphql';
import type { MemberVisit } from '../../../visit';
import { isZero } from '../../../parts/money/amounts';
import type { Item } from './items.query';

const document = graphql(`
  query Reversals($book: ID!, $partyId: ID!, $after: String) {
    accountItems(
      first: 100
      kinds: [REVERSAL, CORRECTION]
      status: POSTED
      book: $book
      partyId: $partyId
      after: $after
    ) {
      pageInfo {
        hasNextPage
        endCursor
      }
      nodes {
        reason
        undoes {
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

export async function loadReversalReasons({ query }: MemberVisit, book: string, item: Item): Promise<string[]> {
  const partyId = item.party?.id ?? book;
  const reversals = await loadAll(async (after) => (await query(document, { book, partyId, after })).accountItems);
  const standingReversals = reversals.filter(({ undoes, amount }) => undoes?.id === item.id && !isZero(amount));
  return uniq(compact(standingReversals.map(({ reason }) => reason)));
}
