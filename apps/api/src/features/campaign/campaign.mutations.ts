import { newCampaignCostId, OpenCampaign, RecordCampaignCost, VoidCampaignCost } from '@jointly/domain';
import { campaignShape } from '@jointly/read-models';
import { idOfStream, mutation } from '../../core/commands/mutation';
import { mutationInCluster } from '../parties/first-cluster.mutations';
import type { Part } from '../../core/commands/parts';
import { changedEntity } from '../../core/commands/payload';

export const returns = [changedEntity(campaignShape)];

/** Clients name only the cost. The server looks up the id in `follows`: that of its campaign. */
const costPart: Part = { field: 'costId', follows: ['campaignId'] };

/** Mutations about the money for a campaign belong to its funding. */
export const campaignMutations = [
  mutationInCluster(OpenCampaign, { returns, creates: ['campaignId', idOfStream] }),
  mutation(RecordCampaignCost, { returns, creates: ['costId', newCampaignCostId] }),
  mutation(VoidCampaignCost, { returns, part: costPart }),
];
