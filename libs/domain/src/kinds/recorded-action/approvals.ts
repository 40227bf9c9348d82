// Says who must approve a record, its correction or its withdrawal. Usually one other officer is enough.
// - A billed record above the limit for direct awards needs as many approvals as an award.
// - If the officers have a stake of their own, somebody without a stake must approve too. Without such an officer,
//   `withStandIn` asks another member's delegate, after the other officer has approved.
import {
  accept,
  lookUpFurther,
  type AnyCommandDefinition,
  type AssociationId,
  type Command,
  type CommandDefinition,
  type DomainEvent,
  type EnterpriseId,
  type PersonId,
  type Policy,
} from '@jointly/kernel';
import {
  byInterestedOfficer,
  getRules,
  isNotClusterAgent,
  needsSecondPerson,
  requiresBookkeeperRole,
  requiresRole,
  type AssociationLookups,
} from '../../authority';
import { requireExisting } from '../../framework/existing';
import { withAnyInput } from '../../framework/replacing';
import { enterpriseStream } from '../../framework/streams';
import { everMandated, type EnterpriseState } from '../../party-states/enterprise/state';
import type { RecordChange } from './billing';
import { isSingledOut, listConcernedMembers } from './interests';
import { refusal } from './refusals';
import { calculateRecordTotal } from './shares';
import { withApproval, type RecordedAction, type RecordedActionState } from './state';
import type { RecordStatement } from './statement';

/** Returns the states of these enterprises by their ids. @throws LookupsMissing */
export const lookUpMembers = (association: AssociationId, ids: readonly EnterpriseId[], known: AssociationLookups) =>
  lookUpFurther<EnterpriseState>(known, Object.fromEntries(ids.map((id) => [id, enterpriseStream(association, id)])));

/** Returns the function that lists the members in a change for which a person ever acted. */
export function lookUpFirms(association: AssociationId, change: RecordChange, known: AssociationLookups) {
  const ids = listConcernedMembers(change);
  const members = lookUpMembers(association, ids, known);
  return (person: PersonId) => ids.filter((id) => everMandated(members[id]?.state ?? { status: 'ABSENT' }, person));
}

function countNeededApprovals({ after, currency }: RecordChange, { association }: AssociationLookups): number {
  const { directAwardLimit, awardApprovals } = getRules(association);
  if (after?.settlement !== 'BILLED') return 1;
  return calculateRecordTotal(after, currency).minor > directAwardLimit.minor ? awardApprovals : 1;
}

/** Describes the change that waits in a record. Undefined if none waits. */
function findWaiting(association: AssociationId, state: RecordedActionState, known: AssociationLookups) {
  if (state.status === 'ABSENT') return undefined;
  const [waiting] = Object.values(state.changes ?? {});
  if (!waiting) return undefined;
  const after = 'rows' in waiting.said ? (waiting.said as RecordStatement) : undefined;
  const change = { before: state.current, after, currency: requireExisting(known.association.state).currency };
  const firmsOf = lookUpFirms(association, change, known);
  const needed = countNeededApprovals(change, known);
  return { change, firmsOf, needed, proposer: waiting.by, approvedBy: state.approvedBy };
}
type Waiting = NonNullable<ReturnType<typeof findWaiting>>;

/** Whether the approvals so far need one by somebody without a stake. */
function lacksImpartialApproval({ change, firmsOf, proposer, approvedBy }: Waiting): boolean {
  if (approvedBy.some((approver) => firmsOf(approver).length === 0)) return false;
  const proposersFirms = firmsOf(proposer);
  const doAllSell = change.after?.kind === 'SALE' && proposersFirms.length > 0;
  const areColleagues = approvedBy.every((approver) => firmsOf(approver).some((id) => proposersFirms.includes(id)));
  const firms = [proposer, ...approvedBy].flatMap(firmsOf);
  return doAllSell || areColleagues || firms.some((firm) => isSingledOut(firm, change));
}

const requiresAwardRole = requiresRole('COORDINATOR', 'TREASURER', 'AWARD_COMMITTEE');

const mayDecide: Policy<unknown, RecordedActionState, AssociationLookups> = (command, state, known) => {
  const { association, actor } = command;
  const waiting = findWaiting(association, state, known);
  const requiresDecidingRole = waiting && waiting.needed > 1 ? requiresAwardRole : requiresBookkeeperRole;
  const roleRefusal = isNotClusterAgent(command, state, known) ?? requiresDecidingRole(command, state, known);
  if (!waiting) return roleRefusal;
  const { approvedBy, needed, change, firmsOf } = waiting;
  if (approvedBy.length < needed) return approvedBy.includes(actor) ? refusal('ALREADY_APPROVED') : roleRefusal;
  // Only the impartial approval is missing. A delegate who stands in may have an ordinary row.
  const hasStake = firmsOf(actor).some((firm) => !roleRefusal || isSingledOut(firm, change));
  return hasStake || approvedBy.includes(actor) ? refusal('OWN_MATTER') : roleRefusal;
};

/** Lets an approval take effect only if it is the last one needed. The decision then finds all in `approvedBy`. */
const countingApprovals = (approve: AnyCommandDefinition): AnyCommandDefinition => ({
  ...approve,
  decide(command: Command<{ readonly changeId: string }>, record: RecordedAction, known: AssociationLookups) {
    const approved = withApproval(record, command.actor);
    const waiting = findWaiting(command.association, approved, known);
    if (!waiting) throw new RangeError(`No change waits in ${record.recordId}.`);
    const { approvedBy, needed, firmsOf } = waiting;
    if (approvedBy.length < needed || (approvedBy.length === needed && lacksImpartialApproval(waiting))) {
      const data = { recordId: record.recordId, changeId: command.data.changeId };
      return accept({ type: 'RecordPartlyApproved', data });
    }
    const areAllInterested = approvedBy.every((approver) => firmsOf(approver).length > 0);
    return { ...approve.decide(command, approved, known), ...(areAllInterested && byInterestedOfficer) };
  },
});

/** Makes a command on a record wait for all its approvals. It replaces what its sender had proposed before. */
export function needsApprovals<Data, Known extends AssociationLookups, E extends DomainEvent>(
  definition: CommandDefinition<Data, RecordedActionState, Known, E>,
): CommandDefinition<Data, RecordedActionState, Known> {
  const waiting = needsSecondPerson({ ...definition, replacesWaiting: withAnyInput }, () => true, mayDecide);
  const steps = (waiting.steps ?? []).map((step) => (step.findProposer ? step : countingApprovals(step)));
  return { ...waiting, steps };
}
