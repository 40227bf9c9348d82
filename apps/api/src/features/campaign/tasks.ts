// What officers and members have to do in campaigns.
import { campaign } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { sumAmounts } from '@jointly/kernel';
import { wholeList, type CampaignDocument } from '@jointly/read-models';
import { reachOfOffices } from '../../core/rights/offices';
import type { CommandTarget, Steps } from '../joint-actions/kind';
import { findNextSteps } from '../joint-actions/next-step';
import type { FindTasks } from '../joint-actions/tasks';

export const campaignCommands: CommandTarget = { aggregate: campaign, id: 'campaignId' };

/** The budget comes first, and then the money. The end is due once the budget is spent and everything is paid. */
export async function listCampaignSteps(id: string, models: ReadModels, document: CampaignDocument): Promise<Steps> {
  const { ended, isFunding, budget, proposedBudget } = document;
  const paymentStep = document.open.length > 0 && 'enterPayments';
  if (ended) return [paymentStep];
  if (isFunding) return ['closeFunding'];
  if (!budget) return [proposedBudget ? 'decide' : 'proposeCampaignBudget'];
  const costs = document.costs.filter(({ status }) => status !== 'VOIDED');
  // Once there are costs without a funding, the association pays them itself.
  const isRaised = (await models.fundings.ofAction(id)).some(({ outcome }) => outcome === 'REACHED');
  if (!isRaised && costs.length === 0) return ['openFunding'];
  const hasAllCosts = budget.lines.every(({ name }) => costs.some(({ line }) => line === name));
  // The costs must also reach half of the budget, since a small cost is more likely a deposit than the whole bill.
  const isSpent = hasAllCosts && 2 * sumAmounts(costs) >= sumAmounts(budget.lines);
  return isSpent ? [paymentStep || 'endCampaign'] : ['recordCampaignCost', paymentStep];
}

/** Closing a funding is among the tasks of fundings. */
export const findCampaignTasks: FindTasks = async (search) => {
  const { entries } = await search.models.campaigns.campaigns(wholeList);
  const isInReach = await reachOfOffices(search.viewer, search.models);
  return findNextSteps(
    entries.filter(({ id, isFunding }) => isInReach(id) && !isFunding),
    search,
  );
};
