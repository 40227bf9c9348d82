import { defineForm } from '../../forms/define-form';
import { askAboutSecondAction } from '../../parts/joint-actions/second-action';
import { askAboutBudgetLines, askAboutCostPerMember } from '../../parts/prices-alone/questions';

export const campaignForms = [
  defineForm('endCampaign', { questions: [askAboutCostPerMember] }),
  defineForm('openCampaign', { questions: [askAboutSecondAction('Campaign')] }),
  defineForm('proposeCampaignBudget', { questions: [askAboutBudgetLines] }),
  defineForm('recordCampaignCost'),
  defineForm('reportCampaignSales'),
  defineForm('voidCampaignCost'),
];
