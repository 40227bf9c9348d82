// The rules of this folder's forms. forms/define-form.ts says which forms need a line here.
import { defineForm } from '../../forms/define-form';
import { askAboutSecondAction } from '../../parts/joint-actions/second-action';
import { askAboutBudgetLines, askAboutCostPerMember } from '../../parts/prices-alone/questions';
import { showCorrection } from '../../parts/corrections/compared-figures';
import { askAboutWaitingCorrection } from '../../parts/corrections/waiting-correction';
import { citeEarlierPaper } from '../../parts/corrections/earlier-paper';
import { askAboutYear } from '../../parts/money/long-ago';
import { noteRenamedLines } from './budget';
import { askAboutSecondCost } from './questions';
import { rewordByField } from '../../forms/reword';
import { unclear } from '../../texts/typed';

const reword = rewordByField({ closesAt: 'FAIR_DEADLINE', 'fair.closesAt': 'FAIR_DEADLINE' });

export const campaignForms = [
  defineForm('openFair', {
    unguarded: 'addsEntry',
    reword,
    questions: [askAboutSecondAction('Campaign'), askAboutBudgetLines],
  }),
  defineForm('endCampaign', {
    unguarded: 'takesStep',
    reword: (refusal) =>
      refusal.message.includes('second bill') ? { ...refusal, ...unclear('COST_REPEATED', {}) } : refusal,
    questions: [askAboutCostPerMember, askAboutYear('happenedAt')],
  }),
  defineForm('openCampaign', { unguarded: 'addsEntry', questions: [askAboutSecondAction('Campaign')] }),
  defineForm('proposeCampaignBudget', {
    pathInAction: [],
    checks: [citeEarlierPaper, noteRenamedLines],
    reword,
    questions: [askAboutBudgetLines, showCorrection],
  }),
  defineForm('recordCampaignCost', {
    pathInAction: [],
    unguarded: 'addsEntry',
    checks: [citeEarlierPaper],
    questions: [askAboutWaitingCorrection, askAboutSecondCost, askAboutYear('incurredAt'), showCorrection],
  }),
  defineForm('reportCampaignSales', { pathInAction: [], questions: [showCorrection] }),
  defineForm('voidCampaignCost', { unguarded: 'takesStep' }),
];
