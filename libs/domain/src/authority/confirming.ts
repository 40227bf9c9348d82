// The rules about who may confirm what another person entered.
// One person alone could enter people, papers and firms that don't exist. So a second person confirms every entry that
// binds a member, and every person who is to check the coordinators. Two people must have confirmed this second person.
// Each rule returns a refusal, or undefined if the actor is allowed.
import type { Command, PersonId, Policy } from '@jointly/kernel';
import type { ByEnterprise } from '../framework/lookups';
import { refusal } from '../framework/refusals';
import { holdsRole, type Place, type Role } from '../party-states/association/roles';
import { grantsIn, type AssociationState } from '../party-states/association/state';
import { actsFor, everMandated, isMember, type EnterpriseState } from '../party-states/enterprise/state';
import {
  hasThisLogin,
  type AssociationLookups,
  type MemberLookups,
  type PersonLookups,
  type PolicyOn,
} from './parties';
import { officeIn, determinePlace, type ActorAndTime } from './roles';

/** All roles except those that only allow reading. */
export const offices: readonly Role[] = [
  'COORDINATOR',
  'TREASURER',
  'INSPECTOR',
  'VERIFIER',
  'MEDIATOR',
  'AWARD_COMMITTEE',
  'COMMISSION',
  'CDA',
];

/**
 * Whether the person has one of these roles. A role that is limited to a cluster or a joint action counts only if
 * `place` includes it.
 */
export const holdsOffice = (association: AssociationState, { actor, now }: ActorAndTime, place?: Place): boolean =>
  holdsRole(grantsIn(association), actor, offices, now, place);

/** Whether the actor is a delegate of this member, and the proposer never acted for this member. */
export const isDelegateOfAnother = (member: EnterpriseState, { actor, now }: ActorAndTime, proposer?: PersonId) =>
  isMember(member) && actsFor(member, actor, now) && !(proposer && everMandated(member, proposer));

/** Refuses a person who has no role in the association and is not a delegate of another member either. */
export const officerOrDelegateRefusal = (
  association: AssociationState,
  member: EnterpriseState,
  actorAndTime: ActorAndTime,
  proposer?: PersonId,
) =>
  holdsOffice(association, actorAndTime) || isDelegateOfAnother(member, actorAndTime, proposer)
    ? undefined
    : refusal('NOT_PERMITTED', { who: 'somebody with a role in the association, or a delegate of another member' });

/** The actor must have one of these roles, or an office in the consortium that owns the book. */
export const requiresOffice: PolicyOn<AssociationLookups> = (command, state, { association, owner }) =>
  holdsOffice(association.state, command, determinePlace(state, command.data)) || officeIn(owner, command.actor)
    ? undefined
    : refusal('NOT_PERMITTED', { who: 'somebody with a role in the association' });

/**
 * Refuses the confirmation of a person if the actor states another login than the one recorded for that person. The
 * check is skipped for a person who has a role, since two people have checked that person's login already.
 */
export function loginRefusal(
  association: AssociationState,
  command: Command<{ readonly personId: PersonId; readonly identity: string }>,
  known: PersonLookups,
) {
  const personHasRole = holdsOffice(association, { actor: command.data.personId, now: command.now });
  if (personHasRole) return undefined;
  const unusedState = undefined;
  return hasThisLogin(command, unusedState, known);
}

/** The refusal for a person who may not confirm what a coordinator recorded about the enterprise. */
export const confirmingRefusal = (
  association: AssociationState,
  enterprise: EnterpriseState,
  actorAndTime: ActorAndTime,
) =>
  holdsOffice(association, actorAndTime) || actsFor(enterprise, actorAndTime.actor, actorAndTime.now)
    ? undefined
    : refusal('NOT_PERMITTED', { who: 'somebody with a role in the association, or by the enterprise’s own delegate' });

/**
 * The actor must be allowed to confirm what was recorded about the enterprise. In a consortium's book, the consortium's
 * officers are allowed too.
 */
export const mayConfirmRecorded: Policy<ByEnterprise, unknown, MemberLookups> = (
  command,
  _state,
  { association, enterprise, owner },
) => (officeIn(owner, command.actor) ? undefined : confirmingRefusal(association.state, enterprise.state, command));
