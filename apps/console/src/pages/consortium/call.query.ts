import { orThrow } from '@jointly/kernel';
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { foundSupplierFields } from '../../parts/pickers/find-supplier';

/**
 * The data for the page on which an officer calls a meeting of a consortium. It has the members, suppliers, assets and
 * joint actions that a motion can name. `rules` are the statutes, and `law` applies where they have no rule. The `book`
 * of an asset or a purchase is the consortium that owns it, or null if the association owns it.
 */
export const callDocument = graphql(
  `
    query Calling($id: ID!, $supplier: String) {
      consortium(id: $id) {
        id
        title
        currency
        books {
          netAssets {
            amount
            currency
          }
          surplus {
            amount
            currency
          }
        }
        years {
          endsAt
        }
        spending {
          budget {
            endsAt
          }
          waitingExcess {
            amount
            currency
          }
        }
        rules {
          rule
          subject
          value
          clause
        }
        law {
          rule
          value
          clause
        }
        officers {
          person {
            id
            name
          }
        }
        delegates {
          id
          name
        }
        capTable {
          enterprise {
            id
            name
          }
        }
        signatures {
          enterprise {
            id
            name
          }
          seller {
            id
          }
        }
        viewerActions {
          command
          refusal {
            code
          }
        }
      }
      sharedAssets(first: 100) {
        nodes {
          id
          title
          book {
            id
          }
        }
      }
      bulkPurchases(first: 100) {
        nodes {
          id
          title
          book {
            id
          }
        }
      }
      jointActions(
        first: 100
        book: $id
        types: ["JointSale", "Campaign", "OrderRound"]
        orderBy: OPENED
        descending: true
      ) {
        nodes {
          id
          title
        }
      }
      suppliers(first: 100, search: $supplier) {
        ...FoundSuppliers
      }
    }
  `,
  [foundSupplierFields],
);

export type MeetingCallData = ResultOf<typeof callDocument>;

/** Returns the consortium. It exists here, because the fields of motions are shown only after it was found. */
export const requireConsortium = ({ consortium }: MeetingCallData) => orThrow(consortium, 'the consortium');
