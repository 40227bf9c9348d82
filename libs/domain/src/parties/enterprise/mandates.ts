// A mandate lets a person, the delegate, act for an enterprise. These commands give, confirm and end mandates.
// The enterprise itself chooses its delegates. Either one delegate appoints another, or the enterprise signs a paper,
// which a coordinator records and a second person confirms. Until then, the mandate's `awaits` names the coordinator.
// Like all rules, the ones here return a refusal, or undefined if the command may go ahead.
import {
  accept,
  described,
  defineIdKind,
  optional,
  orThrow,
  type Command,
  type PersonId,
  type Policy,
} from '@jointly/kernel';
import {
  enterpriseRefusal,
  isClusterAgent,
  personIsKnown,
  requiresOffice,
  roleRefusal,
  hasThisLogin,
  loginRefusal,
  loginHashField,
  confirmingRefusal,
  type AssociationLookups,
  type PersonLookups,
  byInterestedOfficer,
  holdsOffice,
  listOfficers,
} from '../../authority';
import { secondPersonRefusal } from '../../framework/approval';
import { requireExisting } from '../../framework/existing';
import { withPerson } from '../../framework/lookups';
import { refusal, noSuch } from '../../framework/refusals';
import { enterpriseIdSchema, idSchema, instantSchema, personIdSchema, type FieldValues } from '../../framework/schemas';
import { listedAsSchema } from '../../parts/edited-rows';
import { evidenceSchema } from '../../parts/evidence';
import { duplicateRefusal, personIsNoDuplicate } from '../duplicates/is-duplicate';
import { isMandateInForce, type EnterpriseState, everMandated } from '../../party-states/enterprise/state';
import { mandateScopesSchema, type EnterpriseEvent } from '../../party-states/enterprise/events';
import { enterpriseCommand } from './define';

/** The enterprise must exist, and be neither erased nor a duplicate of another entry. */
export const isRegistered: Policy<unknown, EnterpriseState, unknown> = (_command, enterprise) =>
  enterpriseRefusal(enterprise) ?? duplicateRefusal(enterprise);

const appointDelegateFields = {
  enterpriseId: enterpriseIdSchema,
  personId: personIdSchema,
  identity: loginHashField,
  scopes: described(mandateScopesSchema, 'What the person may do for the enterprise.'),
  start: optional(instantSchema, 'When the mandate starts. Absent for now.'),
  end: optional(instantSchema, 'When the mandate ends. Absent for no end.'),
  evidence: optional(
    evidenceSchema,
    'The mandate that the enterprise signed, if a coordinator records it. One signed list can serve for several enterprises.',
  ),
  listedAs: optional(listedAsSchema),
};
type AppointDelegateInput = FieldValues<typeof appointDelegateFields>;
type AppointDelegateLookups = AssociationLookups & PersonLookups;
type AppointDelegateRule = Policy<AppointDelegateInput, EnterpriseState, AppointDelegateLookups>;

/** A cluster development agent (CDA) has to be impartial, and can't act for an enterprise. */
export const isNoAgent: Policy<{ readonly personId: PersonId }, unknown, AssociationLookups> = (
  { now, data },
  _state,
  { association },
) => (isClusterAgent(association.state, { actor: data.personId, now }) ? refusal('CDA_IS_IMPARTIAL') : undefined);

type Term = Pick<AppointDelegateInput, 'end'>;

/** Whether the first mandate lasts at least as long as the second. A mandate without an `end` lasts for ever. */
function lastsAsLongAs(heldMandate: Term, newMandate: Term): boolean {
  if (heldMandate.end === undefined) return true;
  return newMandate.end !== undefined && newMandate.end <= heldMandate.end;
}

/**
 * Finds a mandate of the actor that allows them to appoint the new delegate. It must cover all scopes of the new
 * mandate, and last at least as long. The elected leader of a network can't appoint delegates.
 */
