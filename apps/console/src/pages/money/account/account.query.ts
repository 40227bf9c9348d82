// What a member's own money page loads: its open bills, its credit, and one page of the entries on its account.
import { graphql, type ResultField, type ResultRow } from '../../../api/graphql';
import { noticeFields } from './notice.query';

export const accountDocument = graphql(
  `
    query MyMoney($firm: ID!, $first: Int!, $after: String) {
      consortia(first: 100) {
        nodes {
          id
          title
          viewerRoles
        }
      }
      enterprise(id: $firm) {
        owed {
          credit {
            amount
            currency
          }
        }
        bills {
          id
          isOutlay
          dueAt
          standing
          extendedDueAt
          overduePart {
            amount
            currency
          }
          dispute {
            id
          }
          open {
            amount
            currency
          }
          kind
          paymentNotice {
            ...NoticeFields
          }
          purpose
          invoiceNumber
          memberInvoice {
            id
          }
          booking {
            start
            end
            fee {
              cause
              charge {
                id
              }
            }
          }
          action {
            id
            title
            ... on SharedAsset {
              timeZone
            }
          }
          book {
            id
          }
        }
      }
      memberStatement(
        partyId: $firm
        first: $first
        after: $after
        orderBy: DATE
        descending: true
        withRecoveries: true
      ) {
        pageInfo {
          hasNextPage
          endCursor
        }
        nodes {
          at
          datedAt
          belongsAt
          correctsDay
          recovered {
            amount
            currency
          }
          kind
          item {
            id
            paidAt
            dueAt
            countedAt
            kind
            isPrepayment
            isReturned
            undoes {
              id
              kind
            }
            isOutlay
            amount {
              amount
            }
            purpose
            invoiceNumber
            memberInvoice {
              id
              kind
            }
            booking {
              start
              end
              fee {
                cause
                charge {
                  id
                }
              }
            }
          }
          action {
            id
            title
            ... on SharedAsset {
              timeZone
            }
          }
          amount {
            amount
            currency
          }
          balance {
            amount
            currency
          }
        }
      }
    }
  `,
  [noticeFields],
);

export type Bill = NonNullable<ResultField<typeof accountDocument, 'enterprise'>['bills']>[number];
export type Entry = ResultRow<typeof accountDocument, 'memberStatement'>;
