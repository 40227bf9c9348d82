// The mutations that a consortium's pages may send. Before a form is sent, its `checks` can change or refuse it, and
// its `questions` can ask the person to confirm it. `replacesRecord` marks a form that saves a whole record, so that
// changes that others made in the meantime are kept.
import { defineForm } from '../../forms/define-form';
import { showCorrection } from '../../parts/corrections/compared-figures';
import { askAboutSecondAction } from '../../parts/joint-actions/second-action';
import { chooseWrittenItems } from './agenda';
import { requirePurposes } from './spending-fields';

export const consortiumForms = [
  defineForm('addAgendaItems', { checks: [chooseWrittenItems, requirePurposes] }),
  defineForm('agreeToShareTransfer'),
  defineForm('callGuarantee'),
  defineForm('callMeeting', { checks: [chooseWrittenItems, requirePurposes] }),
  defineForm('callOffConsortium'),
  defineForm('cancelMeeting'),
  defineForm('castBallot'),
  defineForm('correctAgendaItem', { checks: [requirePurposes], replacesRecord: true }),
  defineForm('correctGuaranteedDebt', { questions: [showCorrection] }),
  defineForm('correctRegistration'),
  defineForm('correctFoundersPayee'),
  defineForm('correctShares', { questions: [showCorrection] }),
  defineForm('draftStatutes'),
  defineForm('foundConsortium'),
  defineForm('giveProxy'),
  defineForm('leaveConsortium'),
  defineForm('makeOfficerDecision', { checks: [requirePurposes] }),
  defineForm('moveMeeting', { replacesRecord: true }),
  defineForm('moveRegistrationDate'),
  defineForm('proposeConsortium', { questions: [askAboutSecondAction('Consortium')] }),
  defineForm('recordGuaranteedDebt'),
  defineForm('recordMinutes'),
  defineForm('recordRelation', { replacesRecord: true }),
  defineForm('registerConsortium'),
  defineForm('reportVotes'),
  defineForm('signStatutes', { questions: [showCorrection] }),
  defineForm('withdrawAgendaItem'),
  defineForm('withdrawGuaranteeClaim'),
  defineForm('withdrawOfficerDecision'),
];
