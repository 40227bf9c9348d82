import { ifSet } from '@jointly/kernel';
import { postDebt } from '../../accounts/settlement/postings';
import { defineProcessManager, type Reaction } from '../../framework/process-manager';
import type { RecordedActionEvent, RecordVersion } from './events';

/** Posts what a billed record, its correction or its withdrawal changes on each account. It never posts a payment. */
export const recordSettlementProcess = defineProcessManager<RecordedActionEvent>('record-settlement', {
  JointActionRecorded: ({ data }) => postChanges(data),
  RecordedActionWithdrawn: ({ data }) => postChanges(data),
});

type Decided = Pick<RecordVersion, 'recordId' | 'postings' | 'dueAt'> &
  Partial<Pick<RecordVersion, 'happenedAt' | 'reference'>>;

function postChanges({ recordId, postings, dueAt, happenedAt: datedAt, reference }: Decided): Reaction[] {
  const action = { kind: 'recordedAction', id: recordId };
  return postings.flatMap(({ party, ...item }) => {
    const document = party.kind === 'SUPPLIER' ? reference : undefined;
    return postDebt(party, { ...item, action, dueAt, datedAt, corrects: true, ...ifSet({ document }) });
  });
}
