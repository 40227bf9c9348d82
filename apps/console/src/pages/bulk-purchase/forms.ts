// Declares what the server does with the forms for bulk purchases before it calls the API.
// - `checks` can change or refuse a form. `questions` ask the person to confirm something.
// - By default, a form is merged with what others have changed since it was opened. `unguarded` says why a form needs
//   no merge: it adds a new entry (`addsEntry`), takes a step and sends no saved values back (`takesStep`), agrees to
//   what the page showed (`confirmsShown`), or sends one answer that replaces the earlier one (`statesChoice`).
// - `pathInAction` is the form's address below the page of its joint action, and `[]` is that page itself. A waiting or
//   rejected entry links there, so that its proposer can enter it again.
// - `isOfferedWhileAllowed` sends a form even if its page no longer has it, so that the API says why it is too late.
import { defineForm } from '../../forms/define-form';
import { requireTicked } from '../../parts/lists/require-ticked';
import { askAboutSecondAction } from '../../parts/joint-actions/second-action';
import { askAboutBaseline, askAboutKnownPrice, askAboutOffer } from '../../parts/prices-alone/questions';
import { requireShownQuantity } from './member/answer';
import { showCorrection } from '../../parts/corrections/compared-figures';
import { askAboutWaitingCorrection } from '../../parts/corrections/waiting-correction';
import { citeEarlierPaper, citingEarlierPaper } from '../../parts/corrections/earlier-paper';
import { askAboutQuantities } from './planned-quantity';
import { askAboutTotal } from './staff/invoices';
import { askAboutEnclosedTotal, completeInvoice } from './known-price/accepting';
import { askAboutRepeatedInvoice } from './staff/repeated-invoice';
import { askAboutSharedCredit } from '../../parts/returns/signposts';
import { askAboutFreeDelivery, askAboutPurchaseCredit } from '../../parts/returns/questions';
import { requireReturnedRows } from '../../parts/returns/rows';
import { askAboutNewSupplier, withTypedSupplier } from '../../parts/pickers/typed-supplier';
import { fillInQuantities } from './known-price/quantities';

export const bulkPurchaseForms = [
  defineForm('absorbExcessCost', { unguarded: 'confirmsShown' }),
  defineForm('answerBidder', { unguarded: 'addsEntry' }),
  defineForm('awardDirectly', { pathInAction: [], unguarded: 'confirmsShown' }),
  defineForm('buyAtKnownPrice', {
    pathInAction: ['price'],
    unguarded: 'addsEntry',
    checks: [citeEarlierPaper, citingEarlierPaper('comparisonEvidence'), fillInQuantities],
    questions: [askAboutKnownPrice, askAboutSecondAction('BulkPurchase'), askAboutNewSupplier],
    prepare: withTypedSupplier('supplierId'),
  }),
  defineForm('cancelBulkPurchase', { unguarded: 'takesStep' }),
  defineForm('changeTerms'),
  defineForm('closeDemand', { unguarded: 'takesStep' }),
  defineForm('confirmPurchase', { unguarded: 'confirmsShown' }),
  defineForm('correctCommitment', { questions: [askAboutWaitingCorrection, showCorrection] }),
  defineForm('declareBaseline', {
    pathInAction: [],
    unguarded: 'addsEntry',
    checks: [citeEarlierPaper],
    questions: [askAboutWaitingCorrection, askAboutBaseline, showCorrection],
  }),
  defineForm('declareDeliveryComplete', { unguarded: 'takesStep' }),
  defineForm('declineInvitation', { unguarded: 'statesChoice' }),
  defineForm('endConflictOfInterest', { unguarded: 'takesStep' }),
  defineForm('giveLeftoverGoods', { unguarded: 'confirmsShown' }),
  defineForm('inspectDelivery', {
    unguarded: 'addsEntry',
    checks: [completeInvoice],
    questions: [showCorrection, askAboutEnclosedTotal],
  }),
  defineForm('inviteEnterprises', { unguarded: 'addsEntry', checks: [requireTicked('each.enterpriseIds.')] }),
  defineForm('inviteSuppliers', { pathInAction: [], unguarded: 'addsEntry', checks: [requireTicked('supplierIds')] }),
  defineForm('leaveOutUnpaid', { unguarded: 'confirmsShown' }),
  defineForm('makeCommitment', {
    isOfferedWhileAllowed: true,
    checks: [requireShownQuantity],
    questions: [askAboutQuantities],
  }),
  defineForm('movePurchaseOrder', { unguarded: 'confirmsShown' }),
  defineForm('openBids', { unguarded: 'takesStep' }),
  defineForm('openBulkPurchase', { unguarded: 'addsEntry', questions: [askAboutSecondAction('BulkPurchase')] }),
  defineForm('openBulkPurchaseAgain', { unguarded: 'addsEntry' }),
  defineForm('recordBidDeadlineTold', { unguarded: 'takesStep', checks: [requireTicked('supplierIds')] }),
  defineForm('recordDelivery', { unguarded: 'addsEntry', questions: [showCorrection, askAboutFreeDelivery] }),
  defineForm('recordHandOut', { pathInAction: ['hand-out'], questions: [showCorrection] }),
  defineForm('recordInvoice', {
    pathInAction: [],
    unguarded: 'addsEntry',
    checks: [citeEarlierPaper, requireReturnedRows],
    questions: [
      askAboutWaitingCorrection,
      askAboutRepeatedInvoice,
      askAboutSharedCredit,
      askAboutPurchaseCredit,
      askAboutTotal,
    ],
  }),
  defineForm('recordLinksSent', { unguarded: 'takesStep' }),
  defineForm('recordOffer', {
    pathInAction: [],
    unguarded: 'addsEntry',
    checks: [citeEarlierPaper],
    questions: [askAboutOffer, showCorrection],
  }),
  defineForm('registerDemand', { isOfferedWhileAllowed: true, questions: [askAboutQuantities, showCorrection] }),
  defineForm('remindSuppliers', { unguarded: 'takesStep' }),
  defineForm('stateConflictOfInterest', { unguarded: 'addsEntry' }),
  defineForm('voidInvoice', { unguarded: 'takesStep' }),
  defineForm('withdrawAward', { unguarded: 'takesStep' }),
  defineForm('withdrawFromPurchase', { unguarded: 'takesStep' }),
  defineForm('withdrawInspection', { unguarded: 'takesStep' }),
  defineForm('withdrawInvitation', { unguarded: 'takesStep' }),
];
