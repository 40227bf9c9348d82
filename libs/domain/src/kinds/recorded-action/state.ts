// The state of a recorded action: the version that counts, and the one change that may wait for approval.
import { union, uniqBy } from 'es-toolkit';
import { parseStreamId, type EnterpriseId, type PersonId, type RecordedEvent } from '@jointly/kernel';
import type { Party } from '../../accounts/events';
import type { Absent } from '../../framework/existing';
import { evolveByType } from '../../framework/fold-table';
import { isAboutChange, type HasChanges } from '../../framework/proposed-changes';
import type { RecordedActionEvent, RecordPart, RecordVersion } from './events';
import type { RecordStatement } from './statement';

export interface RecordedAction extends HasChanges {
  readonly status: 'ENTERED';
  readonly recordId: string;
  readonly clusterId: string;
  /** The version that counts, with the members' answers. Absent before the first approval and after a withdrawal. */
  readonly current?: RecordVersion;
  readonly versionCount: number;
  /** The parties to whose accounts any version has posted. */
  readonly billedParties: readonly Party[];
  /** Who has approved the waiting change so far. */
  readonly approvedBy: readonly PersonId[];
}

export type RecordedActionState = Absent | RecordedAction;

export const findCurrentVersion = (state: RecordedActionState): RecordVersion | undefined =>
  state.status === 'ABSENT' ? undefined : state.current;

export const findPart = (version: RecordVersion | undefined, member: EnterpriseId): RecordPart | undefined =>
  version?.parts.find(({ enterpriseId }) => enterpriseId === member);

export const withApproval = (record: RecordedAction, approver: PersonId): RecordedAction => ({
  ...record,
  approvedBy: union(record.approvedBy, [approver]),
});

function withAnswer(record: RecordedAction, member: EnterpriseId, answer: RecordPart['answer']): RecordedAction {
  if (!record.current) return record;
  const parts = record.current.parts.map((part) => (part.enterpriseId === member ? { ...part, answer } : part));
  return { ...record, current: { ...record.current, parts } };
}

const evolveRecordEvents = evolveByType<RecordedActionState, RecordedActionEvent>({
  JointActionRecorded: (record, { data }) => ({
    ...record,
    clusterId: data.clusterId,
    current: data,
    versionCount: data.version,
    billedParties: uniqBy([...record.billedParties, ...data.postings.map(({ party }) => party)], ({ id }) => id),
  }),
  RecordedActionWithdrawn: ({ current: _, ...record }) => record,
  RecordPartlyApproved: (record, { metadata }) => withApproval(record, metadata.actor),
  RecordedActionObjectedTo: (record, { data }) => withAnswer(record, data.enterpriseId, 'OBJECTED'),
  RecordedActionConfirmed: (record, { data }) => withAnswer(record, data.enterpriseId, 'CONFIRMED'),
});

export const newRecord = (recordId: string, { clusterId }: RecordStatement): RecordedAction => ({
  status: 'ENTERED',
  recordId,
  clusterId,
  versionCount: 0,
  billedParties: [],
  approvedBy: [],
});

/** The stream of a record begins with its proposal. */
const recordOfProposal = ({ stream, data }: RecordedEvent) =>
  newRecord(parseStreamId(stream).id, data['said'] as RecordStatement);

export function evolveRecordedAction(state: RecordedActionState, event: RecordedEvent<RecordedActionEvent>) {
  const record = evolveRecordEvents(state.status === 'ABSENT' ? recordOfProposal(event) : state, event);
  if (!isAboutChange(event)) return record;
  // A rejected record may be entered again for another cluster.
  const { clusterId } = record.versionCount === 0 ? recordOfProposal(event) : record;
  return { ...record, clusterId, approvedBy: [] };
}
