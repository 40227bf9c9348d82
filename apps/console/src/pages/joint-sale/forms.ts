// The mutations that a joint sale's pages may send. Before a form is sent, its `checks` can change or refuse it, and
// its `questions` can ask the person to confirm it. `replacesRecord` marks a form that saves a whole record, so that
// changes that others made in the meantime are kept.
import { defineForm } from '../../forms/define-form';
import { askAboutSecondAction } from '../../parts/joint-actions/second-action';
import { showCorrection } from '../../parts/corrections/compared-figures';
import { citeEarlierPaper } from '../../parts/corrections/earlier-paper';
import { askAboutGatePrices, askAboutSaleOffer } from '../../parts/prices-alone/questions';
import { showCorrectedTotals } from './corrected-totals';
import { askAboutDelivery, askAboutPromise } from './questions';
import { askAboutSecondCost, askAboutSecondDelivery } from './repeats';
import { dropEmptiedGrades } from './terms';

export const jointSaleForms = [
  defineForm('answerSaleDate'),
  defineForm('cancelJointSale'),
  defineForm('closeSaleDeliveries'),
  defineForm('correctSalePromise', { questions: [askAboutPromise, showCorrection], replacesRecord: true }),
  defineForm('correctSaleTerms', { checks: [dropEmptiedGrades], questions: [showCorrection], replacesRecord: true }),
  defineForm('excuseSalePromise'),
  defineForm('moveSaleDate'),
  defineForm('moveSalePromise'),
  defineForm('noteGatePrices', {
    checks: [citeEarlierPaper],
    questions: [askAboutGatePrices, showCorrection],
    replacesRecord: true,
  }),
  defineForm('openJointSale', { questions: [askAboutSecondAction('JointSale')] }),
  defineForm('promiseToSell', { questions: [askAboutPromise, showCorrection], replacesRecord: true }),
  defineForm('proposeSaleContract'),
  defineForm('recordSaleCost', { questions: [askAboutSecondCost, showCorrection], replacesRecord: true }),
  defineForm('recordSaleDelivery', { questions: [askAboutDelivery, askAboutSecondDelivery, showCorrection] }),
  defineForm('recordSaleLotResult', { checks: [citeEarlierPaper], questions: [showCorrection], replacesRecord: true }),
  defineForm('recordSaleOffer', {
    checks: [citeEarlierPaper],
    questions: [askAboutSaleOffer, showCorrection, showCorrectedTotals],
    replacesRecord: true,
  }),
  defineForm('sendSaleLot', { replacesRecord: true }),
  defineForm('shareSaleProceeds'),
];
