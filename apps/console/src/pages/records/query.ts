import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { moneyFields } from '../../parts/joint-actions/summary';
import { debtFields } from '../../parts/member-debts/debt';
import { recordRequestFields } from '../../parts/records/request';
import { actionSavingFields } from '../../parts/results/action-savings';
import { adjustmentFields } from '../../parts/splits/share-adjustments';
import { dueFields } from '../../parts/tasks/due';

/** A record and its earlier versions have the same fields, but share no GraphQL type. */
const versionFields = `
  kind title happenedAt partyName reference unit comparedAt settlement hasAgentHelped isHard enteredAt approvedAt
  supplier { name } partyMember { name } machine { title } enteredBy { name } approvers { name }
  costs { ...MoneyFields } tax { ...MoneyFields } grant { ...MoneyFields } total { ...MoneyFields }
  saved { ...MoneyFields } priceAlone { amount currency } evidence { path } comparisonEvidence { path }
  purchaseFee commission { ...MoneyFields }
  isRepaid isDebtOnly payingMembers { id name } paidBy { enterprise { id } amount { ...MoneyFields } }
  rows { enterprise { id } usedAt quantity }
  parts {
    enterprise { id name } quantity answer objection objectionEndsAt hasConfirmedDebt
    amount { ...MoneyFields } tax { ...MoneyFields } subsidy { ...MoneyFields }
    fee { ...MoneyFields } alone { ...MoneyFields } saved { ...MoneyFields }
  }
`;

export const shownRecordFields = graphql(
  `
    fragment ShownRecordFields on RecordedAction {
      id phase splitBy currency withdrawnAt withdrawalReason
      ${versionFields}
      resultsByMember { enterprise { id } saved { ...MoneyFields } softSaved { ...MoneyFields } }
      earlierVersions { ${versionFields} }
    }
  ` as const,
  [moneyFields],
);

export const recordDocument = graphql(
  `
    query RecordPage($id: ID!, $firm: ID) {
      recordedAction(id: $id) {
        ...ShownRecordFields
        ...DueFields
        ...AdjustmentFields
        proof
        payTo
        checksNeeded
        check {
          version
          isLeftOut
          checkers {
            id
            name
          }
        }
        results(enterpriseId: $firm) {
          ...ActionSavingFields
        }
        rejectionReason
        splitEntry {
          happenedAt
          refund {
            ...MoneyFields
          }
        }
        correction {
          enteredAt
        }
        memberDebts(enterpriseId: $firm) {
          ...MemberDebtFields
        }
        viewerActions(enterpriseId: $firm) {
          command
          refusal {
            code
          }
        }
        proposals {
          ...RecordRequestFields
          mayWithdraw
          mayReject
          noApprover
        }
      }
      toDecide: proposals(aboutRecords: true, about: $id) {
        id
      }
    }
  `,
  [shownRecordFields, dueFields, recordRequestFields, actionSavingFields, adjustmentFields, debtFields, moneyFields],
);

export type ShownRecord = NonNullable<ResultOf<typeof recordDocument>['recordedAction']>;
export type Version = ShownRecord['earlierVersions'][number];
export type Part = Version['parts'][number];

export interface RecordProps {
  readonly record: ShownRecord;
}
