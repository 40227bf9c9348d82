// Computes the read model of recorded actions. A record appears when it is proposed, so that its approver can see it.
// Its document has the fields of the current version, a waiting `correction`, and the `earlierVersions`. A "split" is a
// record that a member entered to share an expense. In a proposal, `said` is the input of the waiting command.
import { compact, omit, pick } from 'es-toolkit';
import {
  account,
  calculateRecordShares,
  calculateRecordTotal,
  joinInput,
  keepAgreedDebts,
  listPayers,
  readRecordCurrency,
  recordedAction,
  withRepayment,
  listCountedParts,
  readProposedStatement,
  SplitExpense,
  type LinkedFirms,
  type AccountEvent,
  type ChangeEvent,
  type RecordedActionEvent,
  type RecordInput,
} from '@jointly/domain';
import { ifSet, isIdOf, orThrow, parseStreamId, sumMoney } from '@jointly/kernel';
import { defineProjection, type Documents, type Recorded, type RecordedOfType } from '@jointly/projections';
import { dataWithSealPlaces, listed, withChangesWhere, withSealPlaces } from '../documents';
import { listOpenItemChanges } from '../open-items';
import { listConcerned, listNamed } from './concerned';
import {
  awaitsCheck,
  hasObjectionToAnswer,
  type RecordedActionDocument as Document,
  type RecordVersionDocument as Version,
} from './documents';
import { memberDebtTable, noteMark, storeMemberDebts, withConfirmedDebts } from './member-debts';
import { withKeptSplit, withRejection, withRequest, withTypedTexts, type SealedSplit } from './splits';

type Event = RecordedActionEvent | ChangeEvent;
type Proposed = RecordedOfType<Event, 'ChangeProposed' | 'SplitEntered'>;

/** Sets the parts of a version, and the saving that they add up to. */
function withParts<Whole extends Omit<Version, 'parts'>>(whole: Whole, parts: Version['parts'], links?: LinkedFirms) {
  const countedParts = whole.approvedAt ? listCountedParts({ ...whole, parts }, links) : parts;
  const savings = compact(countedParts.map(({ saved }) => saved));
  const isCompared = parts.some(({ saved }) => saved);
  return { ...whole, parts, ...(isCompared && { saved: sumMoney(savings, whole.total.currency) }) };
}

function toProposedVersion(event: Proposed): Version {
  const input = omit(readProposedStatement(joinInput(event.data.said, event.data)) as RecordInput, [
    'corrects',
    'upholds',
  ]);
  const currency = readRecordCurrency(input);
  const version = {
    ...(withSealPlaces(input, event) as unknown as Version),
    ...(input.paidBy?.length && { payingMemberIds: listPayers(input) }),
    total: calculateRecordTotal(input, currency),
    isHard: null,
    enteredById: event.metadata.actor,
    enteredAt: event.recordedAt,
    approverIds: [],
    approvedAt: null,
  };
  const parts = calculateRecordShares(input, currency).map((share) => ({ ...share, answer: 'NONE' as const }));
  return withParts(version, parts);
}

const fieldsOfSplit = ['split', 'splitEntry', 'linkedFirms', 'isStartedByMember'] as const;

const toVersion = (record: Document): Version =>
  omit(record, [
    'id',
    'phase',
    'currency',
    'openedAt',
    'since',
    'correction',
    'earlierVersions',
    'rejectionReason',
    'withdrawnAt',
    'withdrawalReason',
    'open',
    'agreedDebts',
    ...fieldsOfSplit,
  ]);

/** Replaces the version that a record shows. An approved one is kept among the earlier versions. */
function withVersion(record: Document, version: Version, phase: Document['phase']): Document {
  const { id, currency, openedAt, since, open = [] } = record;
  const earlierVersions = [...record.earlierVersions, ...(record.approvedAt ? [toVersion(record)] : [])];
  const kept = pick(record, [...fieldsOfSplit, 'repayments']);
  return { ...version, ...kept, id, phase, currency, openedAt, since, open, earlierVersions };
}

function afterProposal(record: Document | undefined, event: Proposed): Document {
  const { said } = event.data;
  const entry =
    event.type === 'SplitEntered' || event.data.command === SplitExpense.type
      ? (withSealPlaces(joinInput(said, event.data), event) as unknown as SealedSplit)
      : undefined;
  const stated = toProposedVersion(event);
  const version = entry ? withTypedTexts(stated, entry) : withKeptSplit(stated, record);
  return withRequest(withProposedVersion(record, version, event), entry, event.metadata.commandId);
}

function withProposedVersion(record: Document | undefined, version: Version, event: Proposed): Document {
  if (record)
    return record.approvedAt
      ? { ...omit(record, ['rejectionReason']), correction: version }
      : withVersion(record, version, 'WAITING');
  const { stream, recordedAt: openedAt, sequence: since } = event;
  const { currency } = version.total;
  return { ...version, id: parseStreamId(stream).id, phase: 'WAITING', currency, openedAt, since, earlierVersions: [] };
}

function afterApproval(record: Document, event: RecordedOfType<Event, 'JointActionRecorded'>): Document {
  const { isHard, approvedBy: approverIds } = event.data;
  const earlierParts = [...record.earlierVersions, record].flatMap((earlier) => earlier.parts);
  const objections = new Map(
    earlierParts.map((part) => [part.enterpriseId, pick(part, ['objection', 'objectedToPayerAt'])]),
  );
  const parts = event.data.parts.map((part) =>
    part.answer === 'NONE' ? part : { ...part, ...objections.get(part.enterpriseId) },
  );
  const decision = { isHard, approverIds, approvedAt: event.recordedAt, ...pick(event.data, ['checksNeeded']) };
  const version = { ...(record.correction ?? toVersion(record)), ...decision };
  const approved = withVersion(record, withParts(version, parts, record.linkedFirms), 'RECORDED');
  return record.phase === 'RECORDED' ? withConfirmedDebts({ ...approved, ...keepAgreedDebts(record) }) : approved;
}

