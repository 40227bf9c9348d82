// Accounts, payments, dues, years, disputes and recorded actions.
import { by, final, sentAgain, type Area } from '../ways';

export const money: Area = {
  EnterPayment: by('EnterPayment', 'ReverseItem'),
  EnterTransfer: by('EnterTransfer', 'ReverseItem'),
  EnterExpense: by('ReverseItem'),
  EnterIncome: by('ReverseItem'),
  EnterIncomeOrExpense: by('EnterIncomeOrExpense', 'ReverseItem'),
  WriteOff: by('WriteOff', 'ReverseItem'),
  ReverseItem: by('EnterPayment', 'EnterIncomeOrExpense', 'WriteOff'),
  AddPaymentEvidence: by('ReverseItem'),
  ReportPayment: by('ReportPayment', 'WithdrawPaymentNotice'),
  WithdrawPaymentNotice: by('ReportPayment'),
  DismissPaymentNotice: by('ReportPayment', 'EnterPayment'),

  ProposeDues: by('EditBatchTitle', 'CorrectBatch', 'ReverseBatch'),
  ProposeCharges: by('EditBatchTitle', 'CorrectBatch', 'ReverseBatch'),
  ProposeOpeningList: by('ReverseBatch'),
  ReverseBatch: by('ProposeDues', 'ProposeCharges', 'ProposeOpeningList'),

  CloseYear: by('ReopenYear'),
  ReopenYear: by('CloseYear'),
  IssuePaymentRecord: final('It is a signed copy of the books, to which the member adds nothing.'),
  ShowPaymentRecord: sentAgain(),

  OpenDispute: by('AddDisputeStatement', 'WithdrawDispute'),
  AddDisputeStatement: final('The other side and the mediators have read it. A further statement can put it right.'),
  WithdrawDispute: by('OpenDispute'),
  ProposeDisputeOutcome: sentAgain(),

  RecordJointAction: by('RecordJointAction.corrects', 'WithdrawRecordedAction'),
  SplitExpense: by('SplitExpense.corrects', 'WithdrawRecordedAction'),
  WithdrawRecordedAction: by('RecordJointAction'),
  ObjectToRecordedAction: by('ConfirmRecordedAction', 'RecordJointAction.upholds'),
  ConfirmRecordedAction: by('ObjectToRecordedAction', 'RecordJointAction.corrects'),
  MarkRepaid: sentAgain(),
  CheckSplit: sentAgain(),
  WithdrawSplit: by('SplitExpense'),
  RefuseSplits: sentAgain(),
  RemindDebtor: final('It only sends a message.'),
};
