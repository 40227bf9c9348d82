import {
  campaignSales,
  Decimal,
  money,
  quantityFromDecimal,
  type EnterpriseId,
  type EventId,
  type Money,
  type NewFact,
  type SavingStage,
} from '@jointly/kernel';
import { requireExisting } from '../../framework/existing';
import { forInertEvents } from '../../framework/collect';
import { noFacts, withoutFacts, type FactTable } from '../../framework/fact-table';
import * as campaignEvents from './events';
import type { CampaignEvent } from './events';
import type { CampaignState } from './state';

/** A saving is measured against the price that a member would pay alone. HARD: this price was quoted independently. */
export const standalone = { basis: 'STANDALONE', class: 'HARD' } as const;

/**
 * The facts that follow from each event of a campaign. The indicators are computed from facts. How much each member
 * gives follows from the events of its funding.
 */
export const campaignFacts: FactTable<CampaignState, CampaignEvent> = {
  CampaignBudgetApproved: (_before, { data: { campaignId: id, lines } }) =>
    lines.some(({ alone }) => alone)
      ? [{ fact: 'baselineLocked', baseline: id, ...standalone, action: { kind: 'campaign', id } }]
      : [],
  // A member's saving replaces its earlier one of the same stage. So only a verified amount needs `supersedes`.
  CampaignSalesReported: (before, { data: { enterpriseId, amount } }) => {
    const { campaignId, sales } = requireExisting(before);
    const { verifiedIn } = sales.get(enterpriseId) ?? {};
    return [
      {
        ...salesFact(campaignId, enterpriseId, amount, 'REALISED'),
        ...(verifiedIn && { supersedes: verifiedFactId(verifiedIn) }),
      },
    ];
  },
  CampaignSalesRejected: (_before, { data: { campaignId, enterpriseId, amount, restores }, eventId }) => {
    if (!restores) return [salesFact(campaignId, enterpriseId, money(0, amount.currency), 'REALISED')];
    // The verified amount that the rejected report was to correct counts again.
    return [
      salesFact(campaignId, enterpriseId, restores, 'REALISED'),
      { ...salesFact(campaignId, enterpriseId, restores, 'VERIFIED'), id: verifiedFactId(eventId) },
    ];
  },
  CampaignSalesVerified: (_before, { data: { campaignId, enterpriseId, amount }, eventId }) => [
    { ...salesFact(campaignId, enterpriseId, amount, 'VERIFIED'), id: verifiedFactId(eventId) },
  ],
  // A campaign can be ended again. The savings of the earlier end are zeroed first, since a member may drop out.
  CampaignEnded: (before, { data: { campaignId, spent, parts } }) => {
    const nothing = money(0, spent.currency);
    const earlierParts = requireExisting(before).ended?.parts ?? [];
    const zeroedParts = earlierParts.map(({ enterpriseId }) => ({
      enterpriseId,
      alone: nothing,
      cost: nothing,
      subsidy: nothing,
    }));
    return [...zeroedParts, ...parts].map(({ enterpriseId, alone, cost, subsidy }) => ({
      ...savingFields(campaignId, enterpriseId, 'REALISED'),
      ...standalone,
      baselineCost: alone,
      jointCost: cost,
      subsidy,
    }));
  },
  ...withoutFacts(
    'CampaignOpened',
    'ClusterCorrected',
    'TitleCorrected',
    'TextEdited',
    'CampaignBudgetProposed',
    'CampaignBudgetRejected',
    'CampaignCostRecorded',
    'CampaignCostApproved',
    'CampaignCostVoided',
  ),
  ...forInertEvents(campaignEvents, noFacts),
};

/** The id of the fact about verified sales. A later report names this id to supersede that fact. */
const verifiedFactId = (event: EventId): string => `${event}/verified`;

/** Facts about savings need a quantity. Here it is always one part for each member. */
const savingFields = (id: string, enterprise: EnterpriseId, stage: SavingStage) => ({
  ...({ fact: 'saving', stage, enterprise, baseline: id } as const),
  quantity: quantityFromDecimal(new Decimal(1), 'part'),
  action: { kind: 'campaign', id } as const,
});

/**
 * States a member's sales in the form of a saving, with the amount sold in `jointCost`. The baseline is zero, since
 * nobody can prove what would have been sold without the campaign. The stage is REALISED for a report, and VERIFIED
 * once a verifier has confirmed it.
 */
const salesFact = (id: string, enterprise: EnterpriseId, jointCost: Money, stage: SavingStage): NewFact => ({
  ...savingFields(id, enterprise, stage),
  basis: campaignSales,
  class: 'SOFT',
  baselineCost: money(0, jointCost.currency),
  jointCost,
});
