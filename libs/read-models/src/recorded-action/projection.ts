// Computes the read model of recorded actions. A record appears when it is proposed, so that its approver can see it.
import { compact, omit } from 'es-toolkit';
import {
  calculateRecordShares,
  calculateRecordTotal,
  joinInput,
  recordedAction,
  RecordJointAction,
  type ChangeEvent,
  type RecordedActionEvent,
  type RecordInput,
} from '@jointly/domain';
import { ifSet, orThrow, parseStreamId, sumMoney } from '@jointly/kernel';
import { defineProjection, type Recorded, type RecordedOfType } from '@jointly/projections';
import { dataWithSealPlaces, listed, withChangesWhere, withSealPlaces } from '../documents';
import type { RecordedActionDocument as Document, RecordVersionDocument as Version } from './documents';

type Event = RecordedActionEvent | ChangeEvent;
type Proposed = RecordedOfType<Event, 'ChangeProposed'>;

/** Sets the parts of a version, and the saving that they add up to. */
function withParts<Whole extends Omit<Version, 'parts'>>(whole: Whole, parts: Version['parts']) {
  const savings = compact(parts.map(({ answer, saved }) => answer !== 'OBJECTED' && saved));
  const isCompared = parts.some(({ saved }) => saved);
  return { ...whole, parts, ...(isCompared && { saved: sumMoney(savings, whole.total.currency) }) };
}

function toProposedVersion(event: Proposed): Version {
  const input = omit(joinInput(event.data.said, event.data) as RecordInput, ['corrects', 'upholds']);
  const { currency } = orThrow(input.amount ?? input.rows[0]?.amount, 'an amount of the record');
  const version = {
    ...(withSealPlaces(input, event) as unknown as Version),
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

const toVersion = (record: Document): Version =>
  omit(record, ['id', 'phase', 'currency', 'openedAt', 'since', 'correction', 'earlierVersions', 'withdrawalReason']);

/** Replaces the version that a record shows. An approved one is kept among the earlier versions. */
function withVersion(record: Document, version: Version, phase: Document['phase']): Document {
  const { id, currency, openedAt, since } = record;
  const earlierVersions = [...record.earlierVersions, ...(record.approvedAt ? [toVersion(record)] : [])];
  return { ...version, id, phase, currency, openedAt, since, earlierVersions };
}

function afterProposal(record: Document | undefined, event: Proposed): Document {
  const version = toProposedVersion(event);
  if (record) return record.approvedAt ? { ...record, correction: version } : withVersion(record, version, 'WAITING');
  const { stream, recordedAt: openedAt, sequence: since } = event;
  const { currency } = version.total;
  return { ...version, id: parseStreamId(stream).id, phase: 'WAITING', currency, openedAt, since, earlierVersions: [] };
}

function afterApproval(record: Document, event: RecordedOfType<Event, 'JointActionRecorded'>): Document {
  const { isHard, approvedBy: approverIds } = event.data;
  const objections = new Map(record.parts.map(({ enterpriseId, objection }) => [enterpriseId, objection]));
  const parts = event.data.parts.map((part) =>
    part.answer === 'NONE' ? part : { ...part, ...ifSet({ objection: objections.get(part.enterpriseId) }) },
  );
  const version = { ...(record.correction ?? toVersion(record)), isHard, approverIds, approvedAt: event.recordedAt };
  return withVersion(record, withParts(version, parts), 'RECORDED');
}

function afterPartApproval(record: Document, { metadata }: Recorded<Event>): Document {
  const added = ({ approverIds }: Version) => ({ approverIds: [...approverIds, metadata.actor] });
  if (record.correction) return { ...record, correction: { ...record.correction, ...added(record.correction) } };
  return record.phase === 'WAITING' ? { ...record, ...added(record) } : record;
}

function afterEvent(record: Document, event: Recorded<Event>): Document {
  switch (event.type) {
    case 'JointActionRecorded':
      return afterApproval(record, event);
    case 'RecordPartlyApproved':
      return afterPartApproval(record, event);
    case 'ChangeRejected':
      return record.phase === 'WAITING' ? { ...record, phase: 'REJECTED' } : omit(record, ['correction']);
    case 'RecordedActionWithdrawn':
      return { ...record, phase: 'WITHDRAWN', withdrawalReason: dataWithSealPlaces(event).reason };
    case 'RecordedActionObjectedTo': {
      const { enterpriseId, reason: objection } = dataWithSealPlaces(event);
      return withParts(record, withChangesWhere(record.parts, { enterpriseId }, { answer: 'OBJECTED', objection }));
    }
    case 'RecordedActionConfirmed': {
      const { enterpriseId } = event.data;
      return withParts(record, withChangesWhere(record.parts, { enterpriseId }, { answer: 'CONFIRMED' }));
    }
    case 'ChangeProposed':
    case 'ChangeApproved':
      return record;
  }
}

export const recordedActions = defineProjection({
  name: 'recordedActions',
  foldVersion: 1,
  categories: [recordedAction.category],
  tables: { records: listed<Document>() },
  fold(event: Recorded<Event>, { records }) {
    const { id } = parseStreamId(event.stream);
    const record = records.get(id);
    const proposesVersion = event.type === 'ChangeProposed' && event.data.command === RecordJointAction.type;
    records.put(id, proposesVersion ? afterProposal(record, event) : afterEvent(orThrow(record, 'the record'), event));
  },
});
