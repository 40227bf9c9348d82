// What the read model of campaigns stores and the API shows. `perEnterprise` limits who may see a field.
import { Type, type Static } from '@sinclair/typebox';
import {
  budgetFields,
  campaignCostFields,
  campaignFields,
  fairSchema,
  idSchema,
  memberIdSchema,
} from '@jointly/domain';
import { moneySchema, perEnterprise, optional, nullable, described, enumSchema, type Instant } from '@jointly/kernel';
import { bookId, evidence, id, defineDocument, currency, openedAt, type ListedDocumentOf } from '../document';
import type { WithOpenItems } from '../open-items';

const phases = enumSchema('CampaignPhase', 'The phase of a campaign. It follows from what happened and is never set.', {
  PLANNED: 'No budget is approved yet.',
  FUNDING: 'Members are asked to pledge.',
  UNDERWAY: 'The budget is being spent.',
  SETTLING: 'It is over, and some debts are still open.',
  CLOSED: 'It took place, and everything is paid.',
  CANCELLED: 'It was cancelled, and everything is paid.',
});
export type CampaignPhase = Static<typeof phases>;

const budget = defineDocument('CampaignBudget', 'A campaign’s budget.', {
  ...budgetFields,
  fair: optional(fairSchema, 'The terms that come with it.'),
  evidence: described(evidence, 'The quotes and price lists.'),
  correctedAfterSpending: described(
    Type.Array(Type.String()),
    'The lines whose price alone was corrected after money was spent on them.',
  ),
});

const cost = defineDocument('CampaignCost', 'What a campaign cost.', {
  id,
  ...campaignCostFields,
  supplierId: optional(idSchema, 'The supplier who is owed it. Null if none was named.'),
  status: enumSchema('CampaignCostStatus', 'Whether a cost counts.', {
    WAITING: 'It exceeds its line and waits for another person’s approval.',
    COUNTED: 'It counts.',
    VOIDED: 'It was voided.',
  }),
  corrects: optional(idSchema, 'The wrong cost that it replaces. Null if it corrects none.'),
  evidence: described(evidence, 'The invoice or receipt.'),
});

export const campaignShape = defineDocument('Campaign', 'A campaign, such as a fair that members attend together.', {
  id,
  bookId,
  ...campaignFields,
  fair: optional(fairSchema, 'Null unless it was opened with `openFair`.'),
  phase: described(phases, 'The step that it has reached, in the words of its own kind.'),
  isCancelled: described(Type.Boolean(), 'Whether it was called off. Its phase is SETTLING until everything is paid.'),
  currency,
  openedAt,
  budget: nullable(budget, 'The approved budget. Null before there is one.'),
  proposedBudget: nullable(budget, 'The budget that waits for approval. Null if there is none.'),
  costs: described(Type.Array(cost), 'What it cost, in the order of recording.'),
  sales: perEnterprise(
    Type.Array(
      defineDocument('CampaignSales', 'What a member sold because of a campaign, by its own report.', {
        enterpriseId: memberIdSchema,
        amount: described(moneySchema, 'All of it so far.'),
        isVerified: described(Type.Boolean(), 'Whether a verifier confirmed it.'),
      }),
    ),
    'What members sold because of it.',
  ),
  participants: perEnterprise(
    Type.Array(
      defineDocument('CampaignParticipant', 'A member that had what each would have paid for alone, such as a stand.', {
        enterpriseId: memberIdSchema,
      }),
    ),
    'The members whose savings are counted. Empty before the end.',
  ),
});

export interface CampaignDocument extends ListedDocumentOf<typeof campaignShape>, WithOpenItems {
  /** The ids of the account items for this campaign that are not settled yet. */
  readonly open: readonly string[];
  /** Whether a funding is open, in which members are asked to pledge money. */
  readonly isFunding: boolean;
  /** When the rule for sales was last edited, after the planning. */
  readonly salesRuleEditedAt?: Instant;
  readonly fairCorrectedAt?: Instant;
  /** How the campaign ended. Null while it is planned or under way. */
  readonly ended: 'CLOSED' | 'CANCELLED' | null;
}
