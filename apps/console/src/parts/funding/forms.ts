// Declares what the server does with the forms for raising and sharing money before it calls the API. `questions` ask
// the person to confirm something. `unguarded` says why a form is not merged with what others have changed meanwhile.
// See forms/define-form.ts.
// `reword` replaces the API's refusal of a field with a text for people. With `isOfferedWhileAllowed`, a form is still
// sent after it has disappeared from its page, so that the API can say why it is too late.
import { defineForm } from '../../forms/define-form';
import { askAboveTarget, showCorrection } from '../corrections/compared-figures';
import { askAboutWaitingCorrection } from '../corrections/waiting-correction';
import { askAboutSecondGrant, askAboutWaitingGrant } from './questions';
import { rewordByField } from '../../forms/reword';

const reword = rewordByField({ amount: 'PLEDGE_AMOUNT' });

export const fundingForms = [
  defineForm('addLateGrant', {
    unguarded: 'addsEntry',
    questions: [askAboutWaitingGrant, askAboutSecondGrant, askAboveTarget],
  }),
  defineForm('bridgeGrant', { unguarded: 'takesStep' }),
  defineForm('cancelFunding', { unguarded: 'takesStep' }),
  defineForm('closeFunding', { unguarded: 'takesStep' }),
  defineForm('correctFundingTarget', { questions: [askAboutWaitingCorrection, showCorrection] }),
  defineForm('correctGrant', { questions: [askAboutWaitingCorrection, showCorrection] }),
  defineForm('correctPledge', { reword, questions: [askAboutWaitingCorrection, showCorrection] }),
  defineForm('openFunding', { unguarded: 'addsEntry' }),
  defineForm('pledge', {
    isOfferedWhileAllowed: true,
    reword,
    questions: [askAboveTarget, showCorrection],
  }),
  defineForm('proposeDistribution', { unguarded: 'addsEntry' }),
  defineForm('recordGrant', { unguarded: 'addsEntry', questions: [askAboutSecondGrant, askAboveTarget] }),
  defineForm('withdrawGrant', { unguarded: 'takesStep' }),
  defineForm('withdrawPledge', { unguarded: 'takesStep' }),
];
