import { defineForm } from '../../forms/define-form';
import { askAboutSecondAction } from '../../parts/joint-actions/second-action';
import { askAboutGatePrices, askAboutSaleOffer } from '../../parts/prices-alone/questions';

export const jointSaleForms = [
  defineForm('cancelJointSale'),
  defineForm('closeSaleDeliveries'),
  defineForm('excuseSalePromise'),
  defineForm('noteGatePrices', { questions: [askAboutGatePrices] }),
  defineForm('openJointSale', { questions: [askAboutSecondAction('JointSale')] }),
  defineForm('promiseToSell'),
  defineForm('proposeSaleContract'),
  defineForm('recordSaleCost'),
  defineForm('recordSaleDelivery'),
  defineForm('recordSaleLotResult'),
  defineForm('recordSaleOffer', { questions: [askAboutSaleOffer] }),
  defineForm('sendSaleLot'),
  defineForm('shareSaleProceeds'),
];
