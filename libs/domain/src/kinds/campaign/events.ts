// The events of a campaign, such as a joint stand at a fair: its budget, its costs, members' sales, and its end. The
// "price alone" of a budget line is what each member would pay for the same thing by itself.
import { Type, type Static } from '@sinclair/typebox';
import {
  defineEvent,
  moneySchema,
  named,
  optional,
  personal,
  described,
  type DataOfType,
  type EventOf,
} from '@jointly/kernel';
import { heldField } from '../../accounts/settlement/held-amounts';
import { tradeDayField } from '../../accounts/settlement/trade-day';
import { consentSchema, evidenceAbout } from '../../parts/evidence';
import type { ActionEditEvent } from '../../party-states/entry/events';
import {
  amountSchema,
  clusterIdSchema,
  currencySchema,
  enterpriseIdSchema,
  idSchema,
  instantSchema,
  listSchema,
  nameSchema,
  nonEmptyListSchema,
  optionalFlag,
  reasonSchema,
  objectSchema,
  textSchema,
  titleSchema,
  shareSchema,
  suggestionField,
} from '../../framework/schemas';
import { correctsField } from '../../joint-action/cost';
import { movedDaysField } from '../../accounts/settlement/moved-days';
import { maxContributions } from '../../funding/rules';

const campaignIdField = { campaignId: idSchema };

export const campaignFields = {
  clusterId: described(clusterIdSchema, 'The cluster in whose figures it counts.'),
  title: titleSchema,
  purpose: described(textSchema(2000), 'The goal.'),
  salesRule: described(
    textSchema(1000),
    'The rule for which sales count as a result, such as those agreed at the fair or, within two months, with contacts from it.',
  ),
};

export const fairFields = {
  place: described(nameSchema, 'Where it is held.'),
  heldAt: described(instantSchema, 'Its day.'),
  minimumMembers: described(
    Type.Integer({ minimum: 2, maximum: maxContributions }),
    'If fewer join, nobody owes anything. Each pays at most the budget divided by this.',
  ),
  closesAt: described(instantSchema, 'The deadline for joining.'),
};

export const fairSchema = named('FairTerms', 'What members join, at equal shares.', objectSchema(fairFields));
export type FairTerms = Static<typeof fairSchema>;

export const CampaignOpened = defineEvent(
  'CampaignOpened',
  'A coordinator opened a campaign, such as a fair or a town’s brand.',
  {
    ...campaignIdField,
    ...campaignFields,
    ...suggestionField,
    currency: currencySchema,
    fair: optional(fairSchema),
    holdsAmounts: optionalFlag('Its contributions, grants and costs are advances until its last day.'),
  },
);

export const budgetFields = {
  lines: described(
    nonEmptyListSchema(
      named(
        'BudgetLine',
        'A line of a campaign’s budget.',
        objectSchema({
          name: described(nameSchema, 'The purpose, such as stands or posters.'),
          amount: described(amountSchema, 'The amount. Costs above it need a second person’s approval.'),
          alone: optional(
            amountSchema,
            'What each member would pay for the same thing alone and without tax, such as a stand of its own. Absent if no member would buy it. Once something was spent on the line, it changes only by a correction, which is marked.',
          ),
        }),
      ),
      50,
    ),
    'The lines. Each name can occur only once.',
  ),
  assetIds: described(
    Type.Array(idSchema, { maxItems: 50, uniqueItems: true }),
    'The shared assets of the campaign, such as the stands at a fair. Members book them like any other asset.',
  ),
};

export const renamingFields = {
  renamed: optional(
    listSchema(
      named(
        'RenamedLine',
        'A line of the approved budget that gets another name.',
        objectSchema({
          formerName: described(nameSchema, 'What it is called in the approved budget.'),
          name: described(nameSchema, 'What it is called in the new one.'),
        }),
      ),
      50,
    ),
    'The lines that only get another name. They keep their costs.',
  ),
};
export type BudgetLine = Static<typeof budgetFields.lines>[number];

const budget = {
  ...campaignIdField,
  budgetId: idSchema,
  ...budgetFields,
  ...renamingFields,
  fair: optional(fairSchema),
  correctedAfterSpending: optional(
    Type.Array(nameSchema, { maxItems: 50 }),
    'The lines whose price alone is corrected after money was spent on them.',
  ),
};

export const CampaignBudgetProposed = defineEvent(
  'CampaignBudgetProposed',
  'A campaign’s budget was proposed. It takes effect once another person has approved it.',
  {
    ...budget,
    total: amountSchema,
    /** The earlier proposal that nobody had decided on yet. */
    replaces: optional(idSchema),
    /** Its address is sealed with a key of the campaign's own. */
    evidence: evidenceAbout('campaignId'),
  },
);

