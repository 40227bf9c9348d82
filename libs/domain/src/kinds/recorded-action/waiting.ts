// Says which approvals a record, its correction or its withdrawal still needs. Usually one other officer is enough.
// - A billed record above the limit for direct awards needs as many approvals as an award.
// - If the officers have a stake of their own, somebody without a stake must approve too.
import type { EnterpriseId, PersonId } from '@jointly/kernel';
import type { ActiveAssociation } from '../../party-states/association/state';
import { everMandated, type EnterpriseState } from '../../party-states/enterprise/state';
import { isSingledOut, listConcernedMembers } from './interests';
import type { RecordedActionState } from './state';
import type { RecordChange, RecordStatement } from './statement';
import { calculateRecordTotal } from './totals';

/** Lists the members in a change for which a person ever acted. */
export type FirmsOf = (person: PersonId) => EnterpriseId[];

export function findFirmsIn(change: RecordChange, stateOf: (id: EnterpriseId) => EnterpriseState | undefined): FirmsOf {
  const ids = listConcernedMembers(change);
  return (person) => ids.filter((id) => everMandated(stateOf(id) ?? { status: 'ABSENT' }, person));
}

/** Describes the change that waits in a record. Undefined if none waits. */
export function findWaitingRecord(state: RecordedActionState, { currency, rules }: ActiveAssociation) {
  if (state.status === 'ABSENT') return undefined;
  const [proposal] = Object.values(state.changes ?? {});
  if (!proposal) return undefined;
  const after = 'rows' in proposal.said ? (proposal.said as RecordStatement) : undefined;
  const isLikeAward =
    after?.settlement === 'BILLED' && calculateRecordTotal(after, currency).minor > rules.directAwardLimit.minor;
  const change: RecordChange = { before: state.current, after, currency };
  return { change, proposal, approvedBy: state.approvedBy, approvalsNeeded: isLikeAward ? rules.awardApprovals : 1 };
}
export type WaitingRecord = NonNullable<ReturnType<typeof findWaitingRecord>>;

/** Whether the person's firm is singled out, or is also the firm of the proposer or of another approver. */
export function hasStake(person: PersonId, { change, proposal, approvedBy }: WaitingRecord, firmsOf: FirmsOf): boolean {
  const firmsOfOthers = [proposal.by, ...approvedBy].filter((decider) => decider !== person).flatMap(firmsOf);
  return firmsOf(person).some((firm) => firmsOfOthers.includes(firm) || isSingledOut(firm, change));
}

/** An ordinary row is no obstacle for a third person, since all members may have taken part. */
function lacksImpartialApproval(waiting: WaitingRecord, firmsOf: FirmsOf): boolean {
  const { change, proposal, approvedBy } = waiting;
  if (approvedBy.length === 0 || approvedBy.some((approver) => firmsOf(approver).length === 0)) return false;
  if (approvedBy.length > 1) return approvedBy.every((approver) => hasStake(approver, waiting, firmsOf));
  const doBothSell = change.after?.kind === 'SALE' && firmsOf(proposal.by).length > 0;
  return doBothSell || [proposal.by, ...approvedBy].some((person) => hasStake(person, waiting, firmsOf));
}

export function findMissingApprovals(waiting: WaitingRecord, firmsOf: FirmsOf) {
  const officersNeeded = Math.max(0, waiting.approvalsNeeded - waiting.approvedBy.length);
  const needsImpartialApproval = lacksImpartialApproval(waiting, firmsOf);
  return { officersNeeded, needsImpartialApproval, isComplete: officersNeeded === 0 && !needsImpartialApproval };
}
