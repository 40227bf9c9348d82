// In a small association every officer is a member. If an officer has an interest in a proposal, and no other officer
// can decide on it, the delegate of another member is the second person. If nobody has an interest, and only the proposer has
// the role that decides, another coordinator or treasurer is. All rules but those on roles apply to them.
import { omit, uniq } from 'es-toolkit';
import type { Set } from 'immutable';
import {
  firstRefusal,
  optional,
  type AnyCommandDefinition,
  type Command,
  type PersonId,
  type StreamState,
  type Instant,
  type JsonObject,
} from '@jointly/kernel';
import { requireExisting } from '../framework/existing';
import { enterpriseIdSchema, objectSchema } from '../framework/schemas';
import { associationStream, enterpriseStream } from '../framework/streams';
import { isInForce } from '../party-states/association/roles';
import { everMandated, type EnterpriseState } from '../party-states/enterprise/state';
import { isDelegateOfAnother } from './confirming';
import type { AssociationLookups, EnterpriseLookups } from './parties';
import { isBookkeeper, type Governance } from './roles';

export const memberIdField = {
  memberId: optional(
    enterpriseIdSchema,
    'The member that the second person acts for, if they hold no role in the association.',
  ),
};

/** The people with a role in the association, or with an office in the consortium that owns the book. */
export function listOfficers({ association, owner }: Governance, now: Instant): PersonId[] {
  const grants = requireExisting(association.state).grants.filter((grant) => isInForce(grant, now));
  const elected = owner && 'officers' in owner.state ? owner.state.officers.keys() : [];
  return uniq([...grants.map(({ personId }) => personId), ...elected]);
}

/** Marks the events of a decision that an officer with an interest took part in, since there is no third officer. */
export const byInterestedOfficer = { lookups: { withoutThirdOfficer: 'INTERESTED_OFFICER' } };

type Lookups = AssociationLookups & Partial<EnterpriseLookups> & { readonly standIn?: StreamState<EnterpriseState> };
type Deciding = Command<{ readonly memberId?: string; readonly reason?: string; readonly opened?: JsonObject }>;
type State = { readonly custodians?: Set<PersonId> };

export const refusalsForInterest = [
  'OWN_PAYMENT',
  'OWN_MATTER',
  'FAVOURS_OWN_FIRM',
  'CONFLICT_OF_INTEREST',
  'SAME_ENTERPRISE',
];

/** Who the actor stands in as, if no officer can take this step. */
function findStandIn({ policies }: AnyCommandDefinition, command: Command, state: State, known: Lookups) {
  const { actor, now } = command;
  const member = known.standIn?.state;
  const isDelegate = member && isDelegateOfAnother(member, command);
  const keepsBooks = known.association && !known.owner && !isBookkeeper(command, state, known);
  if (!isDelegate && !keepsBooks) return undefined;
  const others = [...listOfficers(known, now), ...(state.custodians ?? [])].filter((one) => one !== actor);
  const codes = others.map(
    (one) => firstRefusal(policies, { ...command, actor: one, isSecond: true }, state, known)?.code,
  );
  if (!codes.every(Boolean)) return undefined;
  const hasOfficer = (firm?: EnterpriseState) => firm && others.some((officer) => everMandated(firm, officer));
  if (!codes.some((code) => refusalsForInterest.includes(code!)) && !hasOfficer(known.enterprise?.state))
    return keepsBooks && codes.includes('SAME_PERSON') && 'OFFICER';
  return isDelegate && !hasOfficer(member) && 'DELEGATE';
}

/** Opens a second person's step to a stand-in. Its events then say so, with the input by which it can be verified. */
export function withStandIn(step: AnyCommandDefinition): AnyCommandDefinition {
  // A step with this field has rules of its own about members' delegates.
  if (!step.isStep || step.input.properties['memberId']) return step;
  return {
    ...step,
    input: objectSchema({ ...step.input.properties, ...memberIdField }),
    lookups(command: Deciding) {
      const { association, data } = command;
      const ofMember = data.memberId && {
        association: associationStream(association),
        standIn: enterpriseStream(association, data.memberId),
      };
      return { ...ofMember, ...(step.lookups?.(command) as object) };
    },
    policies: step.policies.map((policy) => (command: Deciding, state: State, known: Lookups) => {
      const refused = policy(command, state, known);
      return refused?.code === 'NOT_PERMITTED' && findStandIn(step, command, state, known) ? undefined : refused;
    }),
    decide(command: Deciding, state: State, known: Lookups) {
      const decision = step.decide({ ...command, data: omit(command.data, ['memberId']) }, state, known);
      const lookups = { withoutThirdOfficer: 'DELEGATE', input: omit(command.data, ['reason', 'opened']) };
      const isDelegate =
        firstRefusal(step.policies, command, state, known) && findStandIn(step, command, state, known) === 'DELEGATE';
      return isDelegate ? { ...decision, lookups } : decision;
    },
  };
}
