// Rules about the roles of the association's officers, and about the offices of consortia that replace them.
import { systemActor, type Command, type StreamState, type PersonId, type Refusal } from '@jointly/kernel';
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
 * The refusal for a person who has none of the roles. Commands on the association's own stream use it directly, and all
 * others use `requiresRole`.
 * @param others people without these roles who may do it too, as the message names them
 */
export function roleRefusal(
  association: AssociationState,
  { actor, now }: ActorAndTime,
  roles: readonly Role[],
  others?: string,
  place?: Place,
): Refusal | undefined {
  if (association.status === 'ABSENT') return noSuch('association');
  // While nobody holds a role that checks the work of others, coordinators and treasurers do its work for each other.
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
 * Whether the person's office in the consortium that owns the book does the work of one of the roles. While nobody holds
 * a role or an office that checks, those who run the consortium do its work for each other, as in the association.
 */
export function hasOfficeFor({ association, owner }: Governance, { actor, now }: ActorAndTime, roles: readonly Role[]) {
  if (!owner || !('officers' in owner.state)) return false;
  const { officers } = owner.state;
  const replaces = (role: Role, officer?: Officer) => officer && officesByRole[role]?.includes(officer.office);
  const hasNobody = (role: Role) =>
    officesByRole[role]
      ? !officers.some((officer) => replaces(role, officer) === true)
      : isVacant(grantsIn(association.state), role, now);
  const isTakenOver = checkingRoles.some((role) => roles.includes(role) && hasNobody(role));
  const wanted: readonly Role[] = isTakenOver ? [...roles, 'COORDINATOR', 'TREASURER'] : roles;
  return wanted.some((role) => replaces(role, officers.get(actor)));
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
  // A member has a cluster, but belongs to the whole association.
  const isEnterprise = typeof state === 'object' && state !== null && 'mandates' in state;
  if (isEnterprise) return [];
  const located = (state ?? {}) as Located;
  if (located.status !== 'ABSENT') {
    const { clusterId, purchaseId, roundId, assetId, saleId, campaignId, consortiumId, action } = located;
    const ids = [clusterId, purchaseId, roundId, assetId, saleId, campaignId, consortiumId, action?.id];
    return ids.flatMap((id) => id ?? []);
  }
  // For a form that is not filled in yet, the rules get data that throws an error when a missing field is read. The
  // copy returns undefined instead, so that the rule goes on.
  const input = { ...(data as Located) };
  return [input.clusterId, input.actionId].flatMap((id) => id ?? []);
}

/** The actor must have one of the roles now, and the role must reach what the command is about. */
export const requiresRole =
  (...roles: readonly Role[]): PolicyOn<AssociationLookups> =>
  (command, state, known) => {
    const place = determinePlace(state, command.data);
    if (!known.owner) return roleRefusal(known.association.state, command, roles, undefined, place);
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
 * @param others as for `roleRefusal`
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

export const isBookkeeper = requiresRole('TREASURER', 'COORDINATOR');

/** Treasurers and coordinators keep the books, unless they are cluster development agents. */
export const mayKeepBooks = [isBookkeeper, isNotClusterAgent];

/** A treasurer can void any invoice. A coordinator can also void one that waits for approval, which rejects it. */
export const mayVoidInvoice = <Action extends object>(
  findInvoice: (action: Action, id: string) => { readonly approval?: string } | undefined,
): PolicyOn<AssociationLookups>[] => [
  (command, state, known) => {
    const { invoiceId = '' } = { ...(command.data as Located) };
    const invoice = 'invoices' in (state as object) ? findInvoice(state as Action, invoiceId) : undefined;
    const awaitsApproval = invoice?.approval === 'AWAITED' || invoice?.approval === 'ASKED';
    const policy = awaitsApproval ? isBookkeeper : requiresRole('TREASURER');
    return policy(command, state, known);
  },
  isNotClusterAgent,
];
