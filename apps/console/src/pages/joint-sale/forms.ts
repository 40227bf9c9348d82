// Declares what the server does with the forms for joint sales before it calls the API.
// - `checks` can change or refuse a form. `questions` ask the person to confirm something.
// - By default, a form is merged with what others have changed since it was opened. `unguarded` says why a form needs
//   no merge: it adds a new entry (`addsEntry`), takes a step and sends no saved values back (`takesStep`), agrees to
//   what the page showed (`confirmsShown`), or sends one answer that replaces the earlier one (`statesChoice`).
// - `pathInAction` is the form's address below the page of its joint action, and `[]` is that page itself. A waiting or
//   rejected entry links there, so that its proposer can enter it again.
import { defineForm } from '../../forms/define-form';
import { askAboutYear } from '../../parts/money/long-ago';
import { askAboutSecondAction } from '../../parts/joint-actions/second-action';
import { showCorrection } from '../../parts/corrections/compared-figures';
import { askAboutWaitingCorrection } from '../../parts/corrections/waiting-correction';
import { citeEarlierPaper } from '../../parts/corrections/earlier-paper';
import { askAboutGatePrices, askAboutKnownBuyer, askAboutSaleOffer } from '../../parts/prices-alone/questions';
import { showCorrectedTotals } from './corrected-totals';
import { askAboutDelivery, askAboutPromise } from '../../parts/joint-actions/sale-target';
import { askAboutSecondCost, askAboutSecondDelivery } from './repeats';
import { askAboutTaxNote } from './tax-note';
import { dropEmptiedGrades } from './terms';
import { nameAfterGoods } from './open/known-buyer';
import { requireWholeRows } from './sheet-checks';
import { askAboutNewSupplier, withTypedSupplier } from '../../parts/pickers/typed-supplier';

export const jointSaleForms = [
  defineForm('answerSaleDate', { unguarded: 'statesChoice' }),
  defineForm('cancelJointSale', { unguarded: 'takesStep' }),
  defineForm('closeSaleDeliveries', { unguarded: 'takesStep' }),
  defineForm('correctSalePromise', { questions: [askAboutWaitingCorrection, askAboutPromise, showCorrection] }),
  defineForm('correctSaleTerms', {
    checks: [dropEmptiedGrades],
    questions: [askAboutWaitingCorrection, askAboutTaxNote(), showCorrection],
  }),
  defineForm('excuseSalePromise', { unguarded: 'statesChoice' }),
  defineForm('moveSalePromise', { unguarded: 'takesStep' }),
  defineForm('noteGatePrices', { checks: [citeEarlierPaper], questions: [askAboutGatePrices, showCorrection] }),
  defineForm('openJointSale', {
    unguarded: 'addsEntry',
    checks: [nameAfterGoods],
    questions: [askAboutSecondAction('JointSale'), askAboutKnownBuyer, askAboutTaxNote('terms.'), askAboutNewSupplier],
    prepare: withTypedSupplier('knownBuyer.buyerId', true),
  }),
  defineForm('promiseToSell', { questions: [askAboutWaitingCorrection, askAboutPromise, showCorrection] }),
  defineForm('proposeSaleContract', { pathInAction: [], unguarded: 'confirmsShown' }),
  defineForm('recordSaleCost', {
    questions: [askAboutWaitingCorrection, askAboutSecondCost, askAboutYear('incurredAt'), showCorrection],
  }),
  defineForm('recordSaleDeliveries', {
    unguarded: 'addsEntry',
    checks: [citeEarlierPaper, requireWholeRows],
    questions: [askAboutYear('weighedAt')],
  }),
  defineForm('recordSaleDelivery', {
    pathInAction: [],
    unguarded: 'addsEntry',
    questions: [
      askAboutWaitingCorrection,
      askAboutDelivery,
      askAboutSecondDelivery,
      askAboutYear('weighedAt'),
      showCorrection,
    ],
  }),
  defineForm('recordSaleLotResult', {
    checks: [citeEarlierPaper],
    questions: [askAboutWaitingCorrection, showCorrection],
  }),
  defineForm('recordSaleOffer', {
    checks: [citeEarlierPaper],
    questions: [askAboutSaleOffer, showCorrection, showCorrectedTotals],
  }),
  defineForm('shareSaleProceeds', { unguarded: 'confirmsShown' }),
];
