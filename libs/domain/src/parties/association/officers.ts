// Roles in an association. A coordinator grants a role, and it takes effect once another person has confirmed it.
import { accept, optional, orThrow, recordAs, type Command, type PersonId, type Policy } from '@jointly/kernel';
import {
  holdsOffice,
  personIsKnown,
  roleRefusal,
  loginRefusal,
  loginHashField,
  officerOrDelegateRefusal,
  type EnterpriseLookups,
  type PersonLookups,
  memberIdField,
  needsSecondPerson,
  requiresOffice,
} from '../../authority';
import { secondPersonRefusal } from '../../framework/approval';
import { requireExisting } from '../../framework/existing';
import { lookUpPerson } from '../../framework/lookups';
import { refusal, noSuch } from '../../framework/refusals';
import { instantSchema, personIdSchema, reasonSchema, type FieldValues } from '../../framework/schemas';
import { enterpriseStream } from '../../framework/streams';
import { withSame } from '../../framework/replacing';
import { personIsNoDuplicate } from '../duplicates/is-duplicate';
import {
  auditScopeSchema,
  holdsRole,
  isLimited,
  limitedRoles,
  limitFields,
  roleField,
  rolesWithInterests,
  waitingGrant,
  type Role,
  type RoleGrant,
} from '../../party-states/association/roles';
import type { AssociationState } from '../../party-states/association/state';
import { onlyProposed } from '../../party-states/association/events';
import { associationCommand } from './define';

export const byCoordinator: Policy<unknown, AssociationState, unknown> = (command, association) =>
  roleRefusal(association, command, ['COORDINATOR']);

/**
 * Whether the person is the only coordinator of the whole association without an end date. Without a coordinator, the
 * association could not act.
 */
function isLastCoordinator(grants: readonly RoleGrant[], person: PersonId): boolean {
  // `awaits` is set until another person has confirmed the role. It names the person who granted it.
  const lastingCoordinators = grants.filter(
    (grant) =>
      grant.role === 'COORDINATOR' && grant.end === undefined && grant.awaits === undefined && !isLimited(grant),
  );
  return lastingCoordinators.length > 0 && lastingCoordinators.every(({ personId }) => personId === person);
}

const grantRoleFields = {
  personId: personIdSchema,
  role: roleField,
  scope: optional(auditScopeSchema, 'What an auditor may look at.'),
  ...limitFields,
  end: optional(instantSchema, 'When the role ends. Absent for no end; an auditor’s role always has one.'),
  predecessorId: optional(
    personIdSchema,
    'The person who hands this role over, such as a development agent who leaves. Their role ends when the new one takes effect.',
  ),
};
type GrantRoleInput = FieldValues<typeof grantRoleFields>;
type GrantRoleRule = Policy<GrantRoleInput, AssociationState, PersonLookups>;

const limitsFitTheRole: GrantRoleRule = ({ data: { role, scope, end, ...limits } }) => {
  if (role === 'AUDITOR' && (!scope || !end)) return refusal('AUDIT_NOT_BOUNDED');
  if (isLimited(limits) && !limitedRoles.includes(role)) return refusal('SCOPE_NOT_ALLOWED', { field: 'role' });
  if (role !== 'AUDITOR' && scope) return refusal('SCOPE_NOT_ALLOWED');
  return undefined;
};

const endsInTheFuture: GrantRoleRule = ({ now, data: { end } }) =>
  end !== undefined && end <= now ? refusal('ENDS_IN_THE_PAST') : undefined;

/**
 * A cluster development agent (CDA) must be impartial. So an agent can't get one of the `rolesWithInterests`, and a
 * person who has one can't become an agent.
 */
function listConflictingRoles(role: Role): readonly Role[] {
  if (role === 'CDA') return rolesWithInterests;
  return rolesWithInterests.includes(role) ? ['CDA'] : [];
}

