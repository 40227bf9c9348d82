// Lets a record, its correction or its withdrawal wait for the approvals that `findMissingApprovals` asks for. If no
// officer can give the impartial one, `withStandIn` asks another member's delegate, after the other officer. A record
// is a joint action that was entered afterwards.
import {
  accept,
  lookUpFurther,
  type AnyCommandDefinition,
  type AssociationId,
  type Command,
  type CommandDefinition,
  type DomainEvent,
  type EnterpriseId,
  type Policy,
} from '@jointly/kernel';
import {
  byInterestedOfficer,
  isNotClusterAgent,
  needsSecondPerson,
  requiresBookkeeperRole,
  requiresRole,
  type AssociationLookups,
} from '../../authority';
import { requireExisting } from '../../framework/existing';
import { withAnyInput } from '../../framework/replacing';
import { keepingReason } from '../../authority/keeping-reason';
import { enterpriseStream } from '../../framework/streams';
import type { EnterpriseState } from '../../party-states/enterprise/state';
import { listConcernedMembers } from './interests';
import { refusal } from './refusals';
import { withApproval, type RecordedAction, type RecordedActionState } from './state';
import type { RecordChange } from './statement';
import { findFirmsIn, findMissingApprovals, findWaitingRecord, hasStake } from './waiting';

/** Returns the states of these enterprises by their ids. @throws LookupsMissing */
export const lookUpMembers = (association: AssociationId, ids: readonly EnterpriseId[], known: AssociationLookups) =>
  lookUpFurther<EnterpriseState>(known, Object.fromEntries(ids.map((id) => [id, enterpriseStream(association, id)])));

/** Returns the function that lists the members in a change for which a person ever acted. */
export function lookUpFirms(association: AssociationId, change: RecordChange, known: AssociationLookups) {
  const members = lookUpMembers(association, listConcernedMembers(change), known);
  return findFirmsIn(change, (id) => members[id]?.state);
}

type RolePolicy = Policy<unknown, RecordedActionState, AssociationLookups>;

/** A correction may move a record to another cluster. A limited role must then cover both clusters. */
const inBothClusters =
  (requires: RolePolicy): RolePolicy =>
  (command, state, known) => {
    const { clusterId } = { ...(command.data as { readonly clusterId?: string }) };
    const isMoved = state.status !== 'ABSENT' && clusterId !== undefined && clusterId !== state.clusterId;
    return requires(command, state, known) ?? (isMoved ? requires(command, { ...state, clusterId }, known) : undefined);
  };

const bookkeeperRefusal = inBothClusters(requiresBookkeeperRole);
const awardRoleRefusal = inBothClusters(requiresRole('COORDINATOR', 'TREASURER', 'AWARD_COMMITTEE'));

/**
 * Who may approve or reject the waiting change: a coordinator or treasurer, or also the award committee if several
 * approvals are needed. Nobody approves twice. If only the impartial approval is missing, people with a stake are
 * refused. Like every policy, this returns a refusal, or undefined if the person may go on.
 */
const mayDecide: RolePolicy = (command, state, known) => {
  const { association, actor } = command;
  const waiting = known.association.state.status === 'ACTIVE' && findWaitingRecord(state, known.association.state);
  const requiresDecidingRole = waiting && waiting.approvalsNeeded > 1 ? awardRoleRefusal : bookkeeperRefusal;
  const roleRefusal = isNotClusterAgent(command, state, known) ?? requiresDecidingRole(command, state, known);
  if (!waiting || waiting.approvedBy.length === 0) return roleRefusal;
  const { proposal, change, approvedBy } = waiting;
  // Once its proposer has lost the role, a change can only be rejected. Any officer may do that, so nobody stands in.
  if (bookkeeperRefusal({ ...command, actor: proposal.by, now: proposal.at }, state, known)) return roleRefusal;
  const firmsOf = lookUpFirms(association, change, known);
  const { officersNeeded, isComplete } = findMissingApprovals(waiting, firmsOf);
  // The rules ask for fewer approvals by now. An earlier approver may then complete the change.
  if (isComplete) return roleRefusal;
  if (approvedBy.includes(actor)) return refusal(officersNeeded > 0 ? 'ALREADY_APPROVED' : 'OWN_MATTER');
  return officersNeeded === 0 && hasStake(actor, waiting, firmsOf) ? refusal('OWN_MATTER') : roleRefusal;
};

/** Lets an approval take effect only if it is the last one needed. The decision then finds all in `approvedBy`. */
const countingApprovals = (approve: AnyCommandDefinition): AnyCommandDefinition => ({
  ...approve,
  decide(command: Command<{ readonly changeId: string }>, record: RecordedAction, known: AssociationLookups) {
    const approved = withApproval(record, command.actor);
    const waiting = findWaitingRecord(approved, requireExisting(known.association.state));
    if (!waiting) throw new RangeError(`No change waits in ${record.recordId}.`);
    const firmsOf = lookUpFirms(command.association, waiting.change, known);
    if (!findMissingApprovals(waiting, firmsOf).isComplete) {
      const data = { recordId: record.recordId, changeId: command.data.changeId };
      return accept({ type: 'RecordPartlyApproved', data });
    }
    const areAllInterested = approved.approvedBy.every((approver) => firmsOf(approver).length > 0);
    return { ...approve.decide(command, approved, known), ...(areAllInterested && byInterestedOfficer) };
  },
});

/** Makes a command on a record wait for all its approvals. It replaces what its sender had proposed before. */
export function waitingForApprovals<Data, Known extends AssociationLookups, E extends DomainEvent>(
  definition: CommandDefinition<Data, RecordedActionState, Known, E>,
  mayApprove: Policy<Data, RecordedActionState, Known>,
): CommandDefinition<Data, RecordedActionState, Known> {
  const waiting = needsSecondPerson({ ...definition, replacesWaiting: withAnyInput }, () => true, mayApprove);
  // The steps are the commands that approve and reject. Only the rejection has `findProposer`.
  const steps = (waiting.steps ?? []).map((step) =>
    step.findProposer ? keepingReason(step, 'recordId') : countingApprovals(step),
  );
  return { ...waiting, steps };
}

/** Like `waitingForApprovals`, for the commands of officers. */
export const needsApprovals = <Data, Known extends AssociationLookups, E extends DomainEvent>(
  definition: CommandDefinition<Data, RecordedActionState, Known, E>,
) =>
  waitingForApprovals<Data, Known, E>(
    { ...definition, policies: [bookkeeperRefusal, ...definition.policies] },
    mayDecide,
  );