export const CampaignBudgetApproved = defineEvent(
  'CampaignBudgetApproved',
  'Another person approved a campaign’s budget, including what members would pay alone.',
  budget,
);

export const CampaignBudgetRejected = defineEvent(
  'CampaignBudgetRejected',
  'Another person rejected a campaign’s budget. The previous one stays valid.',
  { ...campaignIdField, budgetId: idSchema, reason: personal(reasonSchema, 'campaignId') },
);

export const campaignCostFields = {
  line: described(nameSchema, 'The line of the budget.'),
  amount: described(amountSchema, 'The sum of money, with the decimals of its currency.'),
  taxRate: optional(shareSchema, 'The rate of tax that `amount` includes. Members pay it, and savings leave it out.'),
};

const cost = {
  ...campaignIdField,
  costId: idSchema,
  ...campaignCostFields,
  supplierId: optional(idSchema),
  dueAt: optional(instantSchema),
  incurredAt: optional(instantSchema, 'The day that was stated for it.'),
  ...tradeDayField,
  ...heldField,
  releasedAt: optional(instantSchema, 'For a held cost: the campaign’s last day, if it has ended.'),
};

export const CampaignCostRecorded = defineEvent(
  'CampaignCostRecorded',
  'A cost of a campaign was recorded. If it exceeds its line, it counts once another person has approved it.',
  {
    ...cost,
    awaitsApproval: optionalFlag(),
    isApproved: optionalFlag('It exceeds its line, and was approved with the campaign’s end.'),
    ...correctsField,
    evidence: evidenceAbout('campaignId'),
  },
);

export const CampaignCostApproved = defineEvent(
  'CampaignCostApproved',
  'Another person approved a cost that exceeds its line. From then on it counts.',
  cost,
);

export const CampaignCostVoided = defineEvent('CampaignCostVoided', 'A wrong cost was voided.', {
  ...cost,
  replacedBy: optional(idSchema, 'The cost that corrects it.'),
  reason: personal(reasonSchema, 'campaignId'),
});

export const CampaignSalesReported = defineEvent(
  'CampaignSalesReported',
  'A member reported what it sold because of the campaign. This replaces its earlier report.',
  {
    ...campaignIdField,
    enterpriseId: enterpriseIdSchema,
    amount: amountSchema,
    /** The amount that the member reported before. */
    replaces: optional(amountSchema),
    consent: consentSchema,
  },
);

export const CampaignSalesRejected = defineEvent(
  'CampaignSalesRejected',
  'A report of sales that waited for a verifier was rejected or withdrawn. The member has no report then, unless a verified one is restored.',
  {
    ...campaignIdField,
    enterpriseId: enterpriseIdSchema,
    amount: amountSchema,
    restores: optional(amountSchema, 'The verified amount that the report was to correct. It counts again.'),
  },
);

export const CampaignSalesVerified = defineEvent(
  'CampaignSalesVerified',
  'A verifier who does not act for the member confirmed its report.',
  { ...campaignIdField, enterpriseId: enterpriseIdSchema, amount: amountSchema },
);

export const CampaignEnded = defineEvent(
  'CampaignEnded',
  'A campaign took place or was cancelled, and what is left of the money goes back. A later event of this type corrects the earlier one.',
  {
    ...campaignIdField,
    /** Why it was cancelled; absent if it took place. */
    reason: optional(personal(reasonSchema, 'campaignId')),
    spent: amountSchema,
    uncovered: optional(amountSchema, 'The part of `spent` that no member or grantor bears.'),
    releasedCosts: optional(amountSchema, 'The costs that were advances until now.'),
    ...tradeDayField,
    ...movedDaysField,
    isRecount: optionalFlag('Set if a later change of the costs, the budget, a pledge or a grant led to it.'),
    openFundingId: optional(idSchema, 'The funding that was still open when the campaign was cancelled.'),
    lapsedBudgetId: optional(idSchema, 'The budget that still waited for approval when the campaign was cancelled.'),
    /** The fundings that return what was not spent. */
    fundingIds: Type.Array(idSchema),
    enterpriseIds: described(
      Type.Array(enterpriseIdSchema),
      'The members that had what they would have paid for alone.',
    ),
    /**
     * For each contributor: the price that it would have paid alone, its cost, and the part of this cost that no member
     * paid. Earlier versions shared the cost equally among these members.
     */
    parts: Type.Array(
      objectSchema({ enterpriseId: enterpriseIdSchema, alone: moneySchema, cost: moneySchema, subsidy: moneySchema }),
    ),
  },
);
export type CampaignEvent = EventOf<typeof import('./events')> | ActionEditEvent;

/** The data of the event of this type. */
export type CampaignData<Type extends CampaignEvent['type']> = DataOfType<CampaignEvent, Type>;
