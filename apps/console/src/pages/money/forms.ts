// The mutations that the money pages' forms may send. Before a form is sent, its `checks` complete or refuse it, and
// its `questions` ask the person to confirm what looks like a mistake. `replacesRecord` marks a form that saves a whole
// record. The server then keeps what other people changed in that record while the form was open.
import { defineForm } from '../../forms/define-form';
import { showCorrection } from '../../parts/corrections/compared-figures';
import { requireShown } from '../../parts/lists/load-list';
import { resolveTypedParties } from './bank/payments';
import { fitPaymentToParty, keepRecordedMoment, keepRecordedPaper } from './correct/checks';
import { dateMistakeLikeItsEntry } from './items/item-forms';
import { askAboutIncomeOrExpense, askAboutPayment, askAboutTransfer } from './payments/doubts';
import { askAboutDate } from './payments/late-entry';
import { askAboutYear } from './payments/long-ago';
import { askAboutAmount } from './payments/owed';
import { askAboutCountInBank } from './payments/own-entries';
import { requireNoteOnDoubts } from './year/close';

/** These checks let a correction keep the time of day and the attachment of the entry that it corrects. */
const keepRecorded = [keepRecordedMoment, keepRecordedPaper];

export const moneyForms = [
  defineForm('addDisputeStatement'),
  defineForm('addPaymentEvidence'),
  defineForm('closeYear', { checks: [requireNoteOnDoubts] }),
  defineForm('dismissPaymentNotice'),
  defineForm('enterIncomeOrExpense', {
    checks: keepRecorded,
    questions: [askAboutIncomeOrExpense, askAboutCountInBank, askAboutYear('paidAt')],
  }),
  defineForm('enterPayments', {
    checks: [requireShown, resolveTypedParties, ...keepRecorded, fitPaymentToParty],
    questions: [askAboutPayment, askAboutAmount, askAboutDate, askAboutYear('payments.0.paidAt')],
  }),
  defineForm('enterTransfer', { checks: keepRecorded, questions: [askAboutTransfer, askAboutYear('paidAt')] }),
  defineForm('openDispute'),
  defineForm('proposeCharges'),
  defineForm('proposeDisputeOutcome'),
  defineForm('proposeDues'),
  defineForm('proposeOpeningList', { checks: [requireShown] }),
  defineForm('proposePaymentAccount'),
  defineForm('reopenYear'),
  defineForm('replaceMemberInvoice'),
  defineForm('reportPayment', { checks: [keepRecordedPaper], questions: [askAboutYear('paidAt')] }),
  defineForm('reverseBatch'),
  defineForm('correctBatch', { questions: [showCorrection] }),
  defineForm('editBatchTitle'),
  defineForm('reverseItem', { checks: [dateMistakeLikeItsEntry] }),
  defineForm('setAccountNumbers', { replacesRecord: true }),
  defineForm('setBuyerDetails', { replacesRecord: true }),
  defineForm('setCategory', { replacesRecord: true }),
  defineForm('setSellerDetails', { replacesRecord: true }),
  defineForm('withdrawDispute'),
  defineForm('withdrawPaymentNotice'),
  defineForm('writeOff', { checks: [keepRecordedMoment] }),
];