/** The person must hold no role that conflicts with the new one. */
const staysImpartial: Policy<Pick<GrantRoleInput, 'personId' | 'role'>, AssociationState, unknown> = (
  { now, data: { personId, role } },
  association,
) => {
  const conflictingRoles = listConflictingRoles(role);
  return holdsRole(requireExisting(association).grants, personId, conflictingRoles, now, 'ANYWHERE')
    ? refusal('CDA_IS_IMPARTIAL')
    : undefined;
};

type GrantTerms = Omit<RoleGrant, 'scope' | 'awaits'>;

/**
 * The association must keep a coordinator whose role has no end date and is not limited to some clusters or joint
 * actions. So a role with an end or limits can't replace the role of the last such coordinator.
 */
const aLastingCoordinatorStays: Policy<GrantTerms, AssociationState, unknown> = ({ data }, association) => {
  const { personId, role, end, predecessorId = personId, ...limits } = data;
  const isRestricted = end !== undefined || isLimited(limits);
  if (role !== 'COORDINATOR' || !isRestricted) return undefined;
  const { grants } = requireExisting(association);
  const replacesLastCoordinator = isLastCoordinator(grants, personId) || isLastCoordinator(grants, predecessorId);
  return replacesLastCoordinator ? refusal('LAST_COORDINATOR') : undefined;
};

const predecessorHoldsRole: GrantRoleRule = ({ now, data: { personId, role, predecessorId } }, association) => {
  if (predecessorId === undefined) return undefined;
  const isHeldByAnother =
    predecessorId !== personId &&
    holdsRole(requireExisting(association).grants, predecessorId, [role], now, 'ANYWHERE');
  return isHeldByAnother ? undefined : refusal('ROLE_NOT_HELD', { field: 'predecessorId' });
};

export const GrantRole = associationCommand({
  type: 'GrantRole',
  description:
    'A coordinator gives a person a role, or gives it again with another end or scope. It takes effect once another person has confirmed it.',
  lookups: lookUpPerson,
  fields: grantRoleFields,
  rules: [
    byCoordinator,
    personIsKnown,
    personIsNoDuplicate,
    limitsFitTheRole,
    endsInTheFuture,
    predecessorHoldsRole,
    staysImpartial,
    aLastingCoordinatorStays,
  ],
  decide: ({ data }) => accept({ type: 'RoleGranted', data: { ...data, awaitsConfirmation: true } }),
});

/**
 * Returns the stream of the member that the sender acts for. A lookup can't be left out, so without a `memberId` it
 * names the id "none", which no enterprise has.
 */
export const lookUpMember = ({ association, data }: Pick<Command<{ memberId?: string }>, 'association' | 'data'>) => ({
  enterprise: enterpriseStream(association, data.memberId ?? 'none'),
});

const confirmRoleFields = {
  personId: personIdSchema,
  role: roleField,
  identity: loginHashField,
  ...memberIdField,
};
type ConfirmRoleLookups = PersonLookups & EnterpriseLookups;
type ConfirmRoleRule = Policy<FieldValues<typeof confirmRoleFields>, AssociationState, ConfirmRoleLookups>;

/** The confirming person must have a role, or be the delegate of a member for which the granting person never acted. */
const isSecondPerson: ConfirmRoleRule = (command, association, { enterprise: { state: member } }) => {
  if (association.status === 'ABSENT') return noSuch('association');
  const grantedBy = waitingGrant(association.grants, command.data)?.awaits;
  return officerOrDelegateRefusal(association, member, command, grantedBy);
};

/** The role must wait for confirmation. Neither the person who granted it nor the person who gets it may confirm it. */
const isProposedByAnother: ConfirmRoleRule = ({ actor, data }, association) => {
  const grantedBy = waitingGrant(requireExisting(association).grants, data)?.awaits;
  const proposalOrRefusal = grantedBy ? { by: grantedBy } : noSuch('proposal');
  const proposerRefusal = secondPersonRefusal(actor, proposalOrRefusal);
  if (proposerRefusal) return proposerRefusal;
  return actor === data.personId ? refusal('OWN_MATTER') : undefined;
};

