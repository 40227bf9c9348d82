// Says which approvals a record, its correction or its withdrawal still needs. Usually one other officer is enough.
// - A billed record above the limit for direct awards needs as many approvals as an award.
// - If the officers have a stake of their own, somebody without a stake must approve too, except for an estimate.
// - A member's split needs one officer, or two for a shop price. An officer who is its author counts as one.
//
// A record is a joint action that was entered afterwards. An estimate is a record without bills and papers. A split is
// an expense that a member entered to share it. A firm is "singled out" if it gains more than others, as the supplier
// does.
import { without } from 'es-toolkit';
import type { EnterpriseId, Instant, PersonId } from '@jointly/kernel';
import type { ActiveAssociation } from '../../party-states/association/state';
import { everMandated, type EnterpriseState } from '../../party-states/enterprise/state';
import { changesOnlyEstimate } from './estimates';
import { isSingledOut, listConcernedMembers } from './interests';
import type { RecordedActionState } from './state';
import type { RecordChange, RecordStatement } from './statement';
import { calculateRecordTotal } from './totals';
import { readProposedStatement } from './split/statement';
import { isClusterAgent, roleRefusal } from '../../authority';

/** Lists the members in a change for which a person ever acted. */
export type FirmsOf = (person: PersonId) => EnterpriseId[];

export function findFirmsIn(change: RecordChange, stateOf: (id: EnterpriseId) => EnterpriseState | undefined): FirmsOf {
  const ids = listConcernedMembers(change);
  return (person) => ids.filter((id) => everMandated(stateOf(id) ?? { status: 'ABSENT' }, person));
}

export function countApprovalsNeeded({ after, currency }: RecordChange, { rules }: Pick<ActiveAssociation, 'rules'>) {
  const isLikeAward =
    after?.settlement === 'BILLED' && calculateRecordTotal(after, currency).minor > rules.directAwardLimit.minor;
  return isLikeAward ? rules.awardApprovals : 1;
}

/** Whether the person is a coordinator or treasurer for this cluster, and no development agent. */
export const keepsBooksOf = (
  { clusterId }: Pick<RecordStatement, 'clusterId'>,
  actor: PersonId,
  now: Instant,
  association: ActiveAssociation,
): boolean =>
  !roleRefusal(association, { actor, now }, ['COORDINATOR', 'TREASURER'], undefined, [clusterId]) &&
  !isClusterAgent(association, { actor, now });

export function countSplitApprovals(
  split: RecordStatement,
  { by, at }: { by: PersonId; at: Instant },
  association: ActiveAssociation,
) {
  const hasShopPrice = split.rows.some(({ alone }) => alone);
  return hasShopPrice && !keepsBooksOf(split, by, at, association) ? 2 : 1;
}

/** Describes the change that waits in a record. Undefined if none waits. */
export function findWaitingRecord(state: RecordedActionState, association: ActiveAssociation) {
  if (state.status === 'ABSENT') return undefined;
  const [proposal] = Object.values(state.changes ?? {});
  if (!proposal) return undefined;
  // `said` is the input of the waiting command. That of a withdrawal has no rows.
  const after = 'rows' in proposal.said ? readProposedStatement(proposal.said) : undefined;
  const change: RecordChange = { before: state.current, after, currency: association.currency };
  const approvalsNeeded = after?.splitBy
    ? countSplitApprovals(after, proposal, association)
    : countApprovalsNeeded(change, association);
  return { change, proposal, approvedBy: state.approvedBy, approvalsNeeded };
}
export type WaitingRecord = NonNullable<ReturnType<typeof findWaitingRecord>>;

type Decision = Pick<WaitingRecord, 'change' | 'approvedBy'> & { readonly proposal: { readonly by: PersonId } };

/** Whether the person's firm is singled out, or is also the firm of the proposer or of another approver. */
export function hasStake(person: PersonId, { change, proposal, approvedBy }: Decision, firmsOf: FirmsOf): boolean {
  const firmsOfOthers = [proposal.by, ...approvedBy].filter((decider) => decider !== person).flatMap(firmsOf);
  return firmsOf(person).some((firm) => firmsOfOthers.includes(firm) || isSingledOut(firm, change));
}

/**
 * Whether somebody impartial still has to approve. An approver without a firm in the record is always enough.
 * - Of several approvers, one must have no stake. Merely taking part is no stake, since all members may have done so.
 * - A single approver is not enough if that person or the proposer has a stake, or if both take part in a sale.
 */
function lacksImpartialApproval(waiting: Decision, firmsOf: FirmsOf): boolean {
  const { change, proposal, approvedBy } = waiting;
  if (change.after?.splitBy || changesOnlyEstimate(change)) return false;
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

/** Whether somebody impartial will have to follow, whichever of the other officers approves this person's change. */
export function foreseesThirdPerson(
  change: RecordChange,
  by: PersonId,
  officers: readonly PersonId[],
  firmsOf: FirmsOf,
): boolean {
  const others = without(officers, by);
  const isNotEnough = (officer: PersonId) =>
    lacksImpartialApproval({ change, proposal: { by }, approvedBy: [officer] }, firmsOf);
  return others.length > 0 && others.every(isNotEnough);
}
