import { loadAll } from '../../api/all';
import { graphql } from '../../api/graphql';
import { unlessWithheld } from '../../api/withheld';
import type { MemberVisit } from '../../visit';
import { actionSavingFields } from '../../parts/results/action-savings';
import type { Phase } from './stage';
import { type Money } from '../../texts/formatter';
import { isAboveZero, sum } from '../../parts/money/amounts';

const savingsDocument = graphql(
  `
    query SavedByPurchase($id: ID!) {
      bulkPurchase(id: $id) {
        results {
          ...ActionSavingFields
        }
      }
    }
  `,
  [actionSavingFields],
);

const invoicesDocument = graphql(`
  query InvoicesOfPurchase($id: ID!, $firm: ID, $after: String) {
    memberInvoices(actionId: $id, enterpriseId: $firm, first: 100, after: $after) {
      pageInfo {
        hasNextPage
        endCursor
      }
      nodes {
        id
        kind
        number
        enterprise {
          id
        }
      }
    }
  }
`);

interface Purchase {
  readonly id: string;
  readonly phase: Phase;
}

/** The invoices and credit notes that members got for a purchase, or only those of `firm`. */
export async function loadInvoices(visit: MemberVisit, { id, phase }: Purchase, firm: string | null = null) {
  if (phase !== 'SETTLING' && phase !== 'CLOSED') return [];
  return loadAll(async (after) => (await visit.query(invoicesDocument, { id, firm, after })).memberInvoices);
}

/** Whether a member's shares of the costs add up to more than zero. A withdrawn invoice's shares add up to zero. */
export const hasBill = (allocations: readonly { readonly amount: Money }[]): boolean =>
  isAboveZero(sum(allocations.map(({ amount }) => amount)));

export type MemberInvoice = Awaited<ReturnType<typeof loadInvoices>>[number];

/** Members' invoices and, once the purchase is complete, what all of them saved. */
export async function loadOutcome(visit: MemberVisit, purchase: Purchase) {
  const [invoices, data] = await Promise.all([
    loadInvoices(visit, purchase),
    ['CLOSED', 'CANCELLED'].includes(purchase.phase) ? visit.query(savingsDocument, { id: purchase.id }) : undefined,
  ]);
  return { invoices, saving: unlessWithheld(() => data?.bulkPurchase?.results) };
}
