import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';

const hitsFields = graphql(`
  fragment HitsFields on SearchHitConnection {
    totalCount
    pageInfo {
      hasNextPage
      endCursor
    }
    nodes {
      isSeenAsMember
      subject {
        __typename
        id
        ... on Party {
          name
        }
        ... on Enterprise {
          memberNumber
          membership
          sector
        }
        ... on Supplier {
          isBuyer
        }
        ... on JointAction {
          title
        }
        ... on RecordedAction {
          happenedAt
        }
        ... on QualityMark {
          title
        }
        ... on MemberInvoice {
          invoiceKind: kind
          number
          issuedAt
          invoiceTitle: title
          supplier {
            name
          }
          enterprise {
            id
            name
          }
          action {
            title
          }
          total {
            amount
            currency
          }
        }
        ... on AccountItem {
          kind
          status
          isWithdrawn
          isPrepayment
          isOutlay
          purpose
          invoiceNumber
          memberInvoice {
            id
            kind
          }
          reference
          reason
          datedAt
          paidAt
          party {
            id
            name
          }
          book {
            id
          }
          action {
            title
          }
          amount {
            amount
            currency
          }
          originalAmount {
            amount
            currency
          }
        }
      }
    }
  }
`);

/** The first hits of each group. One request lets the groups share the server's search. */
export const overviewDocument = graphql(
  `
    query SearchOverview($text: String!) {
      MEMBERS: search(text: $text, group: MEMBERS, first: 5) {
        ...HitsFields
      }
      SUPPLIERS: search(text: $text, group: SUPPLIERS, first: 5) {
        ...HitsFields
      }
      JOINT_ACTIONS: search(text: $text, group: JOINT_ACTIONS, first: 5) {
        ...HitsFields
      }
      MEMBER_INVOICES: search(text: $text, group: MEMBER_INVOICES, first: 5) {
        ...HitsFields
      }
      SUPPLIER_INVOICES: search(text: $text, group: SUPPLIER_INVOICES, first: 5) {
        ...HitsFields
      }
      PAYMENTS: search(text: $text, group: PAYMENTS, first: 5) {
        ...HitsFields
      }
      OTHER_ITEMS: search(text: $text, group: OTHER_ITEMS, first: 5) {
        ...HitsFields
      }
    }
  `,
  [hitsFields],
);

export const groupDocument = graphql(
  `
    query SearchGroup($text: String!, $group: SearchGroup!, $after: String) {
      search(text: $text, group: $group, first: 50, after: $after) {
        ...HitsFields
      }
    }
  `,
  [hitsFields],
);

export type Group = keyof ResultOf<typeof overviewDocument>;
export type Hits = ResultOf<typeof hitsFields>;
export type Hit = Hits['nodes'][number];
export type Subject<Type> = Extract<Hit['subject'], { __typename: Type }>;
