// Lets a proposer withdraw their own proposal, by sending the command that rejects it. The rules about who may be the
// second person are waived for the proposer, since a proposal has no effect yet.
import {
  isAllowed,
  systemActor,
  type AnyCommandDefinition,
  type Command,
  type PersonId,
  type Refusal,
} from '@jointly/kernel';
import { actsFor } from '../party-states/enterprise/state';
import type { AssociationLookups, EnterpriseLookups } from './parties';
import { requiresBookkeeperRole } from './roles';
import { listOfficers, refusalsForInterest } from './stand-in';

type Lookups = AssociationLookups & Partial<EnterpriseLookups>;
type People = { has(person: PersonId): boolean };
type State = { readonly status?: string; readonly custodians?: People; readonly officers?: People };

const refusalsOfPerson = [
  ...refusalsForInterest,
  'NOT_PERMITTED',
  'SAME_PERSON',
  'TAKES_PART',
  'CDA_IS_IMPARTIAL',
  'OFFICER_NEEDED',
];

/** Whether a command is refused because of who sends it, and not because of what it would do. */
export const isRefusalOfPerson = ({ code }: Refusal): boolean => refusalsOfPerson.includes(code);

/** Whether the proposer still has a role or an office, or the proposal is about them or their enterprise. */
function isStillInvolved(proposer: PersonId, { now, data }: Command, state: State, known: Lookups): boolean {
  if (state.custodians?.has(proposer) || state.officers?.has(proposer)) return true;
  if (data['personId'] === proposer || data['subjectId'] === proposer) return true;
  if (known.enterprise && actsFor(known.enterprise.state, proposer, now)) return true;
  return listOfficers(known, now).includes(proposer);
}

/**
 * Opens a rejecting command to the proposer. Once the proposer has left, a coordinator or treasurer who has no interest
 * in the matter can reject the proposal, whatever role its approval takes.
 */
export function withWithdrawal(reject: AnyCommandDefinition): AnyCommandDefinition {
  const { findProposer } = reject;
  if (!findProposer) return reject;
  /** Whether this refusal does not apply to the sender. */
  function isWaived(refusal: Refusal, sentCommand: Command, state: State, known: Lookups): boolean {
    // `isSecond` asks whether the sender could be the second person. Withdrawing does not count as that.
    if (sentCommand.isSecond) return false;
    if (!isRefusalOfPerson(refusal)) return false;
    if (state.status === 'ABSENT' || !known.association) return false;
    // Rules are also run before a form is filled in, to find out who may use it. `data` is then a proxy that throws
    // when a missing field is read. A plain copy returns undefined instead.
    const command = { ...sentCommand, data: { ...sentCommand.data } };
    const proposer = findProposer?.(state, command.data);
    if (proposer === undefined || proposer === systemActor) return false;
    if (isStillInvolved(proposer, command, state, known)) return proposer === command.actor;
    // The proposer has left. A sender who only lacks the deciding role may reject, if they keep the books.
    if (refusal.code !== 'NOT_PERMITTED') return false;
    return isAllowed(requiresBookkeeperRole(command, state, known));
  }
  return {
    ...reject,
    policies: reject.policies.map((policy) => (command: Command, state: State, known: Lookups) => {
      const refusal = policy(command, state, known);
      return refusal && isWaived(refusal, command, state, known) ? undefined : refusal;
    }),
  };
}
