// Accounts, payments, dues, years and disputes.
import { by, final, gap, sentAgain, type Area } from '../ways';

export const money: Area = {
  EnterPayment: by('ReverseItem'),
  EnterTransfer: gap('A transfer has no form that corrects or withdraws it.'),
  EnterExpense: by('ReverseItem'),
  EnterIncome: by('ReverseItem'),
  EnterIncomeOrExpense: by('ReverseItem'),
  WriteOff: by('ReverseItem'),
  ReverseItem: by('EnterPayment', 'EnterIncomeOrExpense', 'WriteOff'),
  AddPaymentEvidence: by('ReverseItem'),
  ReportPayment: by('WithdrawPaymentNotice'),
  WithdrawPaymentNotice: by('ReportPayment'),
  DismissPaymentNotice: by('ReportPayment', 'EnterPayment'),

  ProposeDues: by('ReverseBatch'),
  ProposeCharges: by('ReverseBatch'),
  ProposeOpeningList: by('ReverseBatch'),
  ReverseBatch: by('ProposeDues', 'ProposeCharges', 'ProposeOpeningList'),

  CloseYear: by('ReopenYear'),
  ReopenYear: by('CloseYear'),
  SetAccountNumbers: sentAgain(),
  SetCategory: sentAgain(),
  IssuePaymentRecord: final('It is a signed copy of the books, to which the member adds nothing.'),
  ShowPaymentRecord: sentAgain(),

  OpenDispute: by('AddDisputeStatement', 'WithdrawDispute'),
  AddDisputeStatement: final('The other side and the mediators have read it. A further statement can put it right.'),
  WithdrawDispute: by('OpenDispute'),
  ProposeDisputeOutcome: sentAgain(),
};
