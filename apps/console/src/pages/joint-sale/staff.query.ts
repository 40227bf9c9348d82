import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { proposalFields } from '../../parts/approvals/decisions';
import { rejectedPaperFields } from '../../parts/approvals/rejected-papers';
import { dueFields } from '../../parts/tasks/due';
import { loadAll } from '../../api/all';
import type { MemberVisit } from '../../visit';
import { searchedSupplier } from '../../parts/pickers/find-supplier';
import { membersByName } from '../../parts/pickers/members-by-name';
import { actionSavingFields } from '../../parts/results/action-savings';
import { earlierPaperFields } from '../../parts/corrections/earlier-paper';
import { partsDocument } from './parts.query';
import { sheetFields } from './sheet.query';
import { termsFields } from './fields.query';
import { priceFields } from '../../parts/deals/deal.query';

/**
 * A sale with everything that officers need, and the actions that they can take now. Gate prices are those that traders
 * pay a member that sells alone. The `value` of an offer is what everything that members promised would bring.
 */
const staffDocument = graphql(
  `
    query RunSale($id: ID!, $supplier: String) {
      jointSale(id: $id) {
        id
        title
        phase
        dueAt
        currency
        item {
          name
          unit
          unitDecimals
        }
        terms {
          ...SaleTermsFields
        }
        promised {
          value
          unit
        }
        handedOver {
          value
          unit
        }
        results {
          ...ActionSavingFields
        }
        gatePrices {
          notedAt
          isCorrectedAfterOffer
          evidence {
            ...EarlierPaperFields
          }
          prices {
            ...PriceFields
          }
        }
        offers {
          expiresAt
          deliveryDueAt
          evidence {
            ...EarlierPaperFields
          }
          buyer {
            id
            name
          }
          exchange {
            rate
            source
            publishedAt
          }
          value {
            amount
            currency
          }
          prices {
            ...PriceFields
          }
        }
        contract {
          deliveryDueAt
          buyer {
            id
            name
          }
          exchange {
            rate
            source
          }
          prices {
            ...PriceFields
          }
        }
        lots {
          id
          reference
          awaitsNewBill
          sentBy {
            id
          }
          grade
          quantity {
            value
            unit
          }
          deliveries {
            id
            quantity {
              value
              unit
            }
          }
          result {
            evidence {
              ...EarlierPaperFields
            }
            exchange {
              rate
              source
              publishedAt
            }
            deduction {
              amount
              currency
            }
            tax {
              amount
              currency
            }
            accepted {
              value
              unit
            }
            amount {
              amount
              currency
            }
          }
        }
        costs {
          id
          what
          borneBy
          amount {
            amount
            currency
          }
          supplier {
            id
            name
          }
        }
        shares {
          enterprise {
            name
          }
          quantity {
            value
            unit
          }
          proceeds {
            amount
            currency
          }
          costs {
            amount
            currency
          }
          due {
            amount
            currency
          }
          amount {
            amount
            currency
          }
        }
        proposals {
          kind
          enterprise {
            id
          }
        }
        unsettledLots {
          id
          reference
          billed {
            amount
            currency
          }
          paid {
            amount
            currency
          }
          shared {
            amount
            currency
          }
          openBills {
            id
            waiting {
              kind
              amount {
                amount
                currency
              }
            }
            open {
              amount
              currency
            }
          }
        }
        gateCorrection {
          formerPrices {
            ...PriceFields
          }
          prices {
            ...PriceFields
          }
          formerAlone {
            amount
            currency
          }
          alone {
            amount
            currency
          }
        }
        missingInvoiceDetails
        ...SheetFields
        ...RejectedPapers
        ...DueFields
        viewerActions {
          command
          refusal {
            code
          }
        }
      }
      proposals(aboutRecords: false) {
        ...ProposalFields
      }
      suppliers(first: 100, search: $supplier) {
        pageInfo {
          hasNextPage
        }
        nodes {
          id
          name
          status
          isBuyer
        }
      }
    }
  `,
  [
    actionSavingFields,
    dueFields,
    earlierPaperFields,
    priceFields,
    proposalFields,
    rejectedPaperFields,
    sheetFields,
    termsFields,
  ],
);

/** Loads what officers see of a sale, and the list of all members. Returns undefined if the sale does not exist. */
export async function loadStaffData(visit: MemberVisit, id: string) {
  const { jointSale, ...data } = await visit.query(staffDocument, { id, supplier: searchedSupplier(visit) });
  if (!jointSale) return undefined;
  const [parts, members] = await Promise.all([
    loadAll(async (after) => (await visit.query(partsDocument, { id, after })).jointSale?.parts),
    membersByName(visit),
  ]);
  return { ...data, members, sale: { ...jointSale, parts } };
}

export type StaffData = NonNullable<Awaited<ReturnType<typeof loadStaffData>>>;
export type StaffSale = StaffData['sale'];
export type GradePrice = ResultOf<typeof priceFields>;

/** The props of the components that show a sale to officers. */
export interface OfSale {
  readonly sale: StaffSale;
}
