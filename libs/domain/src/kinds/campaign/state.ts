// The state of a campaign, such as a joint stand at a fair, and how each event changes it. A campaign has a budget of
// named lines, the costs that were recorded on these lines, and the sales that members reported.
import { Map } from 'immutable';
import { omit, sumBy } from 'es-toolkit';
import {
  ifSet,
  sumAmounts,
  type Currency,
  type EnterpriseId,
  type EventId,
  type RecordedEvent,
  type Money,
  type PersonId,
} from '@jointly/kernel';
import { withDelegate, type Delegates } from '../../authority/delegates';
import { forInertEvents } from '../../framework/collect';
import { evolveByType, unchanged } from '../../framework/fold-table';
import { updateOrThrow, getOrThrow } from '../../framework/get-or-throw';
import type { JudgedCost } from '../../joint-action/cost';
import * as campaignEvents from './events';
import type { BudgetLine, CampaignEvent, CampaignData, FairTerms } from './events';
import { withCorrectedCluster, withCorrectedTitle } from '../../parts/title';
import { withRenamedLines } from './renamed-lines';
import type { Absent } from '../../framework/existing';
import { withMovedDay } from '../../accounts/settlement/moved-days';
import { calculateIncludedTax } from '../../parts/tax';

type Proposal = CampaignData<'CampaignBudgetProposed'>;
type Ending = CampaignData<'CampaignEnded'>;

/** A recorded cost, with the person who recorded it, and whether it awaits approval or was voided. */
export type CampaignCost = Omit<CampaignData<'CampaignCostApproved'>, 'campaignId' | 'costId'> & JudgedCost;

interface CampaignSales {
  readonly amount: Money;
  readonly reportedBy: PersonId;
  /** The event by which a verifier confirmed the sales, or by which confirmed sales were restored. */
  readonly verifiedIn?: EventId;
  /** The verified report that this one corrects, while this one waits for a verifier. */
  readonly corrects?: CampaignSales | undefined;
}

export interface Campaign {
  readonly status: 'UNDERWAY' | 'ENDED';
  readonly campaignId: string;
  readonly clusterId: string;
  readonly title: string;
  readonly currency: Currency;
  readonly fair?: FairTerms;
  /** Whether its income and costs are advances until its last day. Releases up to 0.7 did not set it. */
  readonly holdsAmounts?: true;
  /** The budget that waits for another person. */
  readonly proposed?: Proposal & { readonly proposedBy: PersonId };
  /** The approved budget lines; empty before the approval. */
  readonly lines: readonly BudgetLine[];
  readonly costs: Map<string, CampaignCost>;
  readonly sales: Map<EnterpriseId, CampaignSales>;
  readonly ended?: Ending;
  /** The people who acted for each member. */
  readonly delegates: Delegates;
}

export type CampaignState = Absent | Campaign;

