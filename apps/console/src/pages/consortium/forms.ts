import { defineForm } from '../../forms/define-form';
import { askAboutSecondAction } from '../../parts/joint-actions/second-action';
import { chooseWrittenItems } from './agenda';

export const consortiumForms = [
  defineForm('agreeToShareTransfer'),
  defineForm('callGuarantee'),
  defineForm('callMeeting', { checks: [chooseWrittenItems] }),
  defineForm('cancelMeeting'),
  defineForm('castBallot'),
  defineForm('draftStatutes'),
  defineForm('foundConsortium'),
  defineForm('giveProxy'),
  defineForm('leaveConsortium'),
  defineForm('makeOfficerDecision'),
  defineForm('proposeConsortium', { questions: [askAboutSecondAction('Consortium')] }),
  defineForm('recordGuaranteedDebt'),
  defineForm('recordMinutes'),
  defineForm('recordRelation'),
  defineForm('registerConsortium'),
  defineForm('reportVotes'),
  defineForm('signStatutes'),
];
