import type { Party } from '../../accounts/events';
import { memberParty, ownAccount, postDebt } from '../../accounts/settlement/postings';
import { defineProcessManager, type Reaction } from '../../framework/process-manager';
import type { RecordedActionEvent, RecordVersion } from './events';

/** Posts what a billed record, its correction or its withdrawal changes on each account. It never posts a payment. */
export const recordSettlementProcess = defineProcessManager<RecordedActionEvent>('record-settlement', {
  JointActionRecorded: ({ data }) => [...followRecord(data, data.accountsToUpdate), ...postChanges(data)],
  RecordedActionWithdrawn: ({ data }) => [...followRecord(data, data.accountsToUpdate), ...postChanges(data)],
  RecordedActionConfirmed: ({ data }) => followRecord(data, [memberParty(data.enterpriseId)]),
  RecordedActionObjectedTo: ({ data }) => followRecord(data, [memberParty(data.enterpriseId)]),
});

type OfRecord = Pick<RecordVersion, 'recordId'>;

const actionOf = ({ recordId: id }: OfRecord) => ({ kind: 'recordedAction', id });

const followRecord = (record: OfRecord, parties: readonly Party[]): Reaction[] =>
  parties.map((party) => ({ type: 'FollowRecord', data: { party, action: actionOf(record) } }));

const postChanges = ({ postings, dueAt, ...record }: Pick<RecordVersion, 'recordId' | 'postings' | 'dueAt'>) =>
  postings.flatMap(({ party, isErased, ...item }) => {
    const action = { ...actionOf(record), ...(isErased && { part: party.id }) };
    return postDebt(isErased ? ownAccount() : party, { ...item, action, dueAt, corrects: true });
  });
