// Rules about the roles of the association's officers, and about the offices of consortia that replace them.
// A rule (also called a policy) returns a refusal, or undefined if the actor is allowed. A "book" is a set of accounts,
// and `owner` is the consortium that owns the book of a command. `owner` is absent in the association's own book.
import {
  actionKinds,
  idFieldOf,
  systemActor,
  type Command,
  type StreamState,
  type PersonId,
  type Refusal,
} from '@jointly/kernel';
import {
  checkingRoles,
  doesWorkOf,
  holdsRole,
  isVacant,
  type Place,
  type Role,
} from '../party-states/association/roles';
import { grantsIn, type AssociationState } from '../party-states/association/state';
import type { PlatformState } from '../party-states/platform/state';
import { refusal, noSuch } from '../framework/refusals';
import type { BookOwnerState, Officer } from '../book-owner/state';
import type { Office } from '../book-owner/schemas';
import type { AssociationLookups, PolicyOn } from './parties';

export type PlatformLookups = { readonly platform: StreamState<PlatformState> };

/** The sender and the time of a command. Roles begin and end, so both are needed to check one. */
export type ActorAndTime = Pick<Command, 'actor' | 'now'>;

/**
 * Refuses an actor who has none of the roles. Commands on the association's own stream call this function directly,
 * and all other commands use `requiresRole`.
 * @param others words for the refusal's message, which name further people who may send the command
 */
export function roleRefusal(
  association: AssociationState,
  { actor, now }: ActorAndTime,
  roles: readonly Role[],
  others?: string,
  place?: Place,
): Refusal | undefined {
  if (association.status === 'ABSENT') return noSuch('association');
  // `doesWorkOf` also accepts coordinators and treasurers in place of a vacant checking role, such as inspector.
  if (doesWorkOf(association.grants, actor, roles, now, place)) return undefined;
  const roleNames = roles.map((role) => role.toLowerCase().replaceAll('_', ' ')).join(' or ');
  const roleHolder = `somebody with the role ${roleNames}`;
  return refusal('NOT_PERMITTED', { who: others ? `${others} or ${roleHolder}` : roleHolder });
}

/**
 * The offices of a consortium that replace roles of the association in the consortium's book. All other roles apply to
 * both.
 */
const officesByRole: Readonly<Partial<Record<Role, readonly Office[]>>> = {
  COORDINATOR: ['CHAIR', 'MANAGER'],
  TREASURER: ['TREASURER'],
  AWARD_COMMITTEE: ['BOARD'],
};

/** The states of the association and, in the book of a consortium, of the consortium. */
export interface Governance {
  readonly association: { readonly state: AssociationState };
  readonly owner?: { readonly state: BookOwnerState } | undefined;
}

/** The person's office in the consortium that owns the book. */
export const officeIn = (owner: Governance['owner'], person: PersonId): Office | undefined =>
  owner && 'officers' in owner.state ? owner.state.officers.get(person)?.office : undefined;

/**
 * Whether the actor holds an office in the book's consortium that replaces one of the roles. Some roles check the work
 * of others: inspector, verifier and award committee. If such a role is asked for and nobody holds it (or the office
 * that replaces it), the consortium's chair, manager and treasurer are accepted in its place.
 */
export function hasOfficeFor({ association, owner }: Governance, { actor, now }: ActorAndTime, roles: readonly Role[]) {
  if (!owner || !('officers' in owner.state)) return false;
  const { officers } = owner.state;
  const officerReplacesRole = (role: Role, officer?: Officer): boolean => {
    const replacingOffices = officesByRole[role] ?? [];
    return officer !== undefined && replacingOffices.includes(officer.office);
  };
  const isUnfilled = (role: Role): boolean => {
    const isReplacedByOffice = officesByRole[role] !== undefined;
    if (isReplacedByOffice) return !officers.some((officer) => officerReplacesRole(role, officer));
    return isVacant(grantsIn(association.state), role, now);
  };
  const needsUnfilledCheckingRole = checkingRoles.some((role) => roles.includes(role) && isUnfilled(role));
  const acceptedRoles: readonly Role[] = needsUnfilledCheckingRole ? [...roles, 'COORDINATOR', 'TREASURER'] : roles;
  return acceptedRoles.some((role) => officerReplacesRole(role, officers.get(actor)));
}

/** Whether the person has one of the roles or, in the book of a consortium, the office that replaces it. */
export function hasRoleOrOffice(
  { association, owner }: Governance,
  { actor, now }: ActorAndTime,
  roles: readonly Role[],
  place?: Place,
): boolean {
  // After the end of a consortium, the association's officers help to close its accounts, since the last members may
  // not handle payments to their own firm.
  const hasOfficers = owner && owner.state.status !== 'DISSOLVED';
  const applicableRoles = hasOfficers ? roles.filter((role) => !officesByRole[role]) : roles;
  const hasRole = doesWorkOf(grantsIn(association.state), actor, applicableRoles, now, place);
  return hasRole || hasOfficeFor({ association, owner }, { actor, now }, roles);
}

