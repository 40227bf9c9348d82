// Declares what the server does with the forms for bookkeeping before it calls the API.
// - `checks` can change or refuse a form. `questions` ask the person to confirm something.
// - By default, a form is merged with what others have changed since it was opened. `unguarded` says why a form needs
//   no merge: it adds a new entry (`addsEntry`), takes a step and sends no saved values back (`takesStep`), or agrees
//   to what the page showed (`confirmsShown`).
// - `pathInAction` is the form's address below the page of its dispute, and `[]` is that page itself. A waiting or
//   rejected entry links there, so that its proposer can enter it again. `path` does the same for a form outside of
//   joint actions.
// - `reword` fits a refusal of the API to the form.
import { defineForm } from '../../forms/define-form';
import { askAboutDueDate } from '../../forms/due-date';
import { rewordByField } from '../../forms/reword';
import { requireTicked } from '../../parts/lists/require-ticked';
import { showCorrection } from '../../parts/corrections/compared-figures';
import { requireShown } from '../../parts/lists/load-list';
import { requireChosenPayment, resolveTypedParties } from './bank/payments';
import { splitRows } from './bank/split-form';
import { fitPaymentToParty, keepRecordedMoment, keepRecordedPaper } from './correct/checks';
import { nameRefusedLine } from './dues-and-opening-lists/opening-lines';
import { applyCauseOfReversal } from './items/reverse-form';
import { askAboutIncomeOrExpense, askAboutPayment, askAboutTransfer } from './payments/doubts';
import { askAboutDate } from './payments/late-entry';
import { askAboutYear } from '../../parts/money/long-ago';
import { askAboutAmount } from './payments/owed';
import { askAboutCountInBank, requireTickForUnpaid } from './payments/own-entries';
import { askAboutTickedPayments, askAboutTickedYears, requireTickedDays, requireTickedPayment } from './ticking/checks';
import { requireNoteOnDoubts } from './year/close';
import { splitAddedTills } from './till';

/** These checks let a correction keep the time of day and the attachment of the entry that it corrects. */
const keepRecorded = [keepRecordedMoment, keepRecordedPaper];

export const moneyForms = [
  defineForm('addDisputeStatement', { unguarded: 'addsEntry' }),
  defineForm('addPaymentEvidence', { unguarded: 'addsEntry' }),
  defineForm('closeYear', { unguarded: 'confirmsShown', checks: [requireNoteOnDoubts] }),
  defineForm('dismissPaymentNotice', { unguarded: 'takesStep' }),
  defineForm('enterIncomeOrExpense', {
    unguarded: 'addsEntry',
    checks: [...keepRecorded, splitAddedTills, requireTickForUnpaid],
    questions: [askAboutIncomeOrExpense, askAboutCountInBank, askAboutYear('paidAt'), askAboutDueDate],
  }),
  defineForm('enterPayments', {
    unguarded: 'addsEntry',
    checks: [
      requireShown,
      requireTickedPayment,
      requireTickedDays,
      resolveTypedParties,
      splitRows,
      requireChosenPayment,
      ...keepRecorded,
      fitPaymentToParty,
      splitAddedTills,
    ],
    questions: [
      askAboutPayment,
      askAboutTickedPayments,
      askAboutTickedYears,
      askAboutAmount,
      askAboutDate,
      askAboutYear('payments.0.paidAt'),
      askAboutDueDate,
    ],
  }),
  defineForm('enterTransfer', {
    unguarded: 'addsEntry',
    checks: [...keepRecorded, splitAddedTills],
    questions: [askAboutTransfer, askAboutYear('datedAt')],
  }),
  defineForm('openDispute', { unguarded: 'addsEntry' }),
  defineForm('proposeCharges', { unguarded: 'addsEntry', checks: [requireTicked('memberIds')] }),
  defineForm('proposeDisputeOutcome', { pathInAction: [], unguarded: 'addsEntry' }),
  defineForm('proposeDues', { unguarded: 'confirmsShown' }),
  defineForm('proposeOpeningList', { unguarded: 'confirmsShown', checks: [requireShown], reword: nameRefusedLine }),
  defineForm('proposePaymentAccount', { path: ['money', 'details'] }),
  defineForm('reopenYear', { unguarded: 'takesStep' }),
  defineForm('replaceMemberInvoice', { unguarded: 'takesStep' }),
  defineForm('reportPayment', {
    unguarded: 'addsEntry',
    checks: [keepRecordedPaper],
    questions: [askAboutYear('paidAt')],
  }),
  defineForm('reverseBatch', { unguarded: 'addsEntry' }),
  defineForm('correctBatch', { questions: [showCorrection] }),
  defineForm('reverseItem', {
    unguarded: 'takesStep',
    checks: [applyCauseOfReversal],
    reword: rewordByField({ dueAt: 'NO_TIME_AFTER_RETURN' }),
    questions: [askAboutYear('datedAt'), askAboutDueDate],
  }),
  defineForm('setBuyerDetails'),
  defineForm('setSaleBuyerDetails'),
  defineForm('setSellerDetails'),
  defineForm('withdrawDispute', { unguarded: 'takesStep' }),
  defineForm('withdrawPaymentNotice', { unguarded: 'takesStep' }),
  defineForm('writeOff', {
    unguarded: 'addsEntry',
    checks: [keepRecordedMoment],
    questions: [askAboutYear('datedAt')],
  }),
];
