import { newCampaignCostId, OpenCampaign, OpenFair, RecordCampaignCost, VoidCampaignCost } from '@jointly/domain';
import { campaignShape } from '@jointly/read-models';
import { idOfStream, mutation } from '../../core/commands/mutation';
import { mutationInCluster } from '../parties/first-cluster.mutations';
import type { Part } from '../../core/commands/parts';
import { changedEntity } from '../../core/commands/payload';

export const returns = [changedEntity(campaignShape)];

/** The input names only the cost. The server looks up the id of the cost's campaign, and adds it to the command. */
const costPart: Part = { field: 'costId', follows: ['campaignId'] };

/** The mutations that need options. The mutations that raise money for a campaign are in the feature `funding`. */
export const campaignMutations = [
  mutationInCluster(OpenCampaign, { returns, creates: ['campaignId', idOfStream] }),
  mutationInCluster(OpenFair, { returns, creates: ['campaignId', idOfStream] }),
  mutation(RecordCampaignCost, { returns, creates: ['costId', newCampaignCostId] }),
  mutation(VoidCampaignCost, { returns, part: costPart }),
];
