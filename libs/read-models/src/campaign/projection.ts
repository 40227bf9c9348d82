// Computes the read model of campaigns from the events of campaigns, fundings and accounts.
import {
  account,
  campaign,
  funding,
  newNameOfLine,
  type AccountEvent,
  type CampaignEvent,
  type FundingEvent,
} from '@jointly/domain';
import { parseStreamId } from '@jointly/kernel';
import { defineProjection, withChange, type Recorded, type Change, type RecordedOfType } from '@jointly/projections';
import { bookIdOf } from '../document';
import { dataWithSealPlaces, listed, withChangesWhere } from '../documents';
import type { CampaignDocument, CampaignPhase } from './documents';
import { union } from 'es-toolkit';

type LaterType = Exclude<CampaignEvent['type'], 'CampaignOpened'>;

const folds: {
  readonly [Type in LaterType]: (
    event: RecordedOfType<CampaignEvent, Type>,
    known: CampaignDocument,
  ) => Partial<CampaignDocument>;
} = {
  ClusterCorrected: ({ data: { clusterId } }) => ({ clusterId }),
  TitleCorrected: ({ data: { title } }) => ({ title }),
  TextEdited: ({ data: { edited, text }, occurredAt }, { phase }) =>
    edited === 'PURPOSE'
      ? { purpose: text }
      : { salesRule: text, ...(phase !== 'PLANNED' && { salesRuleEditedAt: occurredAt }) },
  CampaignBudgetProposed: (event, { budget }) => {
    const { lines, assetIds, evidence, renamed, correctedAfterSpending: corrected = [] } = dataWithSealPlaces(event);
    const marked = budget?.correctedAfterSpending.map((line) => newNameOfLine(renamed, line));
    const correctedAfterSpending = union(marked ?? [], corrected);
    return { proposedBudget: { lines, assetIds, evidence, correctedAfterSpending } };
  },
  CampaignBudgetApproved: ({ data: { renamed } }, { proposedBudget: budget, costs }) => ({
    budget,
    proposedBudget: null,
    costs: costs.map((cost) => ({ ...cost, line: newNameOfLine(renamed, cost.line) })),
  }),
  CampaignBudgetRejected: () => ({ proposedBudget: null }),
  CampaignCostRecorded: (event, { costs }) => {
    const { costId: id, awaitsApproval, ...cost } = dataWithSealPlaces(event);
    return { costs: [...costs, { id, ...cost, status: awaitsApproval ? 'WAITING' : 'COUNTED' }] };
  },
  CampaignCostApproved: ({ data: { costId: id } }, { costs }) => ({
    costs: withChangesWhere(costs, { id }, { status: 'COUNTED' }),
  }),
  CampaignCostVoided: ({ data: { costId: id } }, { costs }) => ({
    costs: withChangesWhere(costs, { id }, { status: 'VOIDED' }),
  }),
  CampaignSalesReported: ({ data: { enterpriseId, amount } }, { sales }) => ({
    sales: [
      ...sales.filter((other) => other.enterpriseId !== enterpriseId),
      { enterpriseId, amount, isVerified: false },
    ],
  }),
  CampaignSalesRejected: ({ data: { enterpriseId, restores } }, { sales }) => ({
    sales: restores
      ? withChangesWhere(sales, { enterpriseId }, { amount: restores, isVerified: true })
      : sales.filter((report) => report.enterpriseId !== enterpriseId),
  }),
  CampaignSalesVerified: ({ data: { enterpriseId } }, { sales }) => ({
    sales: withChangesWhere(sales, { enterpriseId }, { isVerified: true }),
  }),
  CampaignEnded: ({ data: { reason, lapsedBudgetId, enterpriseIds } }) => ({
    participants: enterpriseIds.map((enterpriseId) => ({ enterpriseId })),
    ended: reason === undefined ? 'CLOSED' : 'CANCELLED',
    ...(lapsedBudgetId && { proposedBudget: null }),
  }),
};

/** Whether members are asked for money after an event of this type. */
const fundingAfter: Readonly<Record<string, boolean>> = {
  FundingOpened: true,
  FundingClosed: false,
  FundingCancelled: false,
};

function newCampaign({
  data,
  occurredAt: openedAt,
  sequence: since,
}: RecordedOfType<CampaignEvent, 'CampaignOpened'>): CampaignDocument {
  const { campaignId: id, ...terms } = data;
  return {
    id,
    bookId: bookIdOf(id),
    ...terms,
    phase: 'PLANNED',
    openedAt,
    since,
    budget: null,
    proposedBudget: null,
    costs: [],
    sales: [],
    participants: [],
    open: [],
    isFunding: false,
    ended: null,
  };
}

function phaseOf({ ended, open, isFunding, budget }: CampaignDocument): CampaignPhase {
  if (ended) return open.length > 0 ? 'SETTLING' : ended;
  if (isFunding) return 'FUNDING';
  return budget ? 'UNDERWAY' : 'PLANNED';
}

/** Campaigns. Their phase follows from the budget, the funding and the open items on accounts. */
export const campaigns = defineProjection({
  name: 'campaigns',
  foldVersion: 7,
  categories: [campaign.category, funding.category, account.category],
  tables: {
    campaigns: listed<CampaignDocument>(),
  },
  fold(event: Recorded<CampaignEvent | FundingEvent | AccountEvent>, { campaigns }) {
    const { stream, data, type } = event;
    /** The stream of a funding has the same id as the joint action that is funded. */
    const update = (change: Change<CampaignDocument>, id = parseStreamId(stream).id) => {
      // Fundings and accounts also have events about joint actions of other kinds.
      if (!id.startsWith('campaign_')) return;
      campaigns.update(id, (known) => {
        const next = withChange(known, change);
        return { ...next, phase: phaseOf(next) };
      });
    };
    if (type === 'CampaignOpened') campaigns.put(data.campaignId, newCampaign(event));
    else if (type in folds) update((known) => folds[type as LaterType](event as never, known));
    else if (type in fundingAfter) update({ isFunding: fundingAfter[type]! });
    // Events of accounts list the open amount of each item that they changed.
    else if ('standing' in data)
      for (const { action, itemId, open } of data.standing)
        if (action)
          update(({ open: openItemIds }) => {
            const others = openItemIds.filter((other) => other !== itemId);
            return { open: open > 0 ? [...others, itemId] : others };
          }, action.id);
  },
});
