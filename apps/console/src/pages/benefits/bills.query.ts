import { loadAll } from '../../api/all';
import { graphql, type ResultRow } from '../../api/graphql';
import type { MemberVisit } from '../../visit';

const itemsDocument = graphql(`
  query BillsOfMember($partyId: ID!, $actionId: ID, $after: String) {
    accountItems(
      partyId: $partyId
      actionId: $actionId
      kinds: [CHARGE, CREDIT, CORRECTION, DUES, JOINING_FEE]
      status: POSTED
      first: 100
      after: $after
    ) {
      pageInfo {
        hasNextPage
        endCursor
      }
      nodes {
        id
        kind
        resultHeading
        datedAt
        recordedAt
        inFavourOf
        isPrepayment
        purpose
        originalAmount {
          amount
          currency
        }
        open {
          amount
          currency
        }
        writtenOff {
          amount
          currency
        }
        book {
          id
        }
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
      }
    }
  }
`);

const invoicesDocument = graphql(`
  query InvoicesOfMember($partyId: ID!, $actionId: ID!, $after: String) {
    memberInvoices(enterpriseId: $partyId, actionId: $actionId, first: 100, after: $after) {
      pageInfo {
        hasNextPage
        endCursor
      }
      nodes {
        id
        kind
        number
        issuedAt
        replacedByNumber
        total {
          amount
          currency
        }
        prepaid {
          amount
          currency
        }
      }
    }
  }
`);

export type Item = ResultRow<typeof itemsDocument, 'accountItems'>;
export type Invoice = ResultRow<typeof invoicesDocument, 'memberInvoices'>;
export type Heading = NonNullable<Item['resultHeading']>;

/**
 * Loads a member's account items and invoices for one joint action, the earliest first. Without a joint action, it
 * loads all of the member's items and no invoices.
 */
export async function loadBills({ query }: MemberVisit, partyId: string, actionId: string | null) {
  const [items, invoices] = await Promise.all([
    loadAll(async (after) => (await query(itemsDocument, { partyId, actionId, after })).accountItems),
    actionId
      ? loadAll(async (after) => (await query(invoicesDocument, { partyId, actionId, after })).memberInvoices)
      : [],
  ]);
  return { partyId, items, invoices: invoices.toReversed() };
}

export type Bills = Awaited<ReturnType<typeof loadBills>>;