const actionIdFields = actionKinds.map(idFieldOf);

/** The fields of a state or of a command's input that say which cluster and joint action it belongs to. */
interface Located {
  readonly status?: string;
  readonly action?: { readonly id: string };
  readonly [id: `${string}Id`]: string | undefined;
}

/**
 * Returns the ids of the joint action and the cluster that a command is about, since a role can be limited to these.
 * The ids come from the state. If the state does not exist yet, they come from the input of the command.
 */
export function determinePlace(state: unknown, data: unknown): Place {
  // An enterprise's state has a `clusterId` too, but a role that is limited to that cluster does not cover the member.
  const isEnterprise = typeof state === 'object' && state !== null && 'mandates' in state;
  if (isEnterprise) return [];
  const stateFields = (state ?? {}) as Located;
  if (stateFields.status !== 'ABSENT') {
    const ids = [stateFields.clusterId, ...actionIdFields.map((field) => stateFields[field]), stateFields.action?.id];
    return ids.filter((id) => typeof id === 'string');
  }
  // Rules are also run before a form is filled in, to find out who may use it. `data` is then a proxy that throws when
  // a missing field is read. A plain copy returns undefined instead, so that the rule goes on.
  const input = { ...(data as Located) };
  return [input.clusterId, input.actionId].flatMap((id) => id ?? []);
}

/** The actor must have one of the roles now, and the role must cover the command's cluster or joint action. */
export const requiresRole =
  (...roles: readonly Role[]): PolicyOn<AssociationLookups> =>
  (command, state, known) => {
    const place = determinePlace(state, command.data);
    const isAssociationsBook = known.owner === undefined;
    const noOtherSenders = undefined;
    if (isAssociationsBook) return roleRefusal(known.association.state, command, roles, noOtherSenders, place);
    return hasRoleOrOffice(known, command, roles, place)
      ? undefined
      : refusal('NOT_PERMITTED', { who: 'an officer of the consortium' });
  };

export const isClusterAgent = (association: AssociationState, { actor, now }: ActorAndTime): boolean =>
  holdsRole(grantsIn(association), actor, ['CDA'], now, 'ANYWHERE');

/** The actor must not be a cluster development agent, who has to be impartial. */
export const isNotClusterAgent: PolicyOn<AssociationLookups> = (command, _state, { association }) =>
  isClusterAgent(association.state, command) ? refusal('CDA_IS_IMPARTIAL') : undefined;

/**
 * The actor must be an operator, who runs the installation, or the installation itself, which enters the first
 * operator.
 */
export const operatorRefusal = (platform: PlatformState, { actor }: Pick<Command, 'actor'>): Refusal | undefined =>
  actor === systemActor || platform.operators.includes(actor)
    ? undefined
    : refusal('NOT_PERMITTED', { who: 'an operator of the installation' });

export const requiresOperator: PolicyOn<PlatformLookups> = (command, _state, { platform }) =>
  operatorRefusal(platform.state, command);

/**
 * A coordinator enters people. Before the association is founded, an operator does this. Operators have no rights in
 * the association later.
 * @param others words for the refusal's message, which name further people who may send the command
 */
export const administersPeople =
  (others?: string): PolicyOn<AssociationLookups & PlatformLookups> =>
  (command, _state, { association, platform }) =>
    association.state.status === 'ABSENT'
      ? operatorRefusal(platform.state, command)
      : roleRefusal(association.state, command, ['COORDINATOR'], others);

/** For commands that a cluster development agent may not send, whatever other role they have. */
export const coordinatorsOnly = [requiresRole('COORDINATOR'), isNotClusterAgent];
export const coordinatorsAndTreasurers = [requiresRole('COORDINATOR', 'TREASURER'), isNotClusterAgent];

/** Refuses everybody except treasurers and coordinators. */
export const requiresBookkeeperRole = requiresRole('TREASURER', 'COORDINATOR');

/** Treasurers and coordinators keep the books, unless they are cluster development agents. */
export const mayKeepBooks = [requiresBookkeeperRole, isNotClusterAgent];

/** A treasurer can void any invoice. A coordinator can also void one that waits for approval, which rejects it. */
export const mayVoidInvoice = <Action extends object>(
  findInvoice: (action: Action, id: string) => { readonly approval?: string } | undefined,
): PolicyOn<AssociationLookups>[] => [
  (command, state, known) => {
    // The input is copied, since the input of a form that is not filled in throws when a missing field is read.
    const { invoiceId = '' } = { ...(command.data as Located) };
    const invoice = 'invoices' in (state as object) ? findInvoice(state as Action, invoiceId) : undefined;
    const awaitsApproval = invoice?.approval === 'AWAITED' || invoice?.approval === 'ASKED';
    const policy = awaitsApproval ? requiresBookkeeperRole : requiresRole('TREASURER');
    return policy(command, state, known);
  },
  isNotClusterAgent,
];
