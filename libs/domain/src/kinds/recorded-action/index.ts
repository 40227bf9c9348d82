import type { Aggregate } from '@jointly/kernel';
import { ConfirmRecordedAction, ObjectToRecordedAction } from './answers';
import type { RecordedActionEvent } from './events';
import { RecordJointAction, WithdrawRecordedAction } from './recording';
import { evolveRecordedAction, type RecordedActionState } from './state';

export { ConfirmRecordedAction, ObjectToRecordedAction } from './answers';
export { hasProofOfSaving, withWholeDays } from './dates';
export * from './events';
export { recordFiguresRefusal } from './figures';
export * from './recording';
export { refusal as recordRefusal } from './refusals';
export { calculateRecordShares, calculateRecordTotal, recordShareFields, type RecordShare } from './shares';
export type { RecordedAction, RecordedActionState } from './state';
export * from './statement';

/** A joint action that two officers recorded after it had happened. It contains no promise. */
export const recordedAction: Aggregate<RecordedActionState, RecordedActionEvent> = {
  category: 'recordedAction',
  initial: { status: 'ABSENT' },
  evolve: evolveRecordedAction,
  commands: [RecordJointAction, WithdrawRecordedAction, ObjectToRecordedAction, ConfirmRecordedAction],
};
