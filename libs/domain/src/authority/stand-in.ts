// Lets somebody stand in as the second person, when no officer can approve or reject a proposal. (A "step" is such an
// approving or rejecting command.) This happens in a small association, where every officer is also a member:
// - If an officer has an interest in the proposal, the delegate of another member stands in.
// - If nobody has an interest, and only the proposer has the role that decides, another coordinator or treasurer does.
// A stand-in needs no role for the step. All other rules apply to them.
import { omit, uniq } from 'es-toolkit';
import type { Set } from 'immutable';
import {
  firstRefusal,
  isAllowed,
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
import { requiresBookkeeperRole, type Governance } from './roles';

export const memberIdField = {
  memberId: optional(
    enterpriseIdSchema,
    'The member that the second person acts for, if they hold no role in the association.',
  ),
};

/** The people with a role in the association, or with an office in the consortium that owns the book. */
export function listOfficers({ association, owner }: Governance, now: Instant): PersonId[] {
  const grants = requireExisting(association.state).grants.filter((grant) => isInForce(grant, now));
  const consortiumOfficers = owner && 'officers' in owner.state ? owner.state.officers.keys() : [];
  return uniq([...grants.map(({ personId }) => personId), ...consortiumOfficers]);
}

/**
 * Spread this into a decision that an officer with an interest took part in, because no third officer exists. The
 * `lookups` of a decision are recorded with its events.
 */
export const byInterestedOfficer = { lookups: { withoutThirdOfficer: 'INTERESTED_OFFICER' } };

/** `standIn` is the member that the actor names in `memberId`, and claims to be a delegate of. */
type Lookups = AssociationLookups & Partial<EnterpriseLookups> & { readonly standIn?: StreamState<EnterpriseState> };
type StepCommand = Command<{
  readonly memberId?: string;
  readonly reason?: string;
  readonly opened?: JsonObject;
  readonly invitedIds?: readonly string[];
}>;
type State = { readonly custodians?: Set<PersonId> };

/** The codes with which a person is refused because they have an interest in the matter. */
export const refusalsForInterest = [
  'OWN_PAYMENT',
  'OWN_MATTER',
  'FAVOURS_OWN_FIRM',
  'CONFLICT_OF_INTEREST',
  'SAME_ENTERPRISE',
];

type StandIn = 'OFFICER' | 'DELEGATE';

/** Finds the capacity in which the actor may stand in. It is undefined while another officer can take this step. */
function findStandIn(step: AnyCommandDefinition, command: Command, state: State, known: Lookups): StandIn | undefined {
  const { actor, now } = command;
  const member = known.standIn?.state;
  const isDelegate = member && isDelegateOfAnother(member, command);
  const isInAssociationBook = known.association && !known.owner;
  const keepsBooks = isInAssociationBook && isAllowed(requiresBookkeeperRole(command, state, known));
  if (!isDelegate && !keepsBooks) return undefined;

  const officers = [...listOfficers(known, now), ...(state.custodians ?? [])];
  const otherOfficers = officers.filter((officer) => officer !== actor);
  // The step's rules are tried for each other officer. With `isSecond`, the proposer is refused as `SAME_PERSON`.
  const refusalCodes = otherOfficers.map(
    (officer) => firstRefusal(step.policies, { ...command, actor: officer, isSecond: true }, state, known)?.code,
  );
  const areAllRefused = refusalCodes.every((code) => code !== undefined);
  if (!areAllRefused) return undefined;

  const isFirmOfOfficer = (firm?: EnterpriseState) =>
    firm !== undefined && otherOfficers.some((officer) => everMandated(firm, officer));
  const officerHasInterest =
    refusalCodes.some((code) => refusalsForInterest.includes(code)) || isFirmOfOfficer(known.enterprise?.state);
  if (officerHasInterest) {
    const isIndependentDelegate = isDelegate && !isFirmOfOfficer(member);
    return isIndependentDelegate ? 'DELEGATE' : undefined;
  }
  const onlyProposerHasRole = refusalCodes.includes('SAME_PERSON');
  return keepsBooks && onlyProposerHasRole ? 'OFFICER' : undefined;
}

/** Opens a step to a stand-in. If a delegate stands in, the events say so and keep the input for later verification. */
export function withStandIn(step: AnyCommandDefinition): AnyCommandDefinition {
  if (!step.isStep) return step;
  const hasOwnRulesForDelegates = step.input.properties['memberId'] !== undefined;
  if (hasOwnRulesForDelegates) return step;
  return {
    ...step,
    input: objectSchema({ ...step.input.properties, ...memberIdField }),
    lookups(command: StepCommand) {
      const { association, data } = command;
      const memberLookups = data.memberId && {
        association: associationStream(association),
        standIn: enterpriseStream(association, data.memberId),
      };
      return { ...memberLookups, ...(step.lookups?.(command) as object) };
    },
    policies: step.policies.map((policy) => (command: StepCommand, state: State, known: Lookups) => {
      const refusal = policy(command, state, known);
      const lacksRole = refusal?.code === 'NOT_PERMITTED';
      if (!lacksRole) return refusal;
      const mayStandIn = findStandIn(step, command, state, known) !== undefined;
      return mayStandIn ? undefined : refusal;
    }),
    decide(command: StepCommand, state: State, known: Lookups) {
      const decision = step.decide({ ...command, data: omit(command.data, ['memberId']) }, state, known);
      const isUsuallyRefused = firstRefusal(step.policies, command, state, known) !== undefined;
      const delegateStandsIn = isUsuallyRefused && findStandIn(step, command, state, known) === 'DELEGATE';
      if (!delegateStandsIn) return decision;
      const inputWithoutPersonalFields = omit(command.data, ['reason', 'opened', 'invitedIds']);
      return { ...decision, lookups: { withoutThirdOfficer: 'DELEGATE', input: inputWithoutPersonalFields } };
    },
  };
}
