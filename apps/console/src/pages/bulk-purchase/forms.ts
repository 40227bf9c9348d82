import { defineForm } from '../../forms/define-form';
import { askAboutSecondAction } from '../../parts/joint-actions/second-action';
import { askAboutBaseline, askAboutOffer } from '../../parts/prices-alone/questions';
import { requireShownQuantity } from './member/answer';
import { showCorrection } from '../../parts/corrections/compared-figures';
import { citeEarlierPaper } from '../../parts/corrections/earlier-paper';
import { askAboutQuantities } from './planned-quantity';
import { askAboutTotal } from './staff/invoices';

/**
 * The mutations that browsers may send for bulk purchases. `checks` can change or refuse a form. `questions` ask the
 * person to confirm something before it is saved. With `replacesRecord`, other people's changes are merged in first.
 */
export const bulkPurchaseForms = [
  defineForm('absorbExcessCost'),
  defineForm('answerBidder'),
  defineForm('awardDirectly'),
  defineForm('cancelBulkPurchase'),
  defineForm('changeTerms', { replacesRecord: true }),
  defineForm('closeDemand'),
  defineForm('confirmPurchase'),
  defineForm('correctCommitment', { questions: [showCorrection] }),
  defineForm('declareBaseline', { checks: [citeEarlierPaper], questions: [askAboutBaseline, showCorrection] }),
  defineForm('declareDeliveryComplete'),
  defineForm('declineInvitation'),
  defineForm('endConflictOfInterest'),
  defineForm('giveLeftoverGoods'),
  defineForm('inspectDelivery', { questions: [showCorrection] }),
  defineForm('inviteEnterprises'),
  defineForm('inviteSuppliers'),
  defineForm('leaveOutUnpaid'),
  defineForm('makeCommitment', { checks: [requireShownQuantity], questions: [askAboutQuantities] }),
  defineForm('moveBidDeadline'),
  defineForm('movePurchaseDates', { replacesRecord: true }),
  defineForm('movePurchaseOrder'),
  defineForm('openBids'),
  defineForm('openBulkPurchase', { questions: [askAboutSecondAction('BulkPurchase')] }),
  defineForm('openBulkPurchaseAgain'),
  defineForm('recordBidDeadlineTold'),
  defineForm('recordDelivery', { questions: [showCorrection] }),
  defineForm('recordHandOut', { questions: [showCorrection], replacesRecord: true }),
  defineForm('recordInvoice', { checks: [citeEarlierPaper], questions: [askAboutTotal] }),
  defineForm('recordLinksSent'),
  defineForm('recordOffer', { checks: [citeEarlierPaper], questions: [askAboutOffer, showCorrection] }),
  defineForm('registerDemand', { questions: [askAboutQuantities, showCorrection] }),
  defineForm('remindSuppliers'),
  defineForm('stateConflictOfInterest'),
  defineForm('voidInvoice'),
  defineForm('withdrawAward'),
  defineForm('withdrawFromPurchase'),
  defineForm('withdrawInspection'),
  defineForm('withdrawInvitation'),
];
