// The mutations that a campaign's pages may send. Before a form is sent, its `checks` can change or refuse it, and its
// `questions` can ask the person to confirm it. `replacesRecord` marks a form that saves a whole record, so that
// changes that others made in the meantime are kept.
import { defineForm } from '../../forms/define-form';
import { askAboutSecondAction } from '../../parts/joint-actions/second-action';
import { askAboutBudgetLines, askAboutCostPerMember } from '../../parts/prices-alone/questions';
import { showCorrection } from '../../parts/corrections/compared-figures';
import { citeEarlierPaper } from '../../parts/corrections/earlier-paper';
import { noteRenamedLines } from './budget';
import { askAboutSecondCost } from './questions';

export const campaignForms = [
  defineForm('endCampaign', { questions: [askAboutCostPerMember] }),
  defineForm('openCampaign', { questions: [askAboutSecondAction('Campaign')] }),
  defineForm('proposeCampaignBudget', {
    checks: [citeEarlierPaper, noteRenamedLines],
    questions: [askAboutBudgetLines, showCorrection],
    replacesRecord: true,
  }),
  defineForm('recordCampaignCost', { checks: [citeEarlierPaper], questions: [askAboutSecondCost, showCorrection] }),
  defineForm('reportCampaignSales', { questions: [showCorrection] }),
  defineForm('voidCampaignCost'),
];
