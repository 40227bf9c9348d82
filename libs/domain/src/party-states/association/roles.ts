// The roles that people can have in an association, and when a role is in force.
import { Type, type Static } from '@sinclair/typebox';
import {
  described,
  enumSchema,
  named,
  optional,
  orThrow,
  personal,
  type Instant,
  type PersonId,
} from '@jointly/kernel';
import { idSchema, instantSchema, reasonSchema, objectSchema, type FieldValues } from '../../framework/schemas';

export const roleSchema = enumSchema('Role', 'What a person may do in an association.', {
  COORDINATOR: 'Opens and steers joint actions. Never approves an award alone.',
  TREASURER: 'Records invoices and payments. Each payment takes two people.',
  INSPECTOR: 'Inspects deliveries that somebody else recorded.',
  VERIFIER: 'Verifies baselines that somebody else declared.',
  MEDIATOR: 'Mediates disputes.',
  AWARD_COMMITTEE: 'Approves awards.',
  COMMISSION: 'Agrees to the outcome of disputes and decides on quality marks. Sees totals.',
  CDA: 'Cluster development agent. Facilitates, invites and records. Never pays, bids, votes or commits.',
  AUDITOR: 'Reads what the scope names, until an end date.',
  PROGRAMME:
    'Follows several associations. Sees totals of three members or more for quarters that are over, and no member’s figures.',
});
export type Role = Static<typeof roleSchema>;

export const roleField = described(roleSchema, 'The office, which decides what its holder may see and do.');

const auditLimits = {
  actions: optional(
    Type.Array(idSchema, { minItems: 1, maxItems: 100, uniqueItems: true }),
    'The ids of the joint actions. Absent for all joint actions of the association.',
  ),
  start: optional(instantSchema, 'Records from this time on.'),
  end: optional(instantSchema, 'Records before this time.'),
  coversLateEntries: optional(
    Type.Boolean(),
    'True to cover also what is entered after `end` and belongs to the period, and the closing of its years. An auditor needs this to recompute a closed statement.',
  ),
};

export const auditScopeSchema = named(
  'AuditScope',
  'What an auditor may look at.',
  objectSchema({ purpose: described(reasonSchema, 'Why the auditor gets access, in plain words.'), ...auditLimits }),
);

/** The scope as the event stores it. The purpose is free text and is sealed with the auditor's key. */
export const grantedScopeSchema = objectSchema({ ...auditLimits, purpose: personal(reasonSchema, 'personId') });

const idListSchema = Type.Array(idSchema, { minItems: 1, maxItems: 100, uniqueItems: true });

/** What the role of a coordinator or a development agent can be limited to. */
export const limitFields = {
  clusterIds: optional(
    idListSchema,
    'The clusters that the role of a coordinator or a development agent is limited to, with their joint actions. A role without any covers all.',
  ),
  actionIds: optional(idListSchema, 'The joint actions that the role is limited to, besides those of these clusters.'),
};
type Limits = FieldValues<typeof limitFields>;

/** Roles that can be limited. */
export const limitedRoles: readonly Role[] = ['COORDINATOR', 'CDA'];

/**
 * The joint action, the cluster or both that a right is needed for, by their ids. With `ANYWHERE`, every role counts,
 * whatever it is limited to.
 */
export type Place = readonly string[] | 'ANYWHERE';

export const isLimited = ({ clusterIds, actionIds }: Limits): boolean => Boolean(clusterIds ?? actionIds);

/** Whether a role with these limits applies to the place. A role without limits applies everywhere. */
export function covers(limits: Limits, place: Place): boolean {
  if (place === 'ANYWHERE' || !isLimited(limits)) return true;
  const permittedIds = [...(limits.clusterIds ?? []), ...(limits.actionIds ?? [])];
  return permittedIds.some((id) => place.includes(id));
}

export interface RoleGrant extends Limits {
  readonly personId: PersonId;
  readonly role: Role;
  readonly scope?: Static<typeof grantedScopeSchema>;
  /** Exclusive. */
  readonly end?: Instant;
  /** The person who granted the role, while nobody else has confirmed it. Until then it gives no rights. */
  readonly awaits?: PersonId;
  /** The person who hands the role over. That person loses the role when this grant is confirmed. */
  readonly predecessorId?: PersonId;
}

/** The role of an auditor, which allows only what its scope says. */
export type Permit = RoleGrant & { readonly scope: NonNullable<RoleGrant['scope']> };

/** Roles that a cluster development agent can't have, since an agent must be impartial. */
export const rolesWithInterests: readonly Role[] = ['COORDINATOR', 'TREASURER', 'AWARD_COMMITTEE'];

