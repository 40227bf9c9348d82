// What officers and members have to do in campaigns.
import { campaign } from '@jointly/domain';
import type { CampaignDocument, CampaignPhase } from '@jointly/read-models';
import { flatMapAsync } from 'es-toolkit';
import type { CommandTarget } from '../joint-actions/kind';
import { findNextStep, type StepsByPhase } from '../joint-actions/next-step';
import { findFundingTasks, searchLimit, type FindTasks } from '../joint-actions/tasks';

export const campaignCommands: CommandTarget = { aggregate: campaign, id: 'campaignId' };

const steps: StepsByPhase<CampaignPhase, CampaignDocument> = {
  // Costs are recorded until each budget line has one.
  UNDERWAY: ({ budget, costs }) => [
    budget?.lines.every(({ name }) => costs.some(({ line }) => line === name)) ? 'endCampaign' : 'recordCampaignCost',
  ],
};

export const findCampaignTasks: FindTasks = async (search) => {
  const { models } = search;
  const { entries } = await models.campaigns.campaigns({ first: searchLimit });
  const raising = entries.filter(({ isFunding }) => isFunding);
  return [
    ...(await findFundingTasks(raising, search)),
    ...(await flatMapAsync(entries, (one) => findNextStep(campaignCommands, one.id, steps[one.phase]?.(one), search))),
  ];
};
