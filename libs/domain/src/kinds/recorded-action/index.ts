import type { Aggregate } from '@jointly/kernel';
import { ConfirmRecordedAction, ObjectToRecordedAction } from './answers';
import type { RecordedActionEvent } from './events';
import { RecordJointAction, WithdrawRecordedAction } from './recording';
import { MarkRepaid } from './repaying';
import { CheckSplit, WithdrawSplit } from './split/afterwards';
import { SplitExpense } from './split/command';
import { evolveRecordedAction, type RecordedActionState } from './state';

export {
  ConfirmRecordedAction,
  daysToObject as daysToObjectToRecord,
  findEndOfObjection,
  ObjectToRecordedAction,
  toPart as toRecordPart,
} from './answers';
export { listDebtChanges } from './billing';
export { findCountedVersion } from './counted-parts';
export { ageRefusal as recordAgeRefusal, withWholeDays } from './dates';
export * from './events';
export { recordFiguresRefusal } from './figures';
export { listConcernedMembers } from './interests';
export * from './member-debts';
export { describeRepaid, listPayers, payersRefusal, weighPayers } from './payers';
export { readRecordCurrency } from './proposals';
export * from './proof';
export * from './recording';
export { refusal as recordRefusal } from './refusals';
export { MarkRepaid } from './repaying';
export { foreseeRecordResults } from './results';
export { calculateRecordShares, recordShareFields, type RecordShare } from './shares';
export { keepOddCents, keepRowTaxes } from './sharing';
export { withApproval as withRecordApproval, type RecordedAction, type RecordedActionState } from './state';
export { SplitExpense } from './split/command';
export * from './split/counting';
export * from './split/entry';
export * from './split/afterwards';
export { findFreeSplitNumber, isUnanswered, mostWaitingSplits } from './split/limits';
export { findNextReminder, RefuseSplits, RemindDebtor, type Partners } from './split/partners';
export { listShareAdjustments, readProposedStatement, toSplitStatement } from './split/statement';
export { splitFiguresRefusal } from './split/rules';
export * from './statement';
export { calculateRecordTotal } from './totals';
export { listTransferChanges } from './transfers';
export {
  countApprovalsNeeded,
  countSplitApprovals,
  findFirmsIn,
  findMissingApprovals,
  findWaitingRecord,
  foreseesThirdPerson,
} from './waiting';

/** A joint action that two officers recorded after it had happened. It contains no promise. */
export const recordedAction: Aggregate<RecordedActionState, RecordedActionEvent> = {
  category: 'recordedAction',
  initial: { status: 'ABSENT' },
  evolve: evolveRecordedAction,
  commands: [
    RecordJointAction,
    SplitExpense,
    CheckSplit,
    WithdrawSplit,
    WithdrawRecordedAction,
    ObjectToRecordedAction,
    ConfirmRecordedAction,
    MarkRepaid,
  ],
};
