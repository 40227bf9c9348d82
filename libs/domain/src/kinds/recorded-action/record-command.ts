// What the commands on an approved record have in common.
import { noSuch } from '../../framework/refusals';
import { recordedActionStream } from '../../framework/streams';
import { commandsOn, type ActionRule } from '../../joint-action/commands-on';
import type { RecordedActionEvent } from './events';
import type { RecordedAction } from './state';

export type RecordRule<Data = unknown, Known = unknown> = ActionRule<RecordedAction, Data, Known>;

const notFound = noSuch('record', 'recordId');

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
