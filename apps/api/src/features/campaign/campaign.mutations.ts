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
import type { Part } from '../../core/commands/parts';

const returns = [changedEntity('Campaign')];

const cost: Part = { field: 'costId', follows: ['campaignId'] };

/** Mutations about the money for a campaign belong to its funding. */
export const campaignMutations = [
  mutation(OpenCampaign, { returns, creates: ['campaignId', newCampaignId] }),
  mutation(ProposeCampaignBudget, { returns }),
  mutation(RecordCampaignCost, { returns, creates: ['costId', newCampaignCostId] }),
  mutation(VoidCampaignCost, { returns, part: cost }),
  mutation(ReportCampaignSales, { returns }),
  mutation(EndCampaign, { returns }),
];
