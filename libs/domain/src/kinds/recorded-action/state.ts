// The state of a joint action that was entered afterwards: the version that counts, and the one change that may wait
// for approval. A "split" is such a record that a member entered itself, to share an expense with others.
import { union, uniqBy } from 'es-toolkit';
import {
  ifSet,
  parseStreamId,
  type EnterpriseId,
  type JsonObject,
  type PersonId,
  type RecordedEvent,
} from '@jointly/kernel';
import type { Party } from '../../accounts/events';
import type { Absent } from '../../framework/existing';
import { forInertEvents } from '../../framework/collect';
import { evolveByType, unchanged } from '../../framework/fold-table';
import { isAboutChange, type HasChanges } from '../../framework/proposed-changes';
import * as recordEvents from './events';
import type { RecordedActionEvent, RecordPart, RecordVersion } from './events';
import { keepAgreedDebts, withRepayment, type AgreedDebts, type Repayment } from './member-debts';
import type { RecordShare } from './shares';
import type { RecordRow, RecordStatement } from './statement';
import type { Checks, LinkedFirms } from './split/counting';

export interface RecordedAction extends HasChanges {
  readonly status: 'ENTERED';
  readonly recordId: string;
  readonly clusterId: string;
  /** The version that counts, with the members' answers. Absent before the first approval and after a withdrawal. */
  readonly current?: RecordVersion & AgreedDebts & Checks;
  readonly versionCount: number;
  /** The parties to whose accounts any version has posted. */
  readonly billedParties: readonly Party[];
  /** The rows that were withdrawn or removed while their members objected. */
  readonly objectedRows?: readonly RecordRow[];
  /** What members have repaid each other or given up, under any version. */
  readonly repayments?: readonly Repayment[];
  /** Who has approved the waiting change so far. */
  readonly approvedBy: readonly PersonId[];
  /** Set if the record began as a split. `requestCount` counts the member's first entry and its corrections. */
  readonly split?: {
    readonly by: EnterpriseId;
    readonly requestCount: number;
    /** Set if any version needed no approval. */
    readonly isAtOnce?: true;
    /** What the author typed for its latest version, without the texts. */
    readonly typed?: JsonObject;
  };
  /** For each member that confirmed a split: the other firms in it with which it has a delegate in common. */
  readonly linkedFirms?: LinkedFirms;
}

export type RecordedActionState = Absent | RecordedAction;

export const findCurrentVersion = (state: RecordedActionState): RecordVersion | undefined =>
  state.status === 'ABSENT' ? undefined : state.current;

export const isWaitingForFirstApproval = ({ versionCount, changes = {} }: RecordedAction): boolean =>
  versionCount === 0 && Object.keys(changes).length > 0;

export const findPart = (
  version: Pick<RecordVersion, 'parts'> | undefined,
  member: EnterpriseId,
): RecordPart | undefined => version?.parts.find(({ enterpriseId }) => enterpriseId === member);

export const withApproval = (record: RecordedAction, approver: PersonId): RecordedAction => ({
  ...record,
  approvedBy: union(record.approvedBy, [approver]),
});

/** What a version asks of a member. */
export const describeBurden = ({ kind, settlement }: RecordStatement, { amount, tax }: RecordShare) => ({
  cost: kind === 'SALE' ? 0 - amount.minor - tax.minor : amount.minor + tax.minor,
  isBilled: settlement === 'BILLED',
});

/** Ends the version that counts. It keeps the objected rows of the members that the next version leaves out. */
function withoutVersion({ current, objectedRows = [], ...record }: RecordedAction, next?: RecordVersion) {
  const newRows = current?.rows.filter((row) => findPart(current, row.enterpriseId)?.answer === 'OBJECTED') ?? [];
  const rows = [...objectedRows, ...newRows].filter((row) => !findPart(next, row.enterpriseId));
  return { ...record, ...(rows.length > 0 && { objectedRows: rows }) };
}

function withAnswer(record: RecordedAction, member: EnterpriseId, answer: RecordPart['answer']): RecordedAction {
  const { current } = record;
  if (!current) return record;
  const parts = current.parts.map((part) => {
    if (part.enterpriseId !== member) return part;
    return { ...part, answer, ...(answer === 'CONFIRMED' && { confirmed: describeBurden(current, part) }) };
  });
  return { ...record, current: { ...current, ...keepAgreedDebts(current), parts } };
}

const evolveRecordEvents = evolveByType<RecordedActionState, RecordedActionEvent>({
  JointActionRecorded: (record, { data }) => ({
    ...withoutVersion(record, data),
    clusterId: data.clusterId,
    current: { ...data, ...keepAgreedDebts(record.current) },
    versionCount: data.version,
    billedParties: uniqBy([...record.billedParties, ...data.postings.map(({ party }) => party)], ({ id }) => id),
  }),
  RecordedActionWithdrawn: (record) => withoutVersion(record),
  RecordPartlyApproved: (record, { metadata }) => withApproval(record, metadata.actor),
  RecordedActionObjectedTo: (record, { data }) => withAnswer(record, data.enterpriseId, 'OBJECTED'),
  RepaymentMarked: (record, { data }) => ({ ...record, repayments: withRepayment(record.repayments, data) }),
  DebtGivenUp: (record, { data }) => ({ ...record, repayments: withRepayment(record.repayments, data, 'givenUp') }),
  SplitEntered: (record, { data }) => ({
    ...record,
    split: { ...countSplitRequest(record, data.said), isAtOnce: true, typed: data.said },
  }),
  SplitChecked: ({ current, ...record }, { data, metadata }) => ({
    ...record,
    ...(current && { current: { ...current, checks: { ...current.checks, [metadata.actor]: data.mayCount } } }),
  }),
  RecordedActionConfirmed: (record, { data: { enterpriseId, linkedFirms } }) => ({
    ...withAnswer(record, enterpriseId, 'CONFIRMED'),
    ...(linkedFirms && { linkedFirms: { ...record.linkedFirms, [enterpriseId]: linkedFirms } }),
  }),
  ...forInertEvents(recordEvents, unchanged),
});

export const newRecord = (recordId: string, { clusterId }: RecordStatement): RecordedAction => ({
  status: 'ENTERED',
  recordId,
  clusterId,
  versionCount: 0,
  billedParties: [],
  approvedBy: [],
});

/** The stream of a record begins with its proposal or with `SplitEntered`. Both have the command's input in `said`. */
const recordOfProposal = ({ stream, data }: RecordedEvent) =>
  newRecord(parseStreamId(stream).id, data['said'] as RecordStatement);

function countSplitRequest({ split }: RecordedAction, said: JsonObject) {
  const by = said['enterpriseId'] as EnterpriseId;
  return { ...split, by, requestCount: (split?.requestCount ?? 0) + 1 };
}

function followSplit(record: RecordedAction, { type, data }: RecordedEvent): RecordedAction['split'] {
  const { command, said } = data as { readonly command?: string; readonly said: JsonObject };
  if (command === 'SplitExpense') return countSplitRequest(record, said);
  return type === 'ChangeApproved' && record.split && 'paid' in said ? { ...record.split, typed: said } : record.split;
}

export function evolveRecordedAction(state: RecordedActionState, event: RecordedEvent<RecordedActionEvent>) {
  const record = evolveRecordEvents(state.status === 'ABSENT' ? recordOfProposal(event) : state, event);
  if (!isAboutChange(event)) return record;
  // A rejected record may be entered again for another cluster.
  const { clusterId } = record.versionCount === 0 ? recordOfProposal(event) : record;
  return { ...record, clusterId, approvedBy: [], ...ifSet({ split: followSplit(record, event) }) };
}
