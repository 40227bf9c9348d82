import {
  EndCampaign,
  newCampaignCostId,
  newCampaignId,
  OpenCampaign,
  ProposeCampaignBudget,
  RecordCampaignCost,
  ReportCampaignSales,
  VoidCampaignCost,
} from '@jointly/domain';
import { mutation } from '../../core/commands/mutation';
import { changedEntity } from '../../core/queries/entities';

const returns = [changedEntity('Campaign')];

/** Mutations about the money for a campaign belong to its funding. */
export const campaignMutations = [
  mutation(OpenCampaign, { returns, creates: ['campaignId', newCampaignId] }),
  mutation(ProposeCampaignBudget, { returns }),
  mutation(RecordCampaignCost, { returns, creates: ['costId', newCampaignCostId] }),
  mutation(VoidCampaignCost, { returns }),
  mutation(ReportCampaignSales, { returns }),
  mutation(EndCampaign, { returns }),
];
