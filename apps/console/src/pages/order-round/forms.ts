// The mutations that the forms of order rounds may send. Before a form is sent, its `checks` complete or refuse it, and
// its `questions` ask the person to confirm it. `replacesRecord` marks a form that saves a whole record. The server
// then keeps what other people changed in that record while the form was open.
import { defineForm } from '../../forms/define-form';
import { requireShown } from '../../parts/lists/load-list';
import { askAboutArticlePrices } from '../../parts/prices-alone/questions';
import { refuseEmptyBasket, sendAsPhoneOrder } from './basket/editor';
import { forgetUnsaved } from './basket/unsaved';
import { dropRemovedPlaces } from './places/edit';
import { dropPricesOfCrates } from './extras/form';
import { requireQuantity } from './sheet';
import { refuseUnnoticedReplacement } from './staff/empties';
import { followCorrectedPrice } from './staff/price-correction';
import { showCorrectedCount } from './staff/receipt';
import { showCorrection } from '../../parts/corrections/compared-figures';
import { citeEarlierPaper } from '../../parts/corrections/earlier-paper';

export const orderRoundForms = [
  defineForm('assignRoundPlace'),
  defineForm('acceptRoundFigures'),
  defineForm('answerRoundTaking'),
  defineForm('answerNewPrices'),
  defineForm('billRound'),
  defineForm('cancelOrderRound'),
  defineForm('changeRoundCollection', { replacesRecord: true }),
  defineForm('changeRoundDeadline', { replacesRecord: true }),
  defineForm('chooseRoundPlace'),
  defineForm('confirmRoundHandOuts'),
  defineForm('correctBasket', { questions: [showCorrection], replacesRecord: true }),
  defineForm('correctPriceAlone', { questions: [showCorrection] }),
  defineForm('endSupplierInterest'),
  defineForm('endSupplyAgreement'),
  defineForm('importPriceListFile', { checks: [requireShown] }),
  defineForm('moveRoundBasket'),
  defineForm('openOrderRound'),
  defineForm('placeRoundOrder'),
  defineForm('proposePriceChange', { questions: [askAboutArticlePrices], replacesRecord: true }),
  defineForm('proposeSupplyTerms', { replacesRecord: true }),
  defineForm('recordPhoneOrder'),
  defineForm('recordRoundEmpties', {
    checks: [refuseUnnoticedReplacement],
    questions: [showCorrection],
    replacesRecord: true,
  }),
  defineForm('recordRoundExtra', { questions: [showCorrection] }),
  defineForm('recordRoundHandOut', { checks: [requireQuantity], questions: [showCorrection], replacesRecord: true }),
  defineForm('recordRoundInvoice', {
    checks: [citeEarlierPaper, followCorrectedPrice, dropPricesOfCrates],
    questions: [showCorrection],
  }),
  defineForm('recordRoundReceipt', { questions: [showCorrectedCount], replacesRecord: true }),
  defineForm('repeatRounds', { replacesRecord: true }),
  defineForm('restoreRoundDate'),
  defineForm('setBasket', { checks: [refuseEmptyBasket, forgetUnsaved, sendAsPhoneOrder] }),
  defineForm('setBaskets'),
  defineForm('setRoundPlaces', { checks: [dropRemovedPlaces], replacesRecord: true }),
  defineForm('skipRoundDate'),
  defineForm('skipRoundOrder'),
  defineForm('stateSupplierInterest'),
  defineForm('stopRepeatingRounds'),
  defineForm('takeNewerPrices'),
  defineForm('voidRoundInvoice'),
  defineForm('withdrawRoundTaking'),
];
