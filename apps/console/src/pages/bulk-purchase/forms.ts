import { defineForm } from '../../forms/define-form';
import { askAboutSecondAction } from '../../parts/joint-actions/second-action';
import { askAboutBaseline, askAboutOffer } from '../../parts/prices-alone/questions';
import { requireShownQuantity } from './member/answer';

export const bulkPurchaseForms = [
  defineForm('absorbExcessCost'),
  defineForm('answerBidder'),
  defineForm('awardDirectly'),
  defineForm('cancelBulkPurchase'),
  defineForm('changeTerms'),
  defineForm('closeDemand'),
  defineForm('confirmPurchase'),
  defineForm('declareBaseline', { questions: [askAboutBaseline] }),
  defineForm('declareDeliveryComplete'),
  defineForm('declineInvitation'),
  defineForm('endConflictOfInterest'),
  defineForm('inspectDelivery'),
  defineForm('inviteEnterprises'),
  defineForm('inviteSuppliers'),
  defineForm('leaveOutUnpaid'),
  defineForm('makeCommitment', { checks: [requireShownQuantity] }),
  defineForm('openBids'),
  defineForm('openBulkPurchase', { questions: [askAboutSecondAction('BulkPurchase')] }),
  defineForm('openBulkPurchaseAgain'),
  defineForm('recordDelivery'),
  defineForm('recordHandOut'),
  defineForm('recordInvoice'),
  defineForm('recordLinksSent'),
  defineForm('recordOffer', { questions: [askAboutOffer] }),
  defineForm('registerDemand'),
  defineForm('remindSuppliers'),
  defineForm('stateConflictOfInterest'),
  defineForm('voidInvoice'),
  defineForm('withdrawAward'),
  defineForm('withdrawFromPurchase'),
  defineForm('withdrawInspection'),
  defineForm('withdrawInvitation'),
];
