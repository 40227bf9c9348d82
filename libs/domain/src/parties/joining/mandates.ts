// A mandate is a person's right to act for an enterprise, as its "delegate". People can ask for one by the
// association's link. Their requests wait outside the log, so that a stranger can write nothing into it.
//
// A coordinator "passes a request on" by appointing the person. The new mandate then `awaits` a second officer, who
// confirms it with the number that the person was shown. The server checks that number, since the log must not have it.
// If the enterprise has delegates who sign in, they first get a day's notice in which they can refuse.
import { Type } from '@sinclair/typebox';
import {
  accept,
  daysAfter,
  described,
  ifSet,
  optional,
  orThrow,
  recordAs,
  type Aggregate,
  type Instant,
  type PersonId,
  type Policy,
} from '@jointly/kernel';
import {
  byInterestedOfficer,
  holdsOffice,
  personIsKnown,
  roleRefusal,
  type AssociationLookups,
  type PersonLookups,
} from '../../authority';
import { requireExisting } from '../../framework/existing';
import { withPerson } from '../../framework/lookups';
import { noSuch, refusal } from '../../framework/refusals';
import { enterpriseIdSchema, idSchema, instantSchema, personIdSchema, type FieldValues } from '../../framework/schemas';
import { mandateScopeSchema, type EnterpriseEvent, type MandateScope } from '../../party-states/enterprise/events';
import { isMandateInForce, type EnterpriseState, type Mandate } from '../../party-states/enterprise/state';
import { personIsNoDuplicate } from '../duplicates/is-duplicate';
import { enterpriseCommand } from '../enterprise/define';
import { isNoAgent, isRecordedByAnother, isRegistered, newMandateId } from '../enterprise/mandates';

type Lookups = AssociationLookups & PersonLookups;

export const listMandates = (enterprise: EnterpriseState): Mandate[] =>
  enterprise.status === 'ABSENT' ? [] : [...enterprise.mandates.values()];

/** Whether the mandate was asked for, and still waits for the second officer. */
export const isWaitingRequest = (mandate: Mandate | undefined): mandate is Required<Mandate> =>
  mandate?.request !== undefined && mandate.awaits !== undefined && mandate.endedAt === undefined;

/** The mandates for which a request was passed on, the newest last. All but the newest have ended. */
export const listMandatesOfRequest = (enterprise: EnterpriseState, requestId: string): Mandate[] =>
  listMandates(enterprise)
    .filter(({ request }) => request?.requestId === requestId)
    .sort((left, right) => left.start.localeCompare(right.start) || Number(!left.endedAt) - Number(!right.endedAt));

/** The people whom the enterprise itself has chosen to act for it. The elected leader of a network is none of them. */
export const listOwnDelegates = (enterprise: EnterpriseState, now: Instant): PersonId[] =>
  listMandates(enterprise)
    .filter((mandate) => !mandate.isElected && isMandateInForce(mandate, now))
    .map(({ personId }) => personId);

const appointingFields = {
  enterpriseId: enterpriseIdSchema,
  personId: personIdSchema,
  requestId: idSchema,
  lapsesAt: instantSchema,
  admits: optional(Type.Boolean(), 'Whether the confirmation also admits the enterprise as a member.'),
  overrules: optional(Type.Boolean(), 'Whether to pass the request on although a delegate has refused it.'),
};
type AppointingRule = Policy<FieldValues<typeof appointingFields>, EnterpriseState, Lookups>;

const wasRefusedByFirm = (enterprise: EnterpriseState, requestId: string): boolean =>
  listMandatesOfRequest(enterprise, requestId).some(({ request }) => request?.ending === 'REFUSED_BY_FIRM');

const isOpenRequest: AppointingRule = ({ now, data }, enterprise) => {
  const isPassedOn = listMandatesOfRequest(enterprise, data.requestId).some(({ endedAt }) => !endedAt);
  return isPassedOn || data.lapsesAt <= now ? noSuch('request', 'requestId') : undefined;
};

const heedsRefusal: AppointingRule = ({ data }, enterprise) =>
  wasRefusedByFirm(enterprise, data.requestId) && !data.overrules
    ? refusal('ALREADY_DECIDED', { status: 'rejected', field: 'overrules' })
    : undefined;

export const AppointByRequest = enterpriseCommand<typeof appointingFields, Lookups>({
  type: 'AppointByRequest',
  description:
    'A coordinator appoints a person who asked by the association’s link. The mandate takes effect once another person has confirmed it. It takes two people.',
  isStep: true,
  lookups: withPerson,
  fields: appointingFields,
  rules: [
    (command, _enterprise, { association }) => roleRefusal(association.state, command, ['COORDINATOR']),
    isRegistered,
    personIsKnown,
    personIsNoDuplicate,
    isNoAgent,
    isOpenRequest,
    heedsRefusal,
  ],
  decide: ({ id, now: start, data: { enterpriseId, personId, requestId, lapsesAt, ...wishes } }, enterprise) => {
    const admits = (wishes.admits && requireExisting(enterprise).membership === 'NONE') || undefined;
    const overrules = wasRefusedByFirm(enterprise, requestId) || undefined;
    const consent = { how: 'OWN_REQUEST' as const, requestId, lapsesAt, ...ifSet({ admits, overrules }) };
    const scopes = Object.keys(mandateScopeSchema.words) as MandateScope[];
    const mandate = { enterpriseId, mandateId: newMandateId(id), personId, scopes, start };
    return accept({ type: 'DelegateAppointed', data: { ...mandate, consent } });
  },
});

