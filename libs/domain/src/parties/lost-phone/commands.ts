// An officer reports that a person has lost their phone, which signs that person out. A second person confirms the
// report, so that the owner can get a new sign-in code. The second person can also be a member's delegate, since a
// small association may have no other officer.
import { accept, described, defineIdKind, optional, type Command, type Policy } from '@jointly/kernel';
import { officerOrDelegateRefusal, requiresRole, type MemberLookups } from '../../authority';
import { secondPersonRefusal } from '../../framework/approval';
import { noSuch, refusal } from '../../framework/refusals';
import { enterpriseIdSchema, idSchema, personIdSchema, type FieldValues } from '../../framework/schemas';
import { associationStream } from '../../framework/streams';
import { noEnterprise } from '../../party-states/enterprise/state';
import { signedOutEverywhere } from '../person/sessions';
import type { PersonState } from '../../party-states/person/state';
import { mayApproveSheets } from '../sign-in/commands';
import type { PersonEvent } from '../../party-states/person/events';
import { lostPhoneStatus } from '../../party-states/lost-phone/state';
import { personCommand } from '../person/define';
import { lookUpMember } from '../association/officers';

export const newReportId = defineIdKind('report');

const reportFields = {
  personId: described(personIdSchema, 'The person whose sessions and contacts can no longer be trusted.'),
};
type ReportInput = FieldValues<typeof reportFields>;

/**
 * Refuses the owner of the phone as the sender, since whoever has the lost phone could be acting in the owner's name.
 */
const isNotThePhoneOwner: Policy<ReportInput, PersonState, unknown> = ({ actor, data }) =>
  actor === data.personId ? refusal('NOT_PERMITTED', { who: 'somebody other than the owner of the phone' }) : undefined;

const isRegistered: Policy<unknown, PersonState, unknown> = (_command, { status }) =>
  status === 'REGISTERED' ? undefined : noSuch('person', 'personId');

export const ReportLostPhone = personCommand({
  type: 'ReportLostPhone',
  description:
    'An officer reports that another person has lost their phone. The person is signed out on all devices at once. Another officer or a member’s delegate has three days to confirm the report. One person is enough: protection can’t wait.',
  fields: reportFields,
  rules: [requiresRole(...mayApproveSheets), isNotThePhoneOwner, isRegistered],
  decide: ({ id, data: { personId } }, person) =>
    accept<PersonEvent>(
      { type: 'LostPhoneReported', data: { personId, reportId: newReportId(id) } },
      ...signedOutEverywhere(personId, person),
    ),
});

const decisionFields = {
  ...reportFields,
  reportId: described(idSchema, 'The report, as `lostPhones` lists it.'),
  memberId: optional(enterpriseIdSchema, 'The member that the sender acts for, if they hold no role.'),
};
type Decision = FieldValues<typeof decisionFields>;
type Rule = Policy<Decision, PersonState, MemberLookups>;

const lookups = (command: Command<Decision>) => ({
  association: associationStream(command.association),
  ...lookUpMember(command),
});

const noReport = noSuch('report', 'reportId');

/** Requires an officer, or the delegate of a member for which the reporting officer never acted. */
const isSecondPerson: Rule = (command, { lostPhone }, { association, enterprise }) =>
  officerOrDelegateRefusal(association.state, enterprise.state, command, lostPhone?.reportedBy);

const isProposedByAnother: Rule = ({ actor, now, data }, { lostPhone }) => {
  const awaitsConfirmation = lostPhone?.reportId === data.reportId && lostPhoneStatus(lostPhone, now) === 'REPORTED';
  return secondPersonRefusal(actor, awaitsConfirmation ? { by: lostPhone.reportedBy } : noReport);
};

export const ConfirmLostPhone = personCommand({
  type: 'ConfirmLostPhone',
  foundByServer: ['memberId'],
  description:
    'Another officer or a member’s delegate confirms that a person has lost their phone. The person is signed out again, no codes are sent to their contacts, and all members are told. A day later, the two each get one half of a new code.',
  fields: decisionFields,
  lookups,
  rules: [isSecondPerson, isNotThePhoneOwner, isProposedByAnother],
  decide: ({ data: { personId, reportId } }, person) =>
    accept<PersonEvent>(
      { type: 'LostPhoneConfirmed', data: { personId, reportId } },
      ...signedOutEverywhere(personId, person),
    ),
});

/**
 * Says who may cancel a report. Officers always may. Delegates may until the report or its code has expired ('OVER').
 * The owner of the phone may only after the confirmation. Until then, whoever has the phone could still get a code and
 * act as the owner.
 */
const mayCancel: Rule = (command, person, known) => {
  const { lostPhone } = person;
  if (command.actor === command.data.personId)
    return lostPhone?.confirmed ? undefined : isNotThePhoneOwner(command, person, known);
  const isOver = lostPhone && lostPhoneStatus(lostPhone, command.now) === 'OVER';
  // Nobody is a delegate of `noEnterprise`, so only officers can cancel an expired report.
  const member = isOver ? noEnterprise : known.enterprise.state;
  return officerOrDelegateRefusal(known.association.state, member, command);
};

const isReported: Rule = ({ data }, { lostPhone }) => (lostPhone?.reportId === data.reportId ? undefined : noReport);

export const CancelLostPhone = personCommand({
  type: 'CancelLostPhone',
  foundByServer: ['memberId'],
  description:
    'An officer, a member’s delegate or the person cancels the report of a lost phone, because it is wrong or the person has their number again. Its code is not valid, and codes are sent to their contacts again. One person is enough: it gives nobody a new way to sign in.',
  fields: decisionFields,
  lookups,
  rules: [mayCancel, isReported],
  decide: ({ data: { personId, reportId } }) => accept({ type: 'LostPhoneCancelled', data: { personId, reportId } }),
});
