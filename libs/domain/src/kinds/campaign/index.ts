import type { Aggregate } from '@jointly/kernel';
import { collectCommands } from '../../framework/collect';
import * as budget from './budget';
import * as ending from './ending';
import type { CampaignEvent } from './events';
import * as fair from './fair';
import * as sales from './sales';
import * as spending from './spending';
import { evolveCampaign, type CampaignState } from './state';

export * from './bearers';
export { OpenCampaign, ProposeCampaignBudget, ApproveCampaignBudget } from './budget';
export { EndCampaign } from './ending';
export * from './events';
export { OpenFair } from './fair';
export { newNameOfLine } from './renamed-lines';
export * from './sales';
export * from './spending';
export { spentOn, type Campaign } from './state';

/** A joint appearance of members, such as at a fair: a budget that many pay for and that is spent line by line. */
export const campaign: Aggregate<CampaignState, CampaignEvent> = {
  category: 'campaign',
  initial: { status: 'ABSENT' },
  evolve: evolveCampaign,
  commands: collectCommands({ ...budget, ...ending, ...fair, ...sales, ...spending }, [
    'OpenCampaign',
    'ProposeCampaignBudget',
    'RecordCampaignCost',
    'VoidCampaignCost',
    'ReportCampaignSales',
    'EndCampaign',
  ]),
};
