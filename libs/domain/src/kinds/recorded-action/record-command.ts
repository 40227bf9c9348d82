// What the commands on an approved record have in common.
import type { Command, EnterpriseId } from '@jointly/kernel';
import { requiresRole, type AssociationLookups } from '../../authority';
import type { ByEnterprise } from '../../framework/lookups';
import { noSuch } from '../../framework/refusals';
import { recordedActionStream } from '../../framework/streams';
import { commandsOn, type ActionRule } from '../../joint-action/commands-on';
import type { RecordedActionEvent } from './events';
import { listMemberDebts } from './member-debts';
import { findPart, type RecordedAction } from './state';

export type RecordRule<Data = unknown, Known = unknown> = ActionRule<RecordedAction, Data, Known>;

const notFound = noSuch('record', 'recordId');

/** All members see an approved record. A split is seen by its author, and by those with a part or a debt in it. */
function isShownTo({ current, split, repayments }: RecordedAction, member: EnterpriseId): boolean {
  if (!split) return current !== undefined;
  const hasDebt = listMemberDebts(current, repayments).some(({ debtorId }) => debtorId === member);
  return split.by === member || findPart(current, member) !== undefined || hasDebt;
}

/** Whether the sender sees the record, as a coordinator or for the member. Others must not learn that it exists. */
export const seesRecord = (
  record: RecordedAction,
  command: Command<ByEnterprise>,
  known: AssociationLookups,
): boolean =>
  isShownTo(record, command.data.enterpriseId) || requiresRole('COORDINATOR')(command, record, known) === undefined;

export const { command: recordCommand, memberCommand: memberRecordCommand } = commandsOn<
  RecordedAction,
  RecordedActionEvent,
  'recordId'
>({
  id: 'recordId',
  idDescription: 'The record, as `recordedActions` lists it.',
  stream: recordedActionStream,
  notFound,
  isUnderway: ({ current }) => (current ? undefined : notFound),
});
