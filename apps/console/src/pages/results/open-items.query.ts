import { loadAll } from '../../api/all';
import { graphql } from '../../api/graphql';
import type { MemberVisit } from '../../visit';

const document = graphql(`
  query OpenItems($after: String) {
    accountItems(first: 100, open: true, book: "association", after: $after) {
      pageInfo {
        hasNextPage
        endCursor
      }
      nodes {
        inFavourOf
        party {
          id
        }
        action {
          id
        }
        open {
          amount
        }
      }
    }
  }
`);

/** All open items of the association's book. */
export const loadOpenItems = ({ query }: MemberVisit) =>
  loadAll(async (after) => (await query(document, { after })).accountItems);
