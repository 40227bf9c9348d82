import { defineForm } from '../../forms/define-form';
import { askAboutBudgetLines, askAboutCostPerMember } from '../../parts/prices-alone/questions';

export const campaignForms = [
  defineForm('endCampaign', { questions: [askAboutCostPerMember] }),
  defineForm('openCampaign'),
  defineForm('proposeCampaignBudget', { questions: [askAboutBudgetLines] }),
  defineForm('recordCampaignCost'),
  defineForm('reportCampaignSales'),
  defineForm('voidCampaignCost'),
];
