import { defineForm } from '../../forms/define-form';
import { requireShown } from '../../parts/lists/load-list';
import { askAboutArticlePrices } from '../../parts/prices-alone/questions';
import { refuseEmptyBasket, sendAsPhoneOrder } from './basket/editor';
import { forgetUnsaved } from './basket/unsaved';
import { requireQuantity } from './sheet';
import { refuseUnnoticedReplacement } from './staff/empties';

export const orderRoundForms = [
  defineForm('billRound'),
  defineForm('cancelOrderRound'),
  defineForm('changeRoundCollection'),
  defineForm('changeRoundDeadline'),
  defineForm('endSupplierInterest'),
  defineForm('endSupplyAgreement'),
  defineForm('importPriceListFile', { checks: [requireShown] }),
  defineForm('openOrderRound'),
  defineForm('placeRoundOrder'),
  defineForm('proposePriceChange', { questions: [askAboutArticlePrices] }),
  defineForm('proposeSupplyTerms'),
  defineForm('recordPhoneOrder'),
  defineForm('recordRoundEmpties', { checks: [refuseUnnoticedReplacement] }),
  defineForm('recordRoundHandOut', { checks: [requireQuantity] }),
  defineForm('recordRoundInvoice'),
  defineForm('recordRoundReceipt', { replacesRecord: true }),
  defineForm('setBasket', { checks: [refuseEmptyBasket, forgetUnsaved, sendAsPhoneOrder] }),
  defineForm('setBaskets'),
  defineForm('stateSupplierInterest'),
  defineForm('voidRoundInvoice'),
];