/** How each event type changes a campaign. */
const evolveCampaignEvents = evolveByType<CampaignState, CampaignEvent>({
  CampaignOpened: {
    creates: ({ data: { campaignId, clusterId, title, currency, fair, holdsAmounts } }) => ({
      status: 'UNDERWAY',
      campaignId,
      clusterId,
      title,
      currency,
      ...ifSet({ fair, holdsAmounts }),
      lines: [],
      costs: Map(),
      sales: Map(),
      delegates: Map(),
    }),
  },
  ClusterCorrected: withCorrectedCluster,
  TitleCorrected: withCorrectedTitle,
  TextEdited: unchanged,
  CampaignBudgetProposed: (campaign, { data, metadata: { actor: proposedBy } }) => ({
    ...campaign,
    proposed: { ...data, proposedBy },
  }),
  CampaignBudgetApproved: ({ proposed: _, ...campaign }, { data: { lines, renamed, fair } }) => ({
    ...withRenamedLines(campaign, renamed),
    ...ifSet({ fair }),
    lines,
  }),
  CampaignBudgetRejected: ({ proposed: _, ...campaign }) => campaign,
  CampaignCostRecorded: (campaign, { data, metadata: { actor: by } }) => {
    const { costId, ...cost } = omit(data, ['campaignId', 'evidence', 'releasedAt']);
    return { ...campaign, costs: campaign.costs.set(costId, { ...cost, by }) };
  },
  CampaignCostApproved: (campaign, { data: { costId } }) => {
    const { awaitsApproval: _, ...cost } = getOrThrow(campaign.costs, costId);
    return { ...campaign, costs: campaign.costs.set(costId, { ...cost, isApproved: true }) };
  },
  CampaignCostVoided: (campaign, { data: { costId } }) => ({
    ...campaign,
    costs: updateOrThrow(campaign.costs, costId, { voided: true }),
  }),
  CampaignSalesReported: (campaign, { data: { enterpriseId, amount }, metadata: { actor: reportedBy } }) => {
    const earlierReport = campaign.sales.get(enterpriseId);
    const verifiedReport = earlierReport?.verifiedIn ? earlierReport : earlierReport?.corrects;
    // Zero withdraws the verified report too.
    const corrects = amount.minor > 0 ? verifiedReport : undefined;
    return { ...campaign, sales: campaign.sales.set(enterpriseId, { amount, reportedBy, ...ifSet({ corrects }) }) };
  },
  CampaignSalesRejected: ({ sales, ...campaign }, { data: { enterpriseId, restores }, eventId: verifiedIn }) => {
    const restoredReport = restores && sales.get(enterpriseId)?.corrects;
    return {
      ...campaign,
      sales: restoredReport ? sales.set(enterpriseId, { ...restoredReport, verifiedIn }) : sales.delete(enterpriseId),
    };
  },
  CampaignSalesVerified: (campaign, { data: { enterpriseId }, eventId: verifiedIn }) => ({
    ...campaign,
    sales: updateOrThrow(campaign.sales, enterpriseId, { verifiedIn, corrects: undefined }),
  }),
  CampaignEnded: (campaign, { data: { movedDays, releasedCosts: _, ...ended } }) => ({
    ...(ended.lapsedBudgetId ? omit(campaign, ['proposed']) : campaign),
    ...(movedDays && { costs: campaign.costs.map((cost, costId) => withMovedDay(cost, costId, movedDays)) }),
    status: 'ENDED',
    ended,
  }),
  ...forInertEvents(campaignEvents, unchanged),
});

/** Applies an event. If its actor acted as a member's delegate, `withDelegate` adds that person to `delegates`. */
export const evolveCampaign = (state: CampaignState, event: RecordedEvent<CampaignEvent>): Campaign =>
  withDelegate(evolveCampaignEvents(state, event), event);

const listCountingCosts = ({ costs }: Campaign, name: string): CampaignCost[] =>
  [...costs.values()].filter(({ line, awaitsApproval, voided }) => line === name && !awaitsApproval && !voided);

/** What was spent on a budget line so far, with tax, in minor units. */
export const spentOn = (campaign: Campaign, name: string): number => sumAmounts(listCountingCosts(campaign, name));

/**
 * Adds up the budget lines that have a price alone and on which money was spent. `alone` is what one member would pay
 * for them by itself, and `compared` is what the campaign spent on them without tax. `tax` is that of all lines.
 */
export function comparedSpending(campaign: Campaign): { alone: number; compared: number; tax: number } {
  const lines = campaign.lines.filter(({ name, alone }) => alone && spentOn(campaign, name) > 0);
  const sumTax = ({ name }: BudgetLine) =>
    sumBy(listCountingCosts(campaign, name), ({ amount, taxRate }) => calculateIncludedTax(amount, taxRate));
  return {
    alone: sumBy(lines, ({ alone }) => alone?.minor ?? 0),
    compared: sumBy(lines, (line) => spentOn(campaign, line.name) - sumTax(line)),
    tax: sumBy(campaign.lines, sumTax),
  };
}