/** Checks again that a lasting coordinator stays, since other coordinators may have left since the role was granted. */
const aCoordinatorStillStays: ConfirmRoleRule = (command, association, known) => {
  const data = orThrow(waitingGrant(requireExisting(association).grants, command.data), 'the waiting grant');
  return aLastingCoordinatorStays({ ...command, data }, association, known);
};

const loginIsKnown: ConfirmRoleRule = (command, association, known) => loginRefusal(association, command, known);

export const ConfirmRole = associationCommand({
  type: 'ConfirmRole',
  description:
    'Another person confirms a role that a coordinator gave, and the identity of its holder. The role takes effect.',
  lookups: (command) => ({ ...lookUpPerson(command), ...lookUpMember(command) }),
  fields: confirmRoleFields,
  rules: [
    isSecondPerson,
    isProposedByAnother,
    personIsKnown,
    personIsNoDuplicate,
    loginIsKnown,
    staysImpartial,
    aCoordinatorStillStays,
  ],
  decide: ({ data: { personId, role } }) => accept({ type: 'RoleConfirmed', data: { personId, role } }),
});

const revokeRoleFields = {
  personId: personIdSchema,
  role: roleField,
  onlyProposed,
  reason: optional(reasonSchema, 'Why the role is revoked. Stored encrypted.'),
};
type RevokeRoleInput = FieldValues<typeof revokeRoleFields>;
type RevokeRoleRule = Policy<RevokeRoleInput, AssociationState, PersonLookups>;

/** Whether the person would lose a role that is in force, and not only one that is proposed. */
const endsRole = (association: AssociationState, { now, data }: Command<RevokeRoleInput>): boolean =>
  !data.onlyProposed && holdsRole(requireExisting(association).grants, data.personId, [data.role], now, 'ANYWHERE');

/** Everybody can resign. An unconfirmed role can be rejected by every officer. */
const mayRevoke: RevokeRoleRule = (command, association, known) => {
  if (command.actor === command.data.personId) return undefined;
  const isRejectionByOfficer =
    holdsOffice(association, command) &&
    waitingGrant(requireExisting(association).grants, command.data) !== undefined &&
    !endsRole(association, command);
  return isRejectionByOfficer ? undefined : byCoordinator(command, association, known);
};

const roleIsHeld: RevokeRoleRule = ({ data }, association) => {
  const { grants } = requireExisting(association);
  if (data.onlyProposed) return waitingGrant(grants, data) ? undefined : noSuch('proposal');
  return grants.some(({ personId, role }) => personId === data.personId && role === data.role)
    ? undefined
    : refusal('ROLE_NOT_HELD');
};

const anotherCoordinatorStays: RevokeRoleRule = ({ data: { personId, role, onlyProposed } }, association) => {
  if (onlyProposed || role !== 'COORDINATOR') return undefined;
  const { grants } = requireExisting(association);
  return isLastCoordinator(grants, personId) ? refusal('LAST_COORDINATOR') : undefined;
};

/** A reason is personal data, which can't be recorded about an erased person. The role itself can always be revoked. */
const reasonCanBeKept: RevokeRoleRule = ({ data: { reason } }, _association, { person }) =>
  reason !== undefined && person.state.status === 'ERASED' ? refusal('PERSON_ERASED') : undefined;

export const RevokeRole = needsSecondPerson(
  associationCommand({
    type: 'RevokeRole',
    description: 'A coordinator revokes a role, or its holder resigns. It takes two people unless the holder resigns.',
    lookups: lookUpPerson,
    fields: revokeRoleFields,
    rules: [mayRevoke, roleIsHeld, anotherCoordinatorStays, reasonCanBeKept],
    replacesWaiting: withSame('personId', 'role'),
    decide: recordAs('RoleRevoked'),
  }),
  // A second person is needed to end another person's role that is in force. The next argument says who that can be.
  (association, command) => command.actor !== command.data.personId && endsRole(association, command),
  requiresOffice,
);
