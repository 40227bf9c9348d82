// What officers and members have to do in campaigns.
import { campaign, type Campaign } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { sumAmounts } from '@jointly/kernel';
import { wholeList, type CampaignDocument } from '@jointly/read-models';
import { reachOfOffices } from '../../core/rights/offices';
import type { CommandTarget, Steps, FurtherParts } from '../joint-actions/kind';
import { findNextSteps } from '../joint-actions/next-step';
import type { FindTasks } from '../joint-actions/tasks';

export const campaignCommands: CommandTarget = {
  aggregate: campaign,
  id: 'campaignId',
  furtherParts: {
    costId: ({ costs }) => costs.keys(),
  } satisfies FurtherParts<Campaign>,
};

/**
 * Lists the names of the mutations that are due in a campaign. A step that is not due is `false`. Officers first agree
 * on a budget, then raise the money, and then record the costs. They end the campaign once everything is paid.
 * A fair has no steps for the funding or the costs: its approval opens the funding, and its end records the costs.
 */
export async function listCampaignSteps(id: string, models: ReadModels, document: CampaignDocument): Promise<Steps> {
  const { ended, isFunding, budget, proposedBudget, fair } = document;
  // `open` has the ids of the unpaid items.
  const paymentStep = document.open.length > 0 && 'enterPayments';
  const budgetStep = proposedBudget ? 'decide' : 'proposeCampaignBudget';
  if (ended) return [paymentStep];
  if (isFunding) return [!fair && 'closeFunding'];
  if (!budget) return [budgetStep];
  const isRaised = (await models.fundings.ofAction(id)).some(({ outcome }) => outcome === 'REACHED');
  // If too few members joined a fair, officers correct it by proposing its budget again.
  if (fair) return isRaised ? [fair.heldAt <= models.clock.now() && 'endCampaign', paymentStep] : [budgetStep];
  // If costs were recorded without a funding, the association pays them itself, and no funding is due.
  const costs = document.costs.filter(({ status }) => status !== 'VOIDED');
  if (!isRaised && costs.length === 0) return ['openFunding'];
  const hasAllCosts = budget.lines.every(({ name }) => costs.some(({ line }) => line === name));
  // The costs must also reach half of the budget, since a small cost is more likely a deposit than the whole bill.
  const isSpent = hasAllCosts && sumAmounts(costs) >= sumAmounts(budget.lines) / 2;
  return isSpent ? [paymentStep || 'endCampaign'] : ['recordCampaignCost', paymentStep];
}

/** Finds an officer's next step in each campaign. `findFundingTasks` covers the campaigns that are raising money. */
export const findCampaignTasks: FindTasks = async (search) => {
  const { entries } = await search.models.campaigns.campaigns(wholeList);
  const isInReach = await reachOfOffices(search.viewer, search.models);
  return findNextSteps(
    entries.filter(({ id, isFunding }) => isInReach(id) && !isFunding),
    search,
  );
};
