import { defineForm } from '../../forms/define-form';
import { askAboutSecondAction } from '../../parts/joint-actions/second-action';
import { askAboutBaseline, askAboutOffer } from '../../parts/prices-alone/questions';
import { requireShownQuantity } from './member/answer';
import { citeEarlierPaper } from '../../parts/corrections/earlier-paper';
import { askAboutQuantities } from './planned-quantity';
import { askAboutTotal } from './staff/invoices';

export const bulkPurchaseForms = [
  defineForm('absorbExcessCost'),
  defineForm('answerBidder'),
  defineForm('awardDirectly'),
  defineForm('cancelBulkPurchase'),
  defineForm('changeTerms', { replacesRecord: true }),
  defineForm('closeDemand'),
  defineForm('confirmPurchase'),
  defineForm('declareBaseline', { checks: [citeEarlierPaper], questions: [askAboutBaseline] }),
  defineForm('declareDeliveryComplete'),
  defineForm('declineInvitation'),
  defineForm('endConflictOfInterest'),
  defineForm('inspectDelivery'),
  defineForm('inviteEnterprises'),
  defineForm('inviteSuppliers'),
  defineForm('leaveOutUnpaid'),
  defineForm('makeCommitment', { checks: [requireShownQuantity], questions: [askAboutQuantities] }),
  defineForm('moveBidDeadline'),
  defineForm('movePurchaseDates', { replacesRecord: true }),
  defineForm('openBids'),
  defineForm('openBulkPurchase', { questions: [askAboutSecondAction('BulkPurchase')] }),
  defineForm('openBulkPurchaseAgain'),
  defineForm('recordDelivery'),
  defineForm('recordHandOut', { replacesRecord: true }),
  defineForm('recordInvoice', { checks: [citeEarlierPaper], questions: [askAboutTotal] }),
  defineForm('recordLinksSent'),
  defineForm('recordOffer', { checks: [citeEarlierPaper], questions: [askAboutOffer] }),
  defineForm('registerDemand', { questions: [askAboutQuantities] }),
  defineForm('remindSuppliers'),
  defineForm('stateConflictOfInterest'),
  defineForm('voidInvoice'),
  defineForm('withdrawAward'),
  defineForm('withdrawFromPurchase'),
  defineForm('withdrawInspection'),
  defineForm('withdrawInvitation'),
];
