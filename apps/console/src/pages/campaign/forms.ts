// Declares what the server does with the forms for campaigns and fairs before it calls the API.
// - `checks` can change or refuse a form. `questions` ask the person to confirm something.
// - By default, a form is merged with what others have changed since it was opened. `unguarded` says why a form needs
//   no merge: it adds a new entry (`addsEntry`), or takes a step and sends no saved values back (`takesStep`).
// - `pathInAction` is the form's address below the page of its joint action, and `[]` is that page itself. A waiting or
//   rejected entry links there, so that its proposer can enter it again.
// - `reword` fits a refusal of the API to the form.
import { defineForm } from '../../forms/define-form';
import { askAboutSecondAction } from '../../parts/joint-actions/second-action';
import { askAboutBudgetLines, askAboutCostPerMember } from '../../parts/prices-alone/questions';
import { showCorrection } from '../../parts/corrections/compared-figures';
import { askAboutWaitingCorrection } from '../../parts/corrections/waiting-correction';
import { citeEarlierPaper } from '../../parts/corrections/earlier-paper';
import { askAboutOwnWaiting } from '../../parts/corrections/own-waiting';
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
    questions: [
      askAboutWaitingCorrection,
      askAboutSecondCost,
      askAboutOwnWaiting('campaignId', 'supplierId'),
      askAboutYear('incurredAt'),
      showCorrection,
    ],
  }),
  defineForm('reportCampaignSales', { pathInAction: [], questions: [showCorrection] }),
  defineForm('voidCampaignCost', { unguarded: 'takesStep' }),
];