/** Adds an approver to the waiting version, which still needs a further approval. */
function afterPartialApproval(record: Document, { metadata }: Recorded<Event>): Document {
  const added = ({ approverIds }: Version) => ({ approverIds: [...approverIds, metadata.actor] });
  if (record.correction) return { ...record, correction: { ...record.correction, ...added(record.correction) } };
  return record.phase === 'WAITING' ? { ...record, ...added(record) } : record;
}

function afterEvent(record: Document, event: Recorded<Event>): Document {
  switch (event.type) {
    case 'JointActionRecorded':
      return { ...afterApproval(record, event), ...pick(event.data, ['isStartedByMember']) };
    case 'RecordPartlyApproved':
      return afterPartialApproval(record, event);
    case 'ChangeRejected': {
      const rejected = {
        ...withRejection(record, event.metadata.actor, event.recordedAt),
        ...ifSet({ rejectionReason: dataWithSealPlaces(event).reason }),
      };
      return record.phase === 'WAITING' ? { ...rejected, phase: 'REJECTED' } : omit(rejected, ['correction']);
    }
    case 'RecordedActionWithdrawn':
      return {
        ...record,
        phase: 'WITHDRAWN',
        withdrawnAt: event.recordedAt,
        withdrawalReason: dataWithSealPlaces(event).reason,
      };
    case 'RecordedActionObjectedTo': {
      const { enterpriseId, reason: objection, isForPayer } = dataWithSealPlaces(event);
      const answer = {
        answer: 'OBJECTED',
        objection,
        ...(isForPayer && { objectedToPayerAt: event.recordedAt }),
      } as const;
      const parts = record.parts.map((part) =>
        part.enterpriseId === enterpriseId ? { ...omit(part, ['objectedToPayerAt']), ...answer } : part,
      );
      return withParts({ ...record, ...keepAgreedDebts(record) }, parts, record.linkedFirms);
    }
    case 'RecordedActionConfirmed': {
      const { enterpriseId, linkedFirms: firms } = event.data;
      const linkedFirms = firms && { ...record.linkedFirms, [enterpriseId]: firms };
      const parts = withChangesWhere(record.parts, { enterpriseId }, { answer: 'CONFIRMED' });
      return withConfirmedDebts(withParts({ ...record, ...ifSet({ linkedFirms }) }, parts, linkedFirms));
    }
    case 'RepaymentMarked':
      return { ...record, repayments: withRepayment(record.repayments, event.data) };
    case 'DebtGivenUp':
      return { ...record, repayments: withRepayment(record.repayments, event.data, 'givenUp') };
    case 'SplitChecked': {
      const checks = { ...record.checks, [event.metadata.actor]: event.data.mayCount };
      return withParts({ ...record, checks }, record.parts, record.linkedFirms);
    }
    case 'ChangeProposed':
      return withRequest(omit(record, ['rejectionReason']));
    case 'ChangeApproved':
    case 'SplitEntered':
      return record;
  }
}

function noteOpenItems(event: Recorded<AccountEvent>, records: Documents<Document>): void {
  for (const { actionId, change } of listOpenItemChanges(event))
    if (isIdOf(actionId, 'recordedAction')) records.update(actionId, change);
}

const isOfAccount = (event: Recorded<Event | AccountEvent>): event is Recorded<AccountEvent> =>
  parseStreamId(event.stream).category === account.category;

/** What a record waits for, apart from its first approval. */
function findAwaited(record: Document): 'ANSWER' | 'FURTHER_APPROVAL' | 'CHECK' | null {
  if (hasObjectionToAnswer(record)) return 'ANSWER';
  const waiting = record.phase === 'WAITING' ? record : record.correction;
  if (waiting?.approverIds.length) return 'FURTHER_APPROVAL';
  return awaitsCheck(record) ? 'CHECK' : null;
}

export const recordedActions = defineProjection({
  name: 'recorded-actions',
  foldVersion: 8,
  categories: [recordedAction.category, account.category],
  tables: {
    memberDebts: memberDebtTable,
    records: listed<
      Document,
      'kind' | 'cluster' | 'awaits' | 'decidedAt' | 'author' | 'day' | 'phase' | 'named' | 'concerned'
    >(
      {
        kind: 'kind',
        cluster: 'clusterId',
        awaits: findAwaited,
        decidedAt: (record) => record.withdrawnAt ?? record.approvedAt,
        author: ({ split }) => split?.by ?? null,
        day: 'happenedAt',
        phase: 'phase',
        named: (record) => JSON.stringify(listNamed(record)),
        concerned: (record) => JSON.stringify(listConcerned(record)),
      },
      // The columns of each index. The empty entry is for the unfiltered list.
      [[], ['cluster'], ['awaits'], ['decidedAt'], ['author'], ['day']],
    ),
  },
  fold(event: Recorded<Event | AccountEvent>, { records, memberDebts }) {
    if (isOfAccount(event)) return noteOpenItems(event, records);
    const { id } = parseStreamId(event.stream);
    const record = records.get(id);
    // A proposal without `rows` is a withdrawal.
    const proposesVersion =
      event.type === 'SplitEntered' || (event.type === 'ChangeProposed' && 'rows' in event.data.said);
    records.put(id, proposesVersion ? afterProposal(record, event) : afterEvent(orThrow(record, 'the record'), event));
    storeMemberDebts(record, records.getOrThrow(id), memberDebts);
    if (event.type === 'RepaymentMarked') noteMark(event, record, memberDebts);
  },
});
