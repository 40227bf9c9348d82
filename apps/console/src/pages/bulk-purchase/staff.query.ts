import { graphql } from '../../api/graphql';
import type { MemberVisit } from '../../visit';
import { proposalFields } from '../decisions';
import { rejectedPaperFields } from '../rejected-papers';
import { searchedSupplier } from '../parties/find-supplier';
import { membersByName } from '../parties/members-by-name';
import { participantsOf } from './participants.query';

/**
 * A purchase with everything that officers need, and the actions that they can take now. `gap` is what is missing to
 * reach the threshold. `atHalf` and `atDouble` are an offer's prices if members took half or double the quantity.
 * `waiting` are the proposals that a second person still has to decide on.
 */
const staffDocument = graphql(
  `
    query Purchase($id: ID!, $supplier: String) {
      bulkPurchase(id: $id) {
        id
        title
        phase
        book {
          title
        }
        endReason
        termsVersion
        currency
        demandClosesAt
        commitmentsCloseAt
        item {
          name
          unit
        }
        packSize
        terms {
          prepayment {
            share
            dueAt
          }
        }
        threshold {
          members
          quantity {
            value
            unit
          }
        }
        demanded {
          members
          quantity {
            value
            unit
          }
        }
        committed {
          members
          quantity {
            value
            unit
          }
        }
        gap {
          members
          quantity {
            value
            unit
          }
        }
        baselines {
          status
          source
          schedule {
            from
            unitPrice {
              amount
              currency
            }
          }
        }
        offers {
          id
          expired
          expiresAt
          deliveryDays
          charges {
            kind
            amount {
              amount
              currency
            }
          }
          supplier {
            id
            name
          }
          evidence {
            path
          }
          paper {
            path
          }
          tiers {
            from
            unitPrice {
              amount
              currency
            }
          }
        }
        offerComparison {
          quantity {
            value
            unit
          }
          alone {
            amount
            currency
          }
          aloneUnitPrice {
            amount
            currency
          }
          offers {
            offerId
            canBeOrdered
            unitPrice {
              amount
              currency
            }
            atHalf {
              amount
              currency
            }
            atDouble {
              amount
              currency
            }
            total {
              amount
              currency
            }
          }
        }
        tender {
          closesAt
          isSealed
          restoredAt
          approvedBy {
            id
          }
          openedBy {
            name
          }
          linksToBeSentBy {
            id
            name
          }
          answers {
            question
            answer
          }
          invited {
            link
            phone
            email
            supplier {
              id
              name
            }
          }
        }
        orderPrices {
          holdsBack
          enterprise {
            id
          }
          unitPrice {
            amount
            currency
          }
        }
        conflictsOfInterest {
          person {
            id
            name
          }
        }
        award {
          supplier {
            id
            name
            phone
            email
          }
          offerId
        }
        confirmation {
          unitPrice {
            amount
            currency
          }
          quantity {
            value
            unit
          }
          landedCost {
            amount
            currency
          }
        }
        deliveries {
          id
          recordedAt
          quantity {
            value
            unit
          }
          inspection {
            accepted {
              value
              unit
            }
          }
        }
        invoices {
          id
          number
          voided
          awaitsApproval
          allocationId
          total {
            amount
            currency
          }
        }
        waiting: proposals {
          kind
          enterprise {
            id
          }
          terms {
            field
            value
          }
        }
        ...RejectedPapers
        viewerActions {
          command
          refusal {
            code
            values {
              name
              money {
                amount
                currency
              }
            }
          }
        }
      }
      proposals {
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
        }
      }
    }
  `,
  [proposalFields, rejectedPaperFields],
);

/** Everything that officers see of a purchase. Undefined if the purchase does not exist. */
export async function staffDataOf(visit: MemberVisit, id: string) {
  const data = await visit.query(staffDocument, { id, supplier: searchedSupplier(visit) });
  if (!data.bulkPurchase) return undefined;
  const [participants, members] = await Promise.all([participantsOf(visit, id), membersByName(visit)]);
  const suppliers = data.suppliers?.nodes.filter(({ status }) => status === 'ACTIVE') ?? [];
  return {
    ...data,
    // The search needs the whole answer, which says whether there are more suppliers. Forms offer only the active ones.
    foundSuppliers: data.suppliers,
    suppliers,
    members,
    purchase: { ...data.bulkPurchase, participants },
  };
}

export type StaffData = NonNullable<Awaited<ReturnType<typeof staffDataOf>>>;
export type StaffPurchase = StaffData['purchase'];
export type Participant = StaffPurchase['participants'][number];
