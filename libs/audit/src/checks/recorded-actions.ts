// Checks that a recorded action had all its approvals, and that it records what was approved.
// A recorded action is a joint action that was entered after it happened. Its last approval is the event
// `ChangeApproved`, and the next event of its stream states the result. A change has the versions `before` and `after`.
// A withdrawal has no `after`. Under the rule `splitsAtOnce`, a member's `SplitEntered` takes the approval's place.
import { mapValues, omit, pick } from 'es-toolkit';
import {
  associationStream,
  calculateRecordShares,
  calculateRecordTotal,
  countSplitApprovals,
  describeSplit,
  enterpriseStream,
  findFirmsIn,
  findMissingApprovals,
  findWaitingRecord,
  isVouchedFor,
  judgeRecordProof,
  listConcernedMembers,
  listDebtChanges,
  listTransferChanges,
  payersRefusal,
  readProposedStatement,
  recordStatementFields,
  toRecordPart,
  withRecordApproval,
  type ActiveAssociation,
  type EnterpriseState,
  type RecordedAction,
  type RecordVersion,
} from '@jointly/domain';
import { canonicalJson, type Instant, type JsonObject, type RecordedEvent, type StreamId } from '@jointly/kernel';
import type { History } from '../history';
import { fault, type Remark } from './check';
import { checkSplitConfirmation } from './split-confirmations';

const isOfRecord = ({ stream }: RecordedEvent): boolean => stream.startsWith('recordedAction-');

/** Describes the change that this last approval is for. Undefined if none waits. */
function readApproval({ association: associationId, stream, metadata }: RecordedEvent, history: History) {
  const association = history.at(associationStream(associationId)).state as ActiveAssociation;
  const record = withRecordApproval(history.at(stream).state as RecordedAction, metadata.actor);
  const waiting = findWaitingRecord(record, association);
  if (!waiting) return undefined;
  const streamOf = (member: string) => enterpriseStream(associationId, member);
  const sources = [associationStream(associationId), ...listConcernedMembers(waiting.change).map(streamOf)];
  const readRevisions = new Map(metadata.authority.map((read) => [read.stream, read.revision]));
  // The approvals needed depend on whether approvers act for firms in the record. That is unknown if a stream is
  // hidden, or has changed since the command read it. The approvals then count as complete.
  const knowsInterests = sources.every(
    (source) => !history.isHidden(source) && history.at(source).revision <= (readRevisions.get(source) ?? Infinity),
  );
  const stateOf = (member: string) =>
    knowsInterests ? (history.at(streamOf(member)).state as EnterpriseState) : undefined;
  const isComplete = !knowsInterests || findMissingApprovals(waiting, findFirmsIn(waiting.change, stateOf)).isComplete;
  const firmsOfApprovers = waiting.approvedBy.map(findFirmsIn({ ...waiting.change, before: undefined }, stateOf));
  const proof =
    waiting.change.after && judgeRecordProof(waiting.change.after, firmsOfApprovers, association, record.current);
  return { ...waiting, record, actor: metadata.actor, isComplete, proof };
}

/** Describes a change that the author of a split made alone, in the terms of an approval. */
function readOwnChange({ association: associationId, stream, data, metadata }: RecordedEvent, history: History) {
  const association = history.at(associationStream(associationId)).state as ActiveAssociation;
  const record = history.at(stream).state as RecordedAction;
  const said = data['said'] as JsonObject | undefined;
  const after = said && readProposedStatement(said);
  const change = { before: record.current, after, currency: association.currency };
  const isAuthor = !record.current || record.current.splitBy === (after?.splitBy ?? data['splitBy']);
  const isAllowed = (!after || association.rules.splitsAtOnce) && !(record.current && isVouchedFor(record.current));
  const proposal = { by: metadata.actor };
  const people = { proposal, approvedBy: [], actor: metadata.actor };
  return { change, record, ...people, isComplete: isAuthor && Boolean(isAllowed), proof: undefined, association };
}
type Approval = NonNullable<ReturnType<typeof readApproval>> | ReturnType<typeof readOwnChange>;