const findAppointingMandate = (enterprise: EnterpriseState, { actor, now, data }: Command<AppointDelegateInput>) =>
  requireExisting(enterprise).mandates.find(
    (mandate) =>
      mandate.personId === actor &&
      !mandate.isElected &&
      isMandateInForce(mandate, now) &&
      data.scopes.every((scope) => mandate.scopes.includes(scope)) &&
      lastsAsLongAs(mandate, data),
  );

/**
 * Either a delegate of the enterprise gives the mandate, or the enterprise signed a paper. Otherwise a coordinator
 * could bind any enterprise without its consent.
 */
const isAuthorised: AppointDelegateRule = (command, enterprise, known) => {
  const noCoordinatorRefusal = roleRefusal(
    known.association.state,
    command,
    ['COORDINATOR'],
    'the enterprise’s own delegate',
  );
  const isCoordinator = noCoordinatorRefusal === undefined;
  const isRecordedFromPaper = isCoordinator && command.data.evidence !== undefined;
  if (isRecordedFromPaper) return undefined;
  if (!findAppointingMandate(enterprise, command)) return noCoordinatorRefusal ?? refusal('EVIDENCE_NEEDED');
  // Nobody confirms what a delegate gives, so the login of the new holder is checked now.
  return hasThisLogin(command, enterprise, known);
};

const endsInTheFuture: AppointDelegateRule = ({ now, data: { start = now, end } }) => {
  if (end === undefined) return undefined;
  const endsTooEarly = end <= start || end <= now;
  return endsTooEarly ? refusal('ENDS_IN_THE_PAST') : undefined;
};

/** Ends the person's mandates for the same matters that still wait for confirmation. */
const replacedMandates = (
  enterprise: EnterpriseState,
  { enterpriseId, personId, scopes }: FieldValues<typeof appointDelegateFields>,
): EnterpriseEvent[] =>
  [...requireExisting(enterprise).mandates.values()]
    .filter((mandate) => mandate.personId === personId && mandate.awaits !== undefined && !mandate.endedAt)
    .filter((mandate) => mandate.scopes.some((scope) => scopes.includes(scope)))
    .map(({ mandateId }) => ({ type: 'MandateEnded', data: { enterpriseId, mandateId } }));

/** The id of the mandate that this command gives. */
export const newMandateId = defineIdKind('mandate');

export const AppointDelegate = enterpriseCommand({
  type: 'AppointDelegate',
  description:
    'An enterprise’s delegate passes the mandate on, or a coordinator records a mandate that the enterprise signed. The signed one takes effect once another person has confirmed it. It takes two people unless the enterprise’s own delegate does it.',
  lookups: withPerson,
  fields: appointDelegateFields,
  rules: [isRegistered, isAuthorised, personIsKnown, personIsNoDuplicate, isNoAgent, endsInTheFuture],
  decide: (command, enterprise, known) => {
    const { identity: _, evidence, ...mandate } = command.data;
    const wrongLoginRefusal = hasThisLogin(command, enterprise, known);
    // The actor appoints as a delegate only if they named the new holder's login. Otherwise the signed paper counts.
    const actorsMandate = wrongLoginRefusal ? undefined : findAppointingMandate(enterprise, command);
    const consent = actorsMandate
      ? { how: 'DELEGATE' as const, mandateId: actorsMandate.mandateId }
      : { how: 'RECORDED_ON_BEHALF' as const, evidence: orThrow(evidence, 'the signed mandate') };
    const data = { start: command.now, ...mandate, mandateId: newMandateId(command.id), consent };
    return accept({ type: 'DelegateAppointed', data }, ...replacedMandates(enterprise, command.data));
  },
});

const confirmMandateFields = {
  enterpriseId: enterpriseIdSchema,
  mandateId: described(idSchema, 'The mandate, as `Enterprise.mandates` lists it.'),
  personId: personIdSchema,
  identity: loginHashField,
};
type ConfirmMandateRule = Policy<FieldValues<typeof confirmMandateFields>, EnterpriseState, AppointDelegateLookups>;

/** Requires that the mandate waits, and that the actor can be the second person. */
export const isRecordedByAnother: Policy<
  { readonly mandateId: string; readonly personId: PersonId },
  EnterpriseState,
  AssociationLookups
