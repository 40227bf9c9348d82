// Declares what the server does with the forms for order rounds before it calls the API.
// - `checks` can change or refuse a form. `questions` ask the person to confirm something.
// - By default, a form is merged with what others have changed since it was opened. `unguarded` says why a form needs
//   no merge: it adds a new entry (`addsEntry`), takes a step and sends no saved values back (`takesStep`), agrees to
//   what the page showed (`confirmsShown`), or sends one answer that replaces the earlier one (`statesChoice`).
// - `merge` replaces the default merge.
// - `pathInAction` is the form's address below the page of its joint action. A waiting or rejected entry links there,
//   so that its proposer can enter it again.
// - `addsToTotal` says whether the form adds to a total. Sending the same form again then needs a confirmation.
import { defineForm } from '../../forms/define-form';
import { askAboutDueDate, keepRecordedDueDate } from '../../forms/due-date';
import { requireShown } from '../../parts/lists/load-list';
import { askAboutArticlePrices } from '../../parts/prices-alone/questions';
import { askAboutYear } from '../../parts/money/long-ago';
import { refuseEmptyBasket, sendAsPhoneOrder } from './basket/editor';
import { mergeSentBasket } from './basket/merge-sent.query';
import { forgetUnsaved } from './basket/unsaved';
import { dropRemovedPlaces } from './places/edit';
import { dropPricesOfCrates } from './extras/form';
import { requireChangedList } from './prices/changed-list.query';
import { requireQuantity } from './sheet';
import { refuseUnnoticedReplacement } from './staff/empties';
import { requireKindOfCredit } from './staff/invoice-lines';
import { followCorrectedPrice } from './staff/price-correction';
import { showCorrectedCount } from './staff/receipt';
import { showCorrection } from '../../parts/corrections/compared-figures';
import { askAboutWaitingCorrection } from '../../parts/corrections/waiting-correction';
import { citeEarlierPaper } from '../../parts/corrections/earlier-paper';
import { askAboutFreeArticles, askAboutRoundCredit } from '../../parts/returns/questions';
import { requireReturnedRows } from '../../parts/returns/rows';
import { askAboutUnknownDeposit, isByDeposit } from './staff/empties-by-deposit';

export const orderRoundForms = [
  defineForm('acceptRoundFigures', { unguarded: 'confirmsShown' }),
  defineForm('answerRoundTaking', { unguarded: 'confirmsShown' }),
  defineForm('answerNewPrices', { unguarded: 'confirmsShown' }),
  defineForm('billRound', { unguarded: 'confirmsShown' }),
  defineForm('cancelOrderRound', { unguarded: 'takesStep' }),
  defineForm('chooseRoundPlace', { unguarded: 'statesChoice' }),
  defineForm('confirmRoundHandOuts', { unguarded: 'confirmsShown' }),
  defineForm('correctBasket', { questions: [askAboutWaitingCorrection, showCorrection] }),
  defineForm('correctPriceAlone', { questions: [showCorrection] }),
  defineForm('endSupplierInterest', { unguarded: 'takesStep' }),
  defineForm('endSupplyAgreement', { unguarded: 'takesStep' }),
  defineForm('importPriceListFile', { unguarded: 'confirmsShown', checks: [requireShown] }),
  defineForm('moveRoundBasket', { unguarded: 'takesStep' }),
  defineForm('openOrderRound', { unguarded: 'addsEntry' }),
  defineForm('placeRoundOrder', { unguarded: 'confirmsShown' }),
  defineForm('proposePriceChange', { checks: [requireChangedList], questions: [askAboutArticlePrices] }),
  defineForm('recordPhoneOrder', { merge: mergeSentBasket }),
  defineForm('recordRoundEmpties', {
    checks: [refuseUnnoticedReplacement],
    questions: [showCorrection, askAboutUnknownDeposit],
    addsToTotal: isByDeposit,
  }),
  defineForm('recordRoundExtra', { unguarded: 'addsEntry', questions: [showCorrection] }),
  defineForm('recordRoundHandOut', { checks: [requireQuantity], questions: [showCorrection] }),
  defineForm('recordRoundInvoice', {
    pathInAction: ['invoice'],
    unguarded: 'addsEntry',
    checks: [
      citeEarlierPaper,
      followCorrectedPrice,
      dropPricesOfCrates,
      keepRecordedDueDate,
      requireReturnedRows,
      requireKindOfCredit,
    ],
    questions: [askAboutWaitingCorrection, showCorrection, askAboutDueDate, askAboutRoundCredit],
  }),
  defineForm('recordRoundReceipt', { questions: [showCorrectedCount, askAboutFreeArticles] }),
  defineForm('restoreRoundDate', { unguarded: 'takesStep' }),
  defineForm('setBasket', { merge: mergeSentBasket, checks: [refuseEmptyBasket, forgetUnsaved, sendAsPhoneOrder] }),
  defineForm('setBaskets'),
  defineForm('setRoundPlaces', { checks: [dropRemovedPlaces] }),
  defineForm('skipRoundDate', { unguarded: 'takesStep' }),
  defineForm('skipRoundOrder', { unguarded: 'takesStep', questions: [askAboutYear('occurredAt')] }),
  defineForm('stateSupplierInterest', { unguarded: 'addsEntry' }),
  defineForm('stopRepeatingRounds', { unguarded: 'takesStep' }),
  defineForm('takeNewerPrices', { unguarded: 'confirmsShown' }),
  defineForm('voidRoundInvoice', { unguarded: 'takesStep' }),
  defineForm('withdrawRoundTaking', { unguarded: 'takesStep' }),
];
