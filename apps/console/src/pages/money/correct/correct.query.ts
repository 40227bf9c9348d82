// What the page that corrects an entry loads about that entry.
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../../api/graphql';
import type { Book } from '../book';
import { itemFields } from '../items/items.query';

export const correctedDocument = graphql(
  `
    query CorrectedItem($id: ID!) {
      node(id: $id) {
        __typename
        ... on AccountItem {
          ...ItemFields
          fromAccount
          toAccount
          book {
            id
          }
          settles {
            id
          }
          payer {
            __typename
            id
          }
          payingBook
          furtherBills {
            id
          }
          foreignAmount {
            amount
            currency
          }
          evidence {
            uri
            sha256
            path
          }
          batchLine {
            kind
            party {
              id
              name
            }
            amount {
              amount
              currency
            }
          }
        }
      }
    }
  `,
  [itemFields],
);

export interface CorrectedProps {
  readonly book: Book;
  readonly item: Extract<ResultOf<typeof correctedDocument>['node'], { __typename: 'AccountItem' }>;
}

/**
 * Returns the date that was entered for an item. If that date was in a closed year, `belongsAt` has it, and `datedAt`
 * is the first open day, on which the item counts.
 */
export const ownDate = ({ belongsAt, datedAt }: CorrectedProps['item']): string => belongsAt ?? datedAt;
