// Computes the read model of campaigns from the events of campaigns, fundings and accounts.
import { union } from 'es-toolkit';
import {
  account,
  campaign,
  funding,
  newNameOfLine,
  type AccountEvent,
  type CampaignEvent,
  type FundingEvent,
} from '@jointly/domain';
import { isIdOf, parseStreamId } from '@jointly/kernel';
import {
  defineProjection,
  withChange,
  type Change,
  type Documents,
  type Recorded,
  type RecordedOfType,
} from '@jointly/projections';
import { bookIdOf } from '../document';
import { dataWithSealPlaces, listed, withChangesWhere } from '../documents';
import { listOpenItemChanges } from '../open-items';
import type { CampaignDocument, CampaignPhase } from './documents';

type LaterEventType = Exclude<CampaignEvent['type'], 'CampaignOpened'>;

/** For each event after a campaign's opening, a function that returns the fields that the event changes. */
const changesByEvent: {
  readonly [Type in LaterEventType]: (
    event: RecordedOfType<CampaignEvent, Type>,
    storedCampaign: CampaignDocument,
  ) => Partial<CampaignDocument>;
} = {
  ClusterCorrected: ({ data: { clusterId } }) => ({ clusterId }),
  TitleCorrected: ({ data: { title } }) => ({ title }),
  TextEdited: ({ data: { edited, text }, occurredAt }, { phase }) => {
    if (edited === 'PURPOSE') return { purpose: text };
    if (phase === 'PLANNED') return { salesRule: text };
    return { salesRule: text, salesRuleEditedAt: occurredAt };
  },
  CampaignBudgetProposed: (event, { budget }) => {
    const {
      lines,
      assetIds,
      evidence,
      renamed,
      fair,
      correctedAfterSpending: newlyCorrectedLines = [],
    } = dataWithSealPlaces(event);
    // Lines that were corrected after money was spent stay listed in later budgets, also if they are renamed.
    const earlierCorrectedLines = budget?.correctedAfterSpending.map((line) => newNameOfLine(renamed, line));
    const correctedAfterSpending = union(earlierCorrectedLines ?? [], newlyCorrectedLines);
    return { proposedBudget: { lines, assetIds, evidence, correctedAfterSpending, ...(fair && { fair }) } };
  },
  CampaignBudgetApproved: ({ data: { renamed, fair }, occurredAt }, { budget, proposedBudget, costs }) => ({
    ...(fair && { fair }),
    ...(fair && budget && { fairCorrectedAt: occurredAt }),
    budget: proposedBudget,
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
      ...sales.filter((report) => report.enterpriseId !== enterpriseId),
      { enterpriseId, amount, isVerified: false },
    ],
  }),
  // `restores` is the verified amount that the rejected report would have replaced.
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
    isCancelled: reason !== undefined,
    ended: reason === undefined ? 'CLOSED' : 'CANCELLED',
    ...(lapsedBudgetId && { proposedBudget: null }),
  }),
};

/** Whether members are asked for money after an event of this type. */
const isFundingAfter: Readonly<Record<string, boolean>> = {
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
    isCancelled: false,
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

function derivePhase({ ended, open, isFunding, budget }: CampaignDocument): CampaignPhase {
  if (ended) return open.length > 0 ? 'SETTLING' : ended;
  if (isFunding) return 'FUNDING';
  return budget ? 'UNDERWAY' : 'PLANNED';
}

/** The read model of campaigns. Their phase follows from the budget, the funding and the open items on accounts. */
export const campaigns = defineProjection({
  name: 'campaigns',
  foldVersion: 9,
  categories: [campaign.category, funding.category, account.category],
  tables: {
    campaigns: listed<CampaignDocument>(),
  },
  fold(event: Recorded<CampaignEvent | FundingEvent | AccountEvent>, { campaigns }) {
    const { stream, data, type } = event;
    if (type === 'CampaignOpened') return campaigns.put(data.campaignId, newCampaign(event));

    if (type in changesByEvent) {
      // TypeScript can't see that the function for this type fits the event.
      const findChanges = changesByEvent[type as LaterEventType];
      return updateCampaign(campaigns, parseStreamId(stream).id, (storedCampaign) =>
        findChanges(event as never, storedCampaign),
      );
    }

    // The stream of a funding has the same id as the joint action that is funded.
    const isFunding = isFundingAfter[type];
    if (isFunding !== undefined) return updateCampaign(campaigns, parseStreamId(stream).id, { isFunding });

    for (const { actionId, change } of listOpenItemChanges(event as AccountEvent))
      updateCampaign(campaigns, actionId, change);
  },
});

/** Changes a campaign, and derives its phase again. */
function updateCampaign(campaigns: Documents<CampaignDocument>, actionId: string, change: Change<CampaignDocument>) {
  // Fundings and accounts also have events about joint actions of other kinds.
  if (!isIdOf(actionId, 'campaign')) return;
  campaigns.update(actionId, (storedCampaign) => {
    const changedCampaign = withChange(storedCampaign, change);
    return { ...changedCampaign, phase: derivePhase(changedCampaign) };
  });
}
