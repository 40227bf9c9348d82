// Queries supply agreements. An agreement holds the prices and terms at which order rounds buy from one supplier. Each
// change is a new version, which is proposed and then approved. The `ceiling` limits what the orders of any 365 days
// may cost. The `rhythm` opens rounds automatically.
import type { ResultOf } from 'gql.tada';
import { loadAll } from '../../../api/all';
import { graphql, type ResultField } from '../../../api/graphql';
import { idOfBook, type MemberVisit } from '../../../visit';
import { proposalFields } from '../../../parts/approvals/decisions';
import { interestFields } from '../../../parts/members/interests';
import { refusalFields } from '../../../api/refusal.query';
import { termsFields } from '../fields.query';

const agreementFields = graphql(
  `
    fragment AgreementFields on SupplyAgreement {
      id
      code
      hasEnded
      endReason
      supplier {
        id
        name
      }
      nextRound {
        number
        closesAt
        deliveryAt
        pickUp
        places {
          name
        }
        deliveryAddress
        cluster {
          id
          name
        }
        refusal {
          ...RefusalFields
        }
      }
      versions {
        version
        basis
        unprovenArticles
        status
        isWithdrawn
        proposedAt
        rejection
        proposedBy {
          name
        }
        approvedBy {
          name
        }
        evidence {
          path
        }
        pricesAloneEvidence {
          path
        }
        priceList {
          id
          hasPricesAlone
        }
        terms {
          ...SupplyTermsFields
        }
      }
    }
  `,
  [termsFields, refusalFields],
);
export type Agreement = ResultOf<typeof agreementFields>;

const listDocument = graphql(
  `
    query SupplyAgreements($book: ID, $after: String) {
      supplyAgreements(book: $book, first: 25, after: $after) {
        pageInfo {
          hasNextPage
          endCursor
        }
        nodes {
          ...AgreementFields
        }
      }
    }
  `,
  [agreementFields],
);

export const loadAllAgreements = (visit: MemberVisit): Promise<Agreement[]> =>
  loadAll(async (after) => (await visit.query(listDocument, { book: idOfBook(visit), after })).supplyAgreements);

export const agreementDocument = graphql(
  `
    query SupplyAgreement($id: ID!) {
      supplyAgreement(id: $id) {
        ...AgreementFields
        ceiling {
          ceiling {
            amount
            currency
          }
          ordered {
            amount
            currency
          }
        }
        rhythm {
          everyWeeks
          daysOpen
          pickUp
          cluster {
            id
          }
          dates {
            opensAt
            closesAt
            deliveryAt
            status
            round {
              id
              title
            }
          }
        }
        party: supplier {
          ...InterestFields
        }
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
    }
  `,
  [agreementFields, interestFields, proposalFields],
);

export interface AgreementProps {
  readonly agreement: ResultField<typeof agreementDocument, 'supplyAgreement'>;
}

/** Returns the key of the text for a version's status. A price list that was never proposed has no version. */
export const getVersionStatusKey = (
  version: Pick<Agreement['versions'][number], 'status' | 'isWithdrawn'> | undefined,
) => (version?.isWithdrawn ? 'ownEntries.status' : (`round.version.${version?.status ?? 'NONE'}` as const));

export const findAgreementVersion = ({ versions }: Agreement, status: 'CURRENT' | 'PROPOSED') =>
  versions.find((version) => version.status === status);
