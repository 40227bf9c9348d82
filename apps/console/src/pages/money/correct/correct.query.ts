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

/** The day that was entered, even if the entry counts on the first day after a closed year. */
export const ownDate = ({ belongsAt, datedAt }: CorrectedProps['item']): string => belongsAt ?? datedAt;