/** A split that nobody approved must ask for its checks. Any other record needs none. */
const countChecksNeeded = (approval: Approval, at: Instant): number | null =>
  'association' in approval && approval.change.after
    ? countSplitApprovals(approval.change.after, { by: approval.actor, at }, approval.association)
    : null;

/** Picks what was entered for a version. Papers are compared by hash. A split stores its `evidence` as `receipt`. */
const statementIn = (version: Partial<RecordVersion>) => ({
  ...pick(version, Object.keys(recordStatementFields) as (keyof RecordVersion)[]),
  ...mapValues(pick(version, ['evidence', 'comparisonEvidence']), (paper) => paper?.sha256),
  ...pick(version, ['rowTaxes', 'isRefunded']),
  ...(version.receipt && { evidence: version.receipt.sha256 }),
});

/** Pairs what the event states with what follows from the approval, under the words that name it in a fault. */
function pairWithApproved({ data, metadata, recordedAt }: RecordedEvent, approval: Approval) {
  const { change, proposal, approvedBy, actor, record, proof } = approval;
  const { after, currency } = change;
  const stated = data as RecordVersion;
  const ofDecision = {
    people: [
      [stated.enteredBy, stated.approvedBy, metadata.actor],
      [proposal.by, approvedBy, actor],
    ],
    postings: [
      stated.postings.map(({ party, amount, isOutlay = false }) => [party, amount.minor, isOutlay]),
      listDebtChanges(change).map(({ party, minor, isOutlay = false }) => [party, minor, isOutlay]),
    ],
    'fees or taxes': [
      (stated.transfers ?? []).map((transfer) => omit(transfer, ['itemId'])),
      listTransferChanges(change),
    ],
    details: [statementIn(stated), statementIn(after ?? {})],
  };
  if (!after) return ofDecision;
  const parts = calculateRecordShares(after, currency).map((share) => toRecordPart(share, record, after, recordedAt));
  return {
    ...ofDecision,
    'members’ parts': [stated.parts, parts].map((list) => list.map((part) => omit(part, ['objectionEndsAt']))),
    'payers’ amounts': [payersRefusal(stated, currency) === undefined, true],
    authors: [pick(stated, ['splitBy', 'isCorrectedByOfficers']), describeSplit(record.current, after)],
    checks: [stated.checksNeeded ?? null, countChecksNeeded(approval, recordedAt)],
    totals: [stated.total, calculateRecordTotal(after, currency)],
    // A record may claim a proven saving (`isHard`) only if it has the proof. It may always claim less.
    proofs: [stated.isHard, stated.isHard && proof === 'PROVEN'],
  };
}

/** Returns the check. It is called before each event is added to the history. */
export function recordedAsApproved(history: History): (event: RecordedEvent) => Remark[] {
  const approvals = new Map<StreamId, Approval | undefined>();
  return (event) => {
    const { type, stream, association } = event;
    if (!isOfRecord(event) || history.isHidden(associationStream(association))) return [];
    const isOwnWithdrawal = type === 'RecordedActionWithdrawn' && 'splitBy' in event.data;
    const approval = isOwnWithdrawal ? readOwnChange(event, history) : approvals.get(stream);
    approvals.delete(stream);
    if (type === 'RecordedActionConfirmed') return checkSplitConfirmation(event, history);
    if (type === 'ChangeApproved') approvals.set(stream, readApproval(event, history));
    if (type === 'SplitEntered') approvals.set(stream, readOwnChange(event, history));
    if (type !== 'JointActionRecorded' && type !== 'RecordedActionWithdrawn') return [];
    if (!approval?.isComplete) return [fault('the record lacks an approval that it needs')];
    return Object.entries(pairWithApproved(event, approval))
      .filter(([, [stated, approved]]) => canonicalJson(stated as JsonObject) !== canonicalJson(approved as JsonObject))
      .map(([name]) => fault(`the record states other ${name} than follow from its approval`));
  };
}
