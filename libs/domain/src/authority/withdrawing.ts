// Whoever entered a proposal can withdraw it, by the command with which others reject it. That takes neither the role
// of a second person nor their impartiality, since a proposal has no effect yet.
import { systemActor, type AnyCommandDefinition, type Command, type PersonId, type Refusal } from '@jointly/kernel';
import { actsFor } from '../party-states/enterprise/state';
import type { AssociationLookups, EnterpriseLookups } from './parties';
import { isBookkeeper } from './roles';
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
  function isWaived(refused: Refusal, sent: Command, state: State, known: Lookups): boolean {
    if (sent.isSecond || !isRefusalOfPerson(refused) || state.status === 'ABSENT' || !known.association) return false;
    // The input of a form that is not filled in throws when a missing field is read. Its copy does not.
    const command = { ...sent, data: { ...sent.data } };
    const proposer = findProposer?.(state, command.data);
    if (proposer === undefined || proposer === systemActor) return false;
    if (isStillInvolved(proposer, command, state, known)) return proposer === command.actor;
    // A policy returns a refusal, so `!isBookkeeper(…)` means that the sender is a coordinator or a treasurer.
    return refused.code === 'NOT_PERMITTED' && !isBookkeeper(command, state, known);
  }
  return {
    ...reject,
    policies: reject.policies.map((policy) => (command: Command, state: State, known: Lookups) => {
      const refused = policy(command, state, known);
      return refused && isWaived(refused, command, state, known) ? undefined : refused;
    }),
  };
}
