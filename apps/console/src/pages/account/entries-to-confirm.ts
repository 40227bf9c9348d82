import type { ResultOf } from 'gql.tada';
import { allOf } from '../../api/all';
import { graphql } from '../../api/graphql';
import type { MemberVisit } from '../../visit';

const document = graphql(`
  query EntriesToConfirm($after: String) {
    accountItems(first: 100, status: ENTERED, after: $after) {
      pageInfo {
        hasNextPage
        endCursor
      }
      nodes {
        id
        book {
          id
        }
      }
    }
  }
`);

/** A change of an account that waits for a second person. It has a book if it is in the accounts of a consortium. */
type Entry = NonNullable<ResultOf<typeof document>['accountItems']>['nodes'][number];

/** All such changes, by the ids of their proposals. */
export async function entriesToConfirm({ query }: MemberVisit): Promise<ReadonlyMap<string, Entry>> {
  const entries = await allOf(async (after) => (await query(document, { after })).accountItems);
  return new Map(entries.map((entry) => [`proposal_${entry.id}`, entry]));
}