const mandateFields = {
  enterpriseId: enterpriseIdSchema,
  mandateId: described(idSchema, 'The mandate that waits, as `joinRequests` lists it.'),
};
type MandateRule = Policy<FieldValues<typeof mandateFields>, EnterpriseState, AssociationLookups>;

const findMandate = (enterprise: EnterpriseState, { mandateId }: FieldValues<typeof mandateFields>) =>
  requireExisting(enterprise).mandates.get(mandateId);

const stillWaits: MandateRule = ({ data }, enterprise) =>
  isWaitingRequest(findMandate(enterprise, data)) ? undefined : noSuch('request', 'mandateId');

/** Unlike the general policy of this name, this one leaves out the elected leader of a network. */
const isOwnDelegate: MandateRule = ({ actor, now }, enterprise) =>
  listOwnDelegates(enterprise, now).includes(actor)
    ? undefined
    : refusal('NOT_PERMITTED', { who: 'the enterprise’s own delegate' });

export const AgreeToJoinRequest = enterpriseCommand({
  type: 'AgreeToJoinRequest',
  description:
    'A delegate agrees that a person who asked by the association’s link may act for their enterprise too. The second officer then need not wait a day. One person is enough: two officers still decide.',
  fields: mandateFields,
  rules: [isOwnDelegate, stillWaits],
  decide: (command, enterprise) =>
    findMandate(enterprise, command.data)?.request?.isAgreed ? accept() : recordAs('JoinRequestAgreed')(command),
});

/**
 * The time until which the enterprise's signed-in delegates can refuse a waiting mandate. There is none if one of them
 * has agreed or is one of the two officers, or if their refusal is being overruled.
 */
export function findEndOfNotice(
  enterprise: EnterpriseState,
  mandate: Required<Mandate>,
  approver: PersonId,
  now: Instant,
) {
  const { request, start, awaits: passedOnBy } = mandate;
  const delegates = listOwnDelegates(enterprise, now);
  const isAgreed = request.isAgreed ?? (delegates.includes(passedOnBy) || delegates.includes(approver));
  const end = daysAfter(start, 1);
  return isAgreed || request.overrules || end <= now ? undefined : end;
}

const confirmingFields = {
  ...mandateFields,
  personId: personIdSchema,
  hasSignedInDelegate: optional(Type.Boolean(), 'Whether another delegate of the enterprise has ever signed in.'),
};

const noticeHasPassed: Policy<FieldValues<typeof confirmingFields>, EnterpriseState, Lookups> = (
  { actor, now, data },
  enterprise,
) => {
  const mandate = findMandate(enterprise, data);
  const until =
    data.hasSignedInDelegate && isWaitingRequest(mandate) && findEndOfNotice(enterprise, mandate, actor, now);
  return until ? refusal('NOTICE_RUNS', { until }) : undefined;
};

/** Only an officer can confirm a request. A mandate from a signed form differs: a delegate may confirm that too. */
export const isSecondOfficer: Policy<unknown, unknown, AssociationLookups> = (command, _state, { association }) =>
  holdsOffice(association.state, command)
    ? undefined
    : refusal('NOT_PERMITTED', { who: 'somebody with a role in the association' });

export const ConfirmRequestedMandate = enterpriseCommand<typeof confirmingFields, Lookups>({
  type: 'ConfirmRequestedMandate',
  description:
    'Another officer confirms the mandate of a person who asked by the association’s link. It replaces the person’s other mandates of the enterprise, and a new enterprise becomes a member.',
  isStep: true,
  lookups: withPerson,
  fields: confirmingFields,
  foundByServer: ['hasSignedInDelegate'],
  rules: [
    isSecondOfficer,
    isRegistered,
    stillWaits,
    isRecordedByAnother,
    personIsKnown,
    personIsNoDuplicate,
    isNoAgent,
    noticeHasPassed,
  ],
  decide: ({ actor, data: { enterpriseId, mandateId, personId } }, enterprise) => {
    const { request } = orThrow(findMandate(enterprise, { enterpriseId, mandateId }), 'the mandate');
    const admits = request?.admits && requireExisting(enterprise).membership === 'NONE';
    const replaced = listMandates(enterprise).filter(
      (earlier) =>
        earlier.personId === personId && earlier.mandateId !== mandateId && !earlier.isElected && !earlier.endedAt,
    );
    const events: EnterpriseEvent[] = [
      { type: 'MandateConfirmed', data: { enterpriseId, mandateId } },
      ...replaced.map((earlier) => ({
        type: 'MandateEnded' as const,
        data: { enterpriseId, mandateId: earlier.mandateId, isReplaced: true },
      })),
      ...(admits ? [{ type: 'MemberAdmitted' as const, data: { enterpriseId } }] : []),
    ];
    return { ...accept(...events), ...(personId === actor && byInterestedOfficer) };
  },
});

/** A mandate that was asked for ends when its request lapses. The deadline is named after the mandate. */
export const requestDeadlines: Pick<Aggregate<EnterpriseState, EnterpriseEvent>, 'deadlines' | 'passDeadline'> = {
  deadlines: (enterprise) =>
    listMandates(enterprise)
      .filter(isWaitingRequest)
      .map(({ mandateId, request }) => ({ name: mandateId, due: request.lapsesAt })),
  passDeadline: (enterprise, { name: mandateId }) => [
    {
      type: 'MandateEnded',
      data: { enterpriseId: requireExisting(enterprise).enterpriseId, mandateId, isLapsed: true },
    },
  ],
};