> = ({ actor, now, data }, enterprise, known) => {
  const mandate = requireExisting(enterprise).mandates.get(data.mandateId);
  const isWaiting = mandate?.awaits !== undefined && !mandate.endedAt && mandate.personId === data.personId;
  if (!isWaiting) return noSuch('proposal');
  // An officer may confirm a mandate for themselves only if there is no third officer who could do it, and the officer
  // who recorded it never acted for the enterprise.
  const recorder = mandate.awaits;
  const isThirdOfficer = (officer: PersonId) =>
    officer !== recorder && officer !== actor && holdsOffice(known.association.state, { actor: officer, now });
  const isOwnMatter =
    data.personId === actor && (everMandated(enterprise, recorder) || listOfficers(known, now).some(isThirdOfficer));
  return secondPersonRefusal(actor, { by: recorder }) ?? (isOwnMatter ? refusal('OWN_MATTER') : undefined);
};

/** A mandate that was asked for is confirmed only with the number that its holder was shown. */
const isFromPaper: ConfirmMandateRule = ({ data }, enterprise) =>
  requireExisting(enterprise).mandates.get(data.mandateId)?.request ? noSuch('proposal') : undefined;

export const ConfirmMandate = enterpriseCommand({
  type: 'ConfirmMandate',
  description:
    'Another person confirms that the enterprise signed a mandate, and the identity of its holder. The mandate takes effect.',
  lookups: withPerson,
  fields: confirmMandateFields,
  rules: [
    isRegistered,
    (command, enterprise, { association }) => confirmingRefusal(association.state, enterprise, command),
    isRecordedByAnother,
    isFromPaper,
    personIsKnown,
    // The actor must name the holder's login, unless the holder has a role, for which two people already checked it.
    (command, _enterprise, known) => loginRefusal(known.association.state, command, known),
  ],
  decide: ({ actor, data: { enterpriseId, mandateId, personId } }) => ({
    ...accept({ type: 'MandateConfirmed', data: { enterpriseId, mandateId } }),
    // The event is marked if an officer confirmed their own mandate.
    ...(personId === actor && byInterestedOfficer),
  }),
});

const endMandateFields = {
  enterpriseId: enterpriseIdSchema,
  mandateId: described(idSchema, 'The mandate, as `Enterprise.mandates` lists it.'),
};
type EndMandateRule = Policy<FieldValues<typeof endMandateFields>, EnterpriseState, AssociationLookups>;

/**
 * Its holder or a coordinator ends a mandate. Everybody who could confirm an unconfirmed one can reject it. But a
 * delegate can refuse a request only once.
 */
const mayEndMandate: EndMandateRule = (command, enterprise, known) => {
  const mandate = requireExisting(enterprise).mandates.get(command.data.mandateId);
  if (mandate?.personId === command.actor) return undefined;
  const awaitsConfirmation = mandate?.awaits !== undefined;
  if (awaitsConfirmation && mandate.request?.overrules) return requiresOffice(command, undefined, known);
  if (awaitsConfirmation) return confirmingRefusal(known.association.state, enterprise, command);
  return roleRefusal(known.association.state, command, ['COORDINATOR'], 'its holder');
};

const hasNotEnded: EndMandateRule = ({ data }, enterprise) => {
  const mandate = requireExisting(enterprise).mandates.get(data.mandateId);
  return mandate && mandate.endedAt === undefined ? undefined : noSuch('mandate', 'mandateId');
};

export const EndMandate = enterpriseCommand({
  type: 'EndMandate',
  description:
    'A coordinator or its holder ends a mandate. What was done under it stays valid. One person is enough: protection can’t wait, and the enterprise keeps all its own rights.',
  fields: endMandateFields,
  rules: [isRegistered, mayEndMandate, hasNotEnded],
  decide: ({ data }, enterprise) => {
    const { request, awaits } = requireExisting(enterprise).mandates.get(data.mandateId) ?? {};
    return accept({ type: 'MandateEnded', data: { ...data, ...(request && awaits && { isRequest: true }) } });
  },
});
