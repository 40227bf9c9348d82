// How campaigns appear in the list of joint actions and among people's tasks.
import type { CampaignPhase } from '@jointly/read-models';
import { fundingCommands, type ActionStage, type Kind } from '../joint-actions/kind';
import { campaignList, campaignVisibility } from './campaign.fields';
import { campaignCommands, findCampaignTasks, listCampaignSteps } from './tasks';
import { findJoinedFairs } from './coming-up';

const campaignStages: Readonly<Record<CampaignPhase, ActionStage>> = {
  PLANNED: 'PREPARING',
  FUNDING: 'GATHERING',
  UNDERWAY: 'RUNNING',
  SETTLING: 'SETTLING',
  CLOSED: 'CLOSED',
  CANCELLED: 'CANCELLED',
};

export const campaignKind: Kind = {
  type: 'Campaign',
  targets: [campaignCommands, fundingCommands],
  visibility: campaignVisibility,
  list: campaignList,
  stages: campaignStages,
  steps: listCampaignSteps,
  comingUp: findJoinedFairs,
  tasks: [findCampaignTasks],
};
