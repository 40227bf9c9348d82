// The rules of this folder's forms. forms/define-form.ts says which forms need a line here.
import { defineForm } from '../../forms/define-form';
import { showCorrection } from '../../parts/corrections/compared-figures';
import { askAboutWaitingCorrection } from '../../parts/corrections/waiting-correction';
import { askAboutSecondAction } from '../../parts/joint-actions/second-action';
import { chooseWrittenItems } from './agenda';
import { requireNewVote } from './ballot';
import { requirePurposes } from './spending-fields';

export const consortiumForms = [
  defineForm('addAgendaItems', { unguarded: 'addsEntry', checks: [chooseWrittenItems, requirePurposes] }),
  defineForm('agreeToShareTransfer', { unguarded: 'statesChoice' }),
  defineForm('callGuarantee', { unguarded: 'confirmsShown' }),
  defineForm('callMeeting', { unguarded: 'addsEntry', checks: [chooseWrittenItems, requirePurposes] }),
  defineForm('callOffConsortium', { unguarded: 'takesStep' }),
  defineForm('cancelMeeting', { unguarded: 'takesStep' }),
  defineForm('castBallot', { unguarded: 'statesChoice', checks: [requireNewVote] }),
  defineForm('correctAgendaItem', { checks: [requirePurposes] }),
  defineForm('correctGuaranteedDebt', { questions: [showCorrection] }),
  defineForm('correctShares', { questions: [askAboutWaitingCorrection, showCorrection] }),
  defineForm('countVotes', { unguarded: 'takesStep' }),
  defineForm('foundConsortium', { unguarded: 'takesStep' }),
  defineForm('giveProxy', { unguarded: 'statesChoice' }),
  defineForm('leaveConsortium', { unguarded: 'takesStep' }),
  defineForm('makeOfficerDecision', { unguarded: 'addsEntry', checks: [requirePurposes] }),
  defineForm('moveMeeting'),
  defineForm('proposeConsortium', { unguarded: 'addsEntry', questions: [askAboutSecondAction('Consortium')] }),
  defineForm('recordGuaranteedDebt', { unguarded: 'addsEntry' }),
  defineForm('recordMinutes', { unguarded: 'addsEntry' }),
  defineForm('registerConsortium', { unguarded: 'takesStep' }),
  defineForm('reportVotes', { unguarded: 'statesChoice' }),
  defineForm('signStatutes', { unguarded: 'addsEntry', questions: [showCorrection] }),
  defineForm('withdrawAgendaItem', { unguarded: 'takesStep' }),
  defineForm('withdrawGuaranteeClaim', { unguarded: 'takesStep' }),
  defineForm('withdrawOfficerDecision', { unguarded: 'takesStep' }),
];
