import type { ResultOf } from 'gql.tada';
import { graphql, type ResultField } from '../../api/graphql';
import { fundingFields } from '../../parts/funding/query';
import { proposalFields } from '../../parts/approvals/decisions';
import { savingFields } from '../../parts/results/calculation';
import { rejectedPaperFields } from '../../parts/approvals/rejected-papers';
import { dueFields } from '../../parts/tasks/due';
import { earlierPaperFields } from '../../parts/corrections/earlier-paper';
import { weekFields } from './week.query';

/** What is shown of a booking at an exchange, which is the hand-over of the asset or its return. */
const exchangeFields = graphql(`
  fragment ExchangeFields on Node {
    ... on Booking {
      id
      start
      end
      pieces
      asset {
        id
      }
      enterprise {
        name
      }
    }
  }
`);

/** What became of a booking. */
const pastFields = graphql(`
  fragment PastFields on Booking {
    id
    start
    end
    pieces
    enterprise {
      id
      name
    }
    ending {
      late
    }
    excused {
      at
    }
    displacement {
      cause
    }
  }
`);

/**
 * Queries an asset with three weeks of its calendar, and what a member booked and saved. Each day has its whole `span`,
 * the times at which the asset is `open`, and the times that are still `free`. The variables `firm` and `actor` are
 * both the id of the viewer's enterprise. If the page is shown for no enterprise, `actor` is null. `firm` can't be
 * null, so it then gets a placeholder, and `isMember` skips the field that uses it.
 */
export const assetDocument = graphql(
  `
    query Asset(
      $id: ID!
      $firm: ID!
      $actor: ID
      $weekAgo: DateTime!
      $day: Date!
      $dayAfterWeek: Date!
      $dayInThirdWeek: Date!
      $isMember: Boolean!
    ) {
      me {
        toDo {
          command
          subject {
            ...ExchangeFields
          }
        }
      }
      sharedAsset(id: $id) {
        id
        title
        phase
        timeZone
        currency
        meterUnit
        meter
        runs(first: 1) {
          nodes {
            id
          }
        }
        maintenancePlan {
          due
        }
        results(enterpriseId: $firm) @include(if: $isMember) {
          ...SavingFields
        }
        owner {
          kind
        }
        acquisition {
          acquiredAt
        }
        remainingValue {
          amount
          currency
        }
        sale {
          salePrice {
            amount
            currency
          }
        }
        shareCapital {
          shares
        }
        hireBaselines {
          id
          basis
          quotedAt
          corrects
          isReplaced
          isCorrectedAfterUse
          isEstimate
          includedTaxRate
          evidence {
            ...EarlierPaperFields
          }
          per
          source
          verifiedAt
          rate {
            amount
            currency
          }
        }
        retiredAt
        downtime {
          expectedEndAt
          isUnconfirmed
        }
        dueBackAt
        damages @skip(if: $isMember) {
          summary
        }
        custodians {
          id
          name
        }
        missed: bookings(first: 50, start: $weekAgo, statuses: [NO_SHOW, DISPLACED]) {
          nodes {
            ...PastFields
          }
        }
        released: bookings(first: 50, start: $weekAgo, statuses: [RELEASED]) {
          nodes {
            ...PastFields
          }
        }
        fundings {
          ...FundingFields
        }
        viewerActions(enterpriseId: $actor) {
          command
          refusal {
            code
          }
        }
        tariffs {
          id
          basis
          startsAt
          taxRate
          member {
            amount
            currency
          }
          nonMember {
            amount
            currency
          }
          minimumCharge {
            amount
            currency
          }
          noShowFee {
            amount
            currency
          }
          lateReleaseFee {
            amount
            currency
          }
        }
        rulesVersion
        rules {
          approval
          pieces
          nonMembers
          openingHours {
            weekday
            start
            end
          }
          canBeKeptOvernight
          pauseMinutes
          minimumMinutes
          maximumMinutes
          horizonDays
          holdMinutes
          approvalHours
          cutOffHours
          noShowMinutes
          quota {
            period
            minutes
          }
          lateReleaseOutcome
          returnGraceHours
          reviewDays
          associationFee
          isBilledAsBooked
          isInvoicedMonthly
        }
        proposals {
          id
          kind
          noApprover
          enterprise {
            name
          }
          terms {
            field
            value
          }
        }
        ...RejectedPapers
        ...DueFields
        week(date: $day) {
          ...WeekFields
        }
        weekAfter: week(date: $dayAfterWeek) {
          ...WeekFields
        }
        thirdWeek: week(date: $dayInThirdWeek) {
          ...WeekFields
        }
      }
      proposals(aboutRecords: false) {
        ...ProposalFields
      }
    }
  `,
  [
    dueFields,
    earlierPaperFields,
    exchangeFields,
    fundingFields,
    pastFields,
    proposalFields,
    rejectedPaperFields,
    savingFields,
    weekFields,
  ],
);

export type AssetData = ResultOf<typeof assetDocument>;
export type Asset = ResultField<typeof assetDocument, 'sharedAsset'>;

/** What most parts of an asset's page get. */
export interface AssetProps {
  readonly asset: Asset;
}
