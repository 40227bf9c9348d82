import { defineForm } from '../../forms/define-form';
import { requireShown } from '../../parts/lists/load-list';
import { resolveTypedParties } from './bank/payments';
import { dateMistakeLikeItsEntry } from './items/item-forms';
import { askAboutIncomeOrExpense, askAboutPayment, askAboutTransfer } from './payments/doubts';
import { askAboutDate } from './payments/late-entry';
import { askAboutAmount } from './payments/owed';
import { askAboutCountInBank } from './payments/own-entries';
import { requireNoteOnDoubts } from './year/close';

export const moneyForms = [
  defineForm('addDisputeStatement'),
  defineForm('addPaymentEvidence'),
  defineForm('closeYear', { checks: [requireNoteOnDoubts] }),
  defineForm('dismissPaymentNotice'),
  defineForm('enterIncomeOrExpense', { questions: [askAboutIncomeOrExpense, askAboutCountInBank] }),
  defineForm('enterPayments', {
    checks: [requireShown, resolveTypedParties],
    questions: [askAboutPayment, askAboutAmount, askAboutDate],
  }),
  defineForm('enterTransfer', { questions: [askAboutTransfer] }),
  defineForm('openDispute'),
  defineForm('proposeCharges'),
  defineForm('proposeDisputeOutcome'),
  defineForm('proposeDues'),
  defineForm('proposeOpeningList', { checks: [requireShown] }),
  defineForm('proposePaymentAccount'),
  defineForm('reopenYear'),
  defineForm('replaceMemberInvoice'),
  defineForm('reportPayment'),
  defineForm('reverseBatch'),
  defineForm('reverseItem', { checks: [dateMistakeLikeItsEntry] }),
  defineForm('setAccountNumbers'),
  defineForm('setBuyerDetails'),
  defineForm('setCategory'),
  defineForm('setSellerDetails'),
  defineForm('withdrawDispute'),
  defineForm('withdrawPaymentNotice'),
  defineForm('writeOff'),
];