export function isInForce({ end, awaits }: Pick<RoleGrant, 'end' | 'awaits'>, now: Instant): boolean {
  const isConfirmed = awaits === undefined;
  const isBeforeEnd = end === undefined || now < end;
  return isConfirmed && isBeforeEnd;
}

/** Finds the person's permit as an auditor that is in force at this time. */
export const findAuditPermit = (grants: readonly RoleGrant[], person: PersonId, now: Instant): Permit | undefined =>
  grants.find(
    (grant): grant is Permit =>
      grant.personId === person && grant.role === 'AUDITOR' && grant.scope !== undefined && isInForce(grant, now),
  );

/** Whether a permit covers events that were recorded at this time. */
export function isWithin({ start, end }: Pick<Permit['scope'], 'start' | 'end'>, recordedAt: Instant): boolean {
  const isFromStartOn = start === undefined || start <= recordedAt;
  const isBeforeEnd = end === undefined || recordedAt < end;
  return isFromStartOn && isBeforeEnd;
}

/** Whether the person has one of the roles at this time. Without a place, roles that are limited don’t count. */
export const holdsRole = (
  grants: readonly RoleGrant[],
  person: PersonId,
  roles: readonly Role[],
  now: Instant,
  place: Place = [],
): boolean =>
  grants.some(
    (grant) => grant.personId === person && roles.includes(grant.role) && isInForce(grant, now) && covers(grant, place),
  );

/** Roles that check what somebody else did. */
export const checkingRoles: readonly Role[] = ['INSPECTOR', 'VERIFIER', 'AWARD_COMMITTEE'];

export const isVacant = (grants: readonly RoleGrant[], role: Role, now: Instant): boolean =>
  !grants.some((grant) => grant.role === role && isInForce(grant, now));

/**
 * Whether the person may do the work of one of the roles. While one of the `checkingRoles` is vacant, coordinators and
 * treasurers stand in for it. So two people can run everything, and still nobody checks their own work.
 */
export function doesWorkOf(
  grants: readonly RoleGrant[],
  person: PersonId,
  roles: readonly Role[],
  now: Instant,
  place?: Place,
): boolean {
  const isTakenOver = checkingRoles.some((role) => roles.includes(role) && isVacant(grants, role, now));
  return holdsRole(grants, person, isTakenOver ? [...roles, 'COORDINATOR', 'TREASURER'] : roles, now, place);
}

type Grants = readonly RoleGrant[];
type HeldRole = Pick<RoleGrant, 'personId' | 'role'>;

const isSameRole = ({ personId, role }: HeldRole, grant: HeldRole): boolean =>
  grant.personId === personId && grant.role === role;

/** Removes the person's grants of this role. With `onlyProposed`, only an unconfirmed grant is removed. */
export const withoutRole = (grants: Grants, heldRole: HeldRole & { readonly onlyProposed?: true }): Grants =>
  grants.filter((grant) => {
    if (!isSameRole(heldRole, grant)) return true;
    const isConfirmed = grant.awaits === undefined;
    return heldRole.onlyProposed && isConfirmed;
  });

/**
 * Adds a grant, which replaces the person's earlier grant of the same role. If the new grant awaits confirmation, the
 * confirmed earlier grant stays beside it, and applies until then.
 */
export function withRole(
  grants: Grants,
  { awaitsConfirmation, ...grant }: RoleGrant & { readonly awaitsConfirmation?: true },
  grantedBy: PersonId,
): Grants {
  if (!awaitsConfirmation) return [...withoutRole(grants, grant), grant];
  return [...withoutRole(grants, { ...grant, onlyProposed: true }), { ...grant, awaits: grantedBy }];
}

export const waitingGrant = (grants: Grants, heldRole: HeldRole): RoleGrant | undefined =>
  grants.find((grant) => grant.awaits !== undefined && isSameRole(heldRole, grant));

/** The confirmed role replaces the person's earlier grant of that role, and the predecessor's, if there is one. */
export function withConfirmedRole(grants: Grants, heldRole: HeldRole): Grants {
  const { awaits: _, predecessorId, ...grant } = orThrow(waitingGrant(grants, heldRole), 'the waiting grant');
  const withoutPredecessor = predecessorId
    ? withoutRole(grants, { personId: predecessorId, role: heldRole.role })
    : grants;
  return [...withoutRole(withoutPredecessor, heldRole), grant];
}

export const holdsAnyRole = (grants: Grants, person: PersonId, now: Instant): boolean =>
  grants.some((grant) => grant.personId === person && isInForce(grant, now));
