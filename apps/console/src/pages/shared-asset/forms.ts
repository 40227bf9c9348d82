// Declares what the server does with the forms for shared assets before it calls the API. `checks` can change or refuse
// a form. `questions` ask the person to confirm something. `unguarded` says why a form is not merged with what others
// have changed meanwhile. See forms/define-form.ts.
// `pathInAction` says where a form is, so that a waiting or rejected entry can be entered again there. It is the path
// below the asset's page, and `[]` is that page itself. With `isOfferedWhileAllowed`, a form is still sent after it has
// disappeared from its page, so that the API can say why it is too late.
import { defineForm } from '../../forms/define-form';
import { requireTicked } from '../../parts/lists/require-ticked';
import { askAboutOwnWaiting } from '../../parts/corrections/own-waiting';
import { askAboutSecondAction } from '../../parts/joint-actions/second-action';
import { askAboutHirePrice } from '../../parts/prices-alone/questions';
import { askAboutFurtherPieces, askAboutPriceOvernight, requireFreePieces } from './booking-price';
import { leaveOutUnchangedDay } from './day-field';
import { addDatesToTimes } from './logbook-form';
import { showBillOfNewEntry, showBillOfNewTimes } from './new-bill';
import { askAboutLateRelease, askAboutNewPrices } from './questions';
import { requireTimeOfLateReturn } from './exchanges';
import { leaveOutDebtIfOwned, takeGrantsOffTotal } from './purchase';
import { askAboutSetUpPrices, setUpChecks } from './set-up-checks';
import { askAboutPlannedPrice, showCorrection } from '../../parts/corrections/compared-figures';
import { askAboutWaitingCorrection } from '../../parts/corrections/waiting-correction';
import { citeEarlierPaper } from '../../parts/corrections/earlier-paper';

export const sharedAssetForms = [
  defineForm('callOffAsset', { unguarded: 'takesStep' }),
  defineForm('cancelMaintenance', { unguarded: 'takesStep' }),
  defineForm('cancelRun', { unguarded: 'takesStep' }),
  defineForm('changeAccessRules', { pathInAction: ['settings'] }),
  defineForm('changeBooking', {
    checks: [requireFreePieces],
    questions: [askAboutLateRelease, askAboutPriceOvernight],
  }),
  defineForm('commissionAsset', {
    pathInAction: [],
    unguarded: 'takesStep',
    checks: setUpChecks,
    questions: [askAboutSetUpPrices],
  }),
  defineForm('completeMaintenance', { unguarded: 'addsEntry' }),
  defineForm('completeRun', { unguarded: 'confirmsShown' }),
  defineForm('confirmBooking', { unguarded: 'takesStep' }),
  defineForm('correctMeterReading', { questions: [showCorrection] }),
  defineForm('correctRunCost', { questions: [askAboutWaitingCorrection, showCorrection] }),
  defineForm('correctRunTerms', { questions: [askAboutWaitingCorrection, showCorrection] }),
  defineForm('correctUse', { questions: [askAboutWaitingCorrection, showBillOfNewTimes] }),
  defineForm('declareHireBaseline', {
    pathInAction: ['settings'],
    unguarded: 'addsEntry',
    checks: [citeEarlierPaper],
    questions: [askAboutWaitingCorrection, askAboutHirePrice, showCorrection],
  }),
  defineForm('disputeUse', { unguarded: 'addsEntry' }),
  defineForm('endDowntime', { unguarded: 'takesStep' }),
  defineForm('excuseBooking', { unguarded: 'takesStep' }),
  defineForm('extendBooking', { unguarded: 'takesStep', questions: [askAboutPriceOvernight] }),
  defineForm('issueShare', { unguarded: 'addsEntry', questions: [askAboutOwnWaiting('assetId', 'enterpriseId')] }),
  defineForm('joinRun', { isOfferedWhileAllowed: true, questions: [showCorrection] }),
  defineForm('leaveRun', { unguarded: 'takesStep' }),
  defineForm('nameCustodians', { checks: [requireTicked('custodians')] }),
  defineForm('recordAcquisition', {
    pathInAction: [],
    checks: [leaveOutUnchangedDay, leaveOutDebtIfOwned, takeGrantsOffTotal],
    questions: [showCorrection, askAboutPlannedPrice],
  }),
  defineForm('recordAssetCost', {
    pathInAction: ['finances'],
    unguarded: 'addsEntry',
    checks: [leaveOutUnchangedDay],
    questions: [askAboutWaitingCorrection, askAboutOwnWaiting('assetId', 'supplierId'), showCorrection],
  }),
  defineForm('recordHandOver', { unguarded: 'takesStep' }),
  defineForm('recordMeterReading', { unguarded: 'addsEntry' }),
  defineForm('recordPastUse', { unguarded: 'addsEntry', questions: [showBillOfNewEntry] }),
  defineForm('recordPastUses', { unguarded: 'addsEntry', checks: [addDatesToTimes] }),
  defineForm('recordReturn', { unguarded: 'takesStep', checks: [requireTimeOfLateReturn] }),
  defineForm('registerAsset', {
    pathInAction: [],
    unguarded: 'addsEntry',
    questions: [askAboutSecondAction('SharedAsset'), askAboutSetUpPrices],
    checks: [requireTicked('custodians'), ...setUpChecks],
  }),
  defineForm('releaseBooking', { unguarded: 'takesStep', questions: [askAboutLateRelease] }),
  defineForm('reportBreakdown', { unguarded: 'addsEntry' }),
  defineForm('reportDamage', { unguarded: 'addsEntry' }),
  defineForm('reportDowntime', { unguarded: 'addsEntry' }),
  defineForm('requestBooking', {
    unguarded: 'addsEntry',
    checks: [requireFreePieces],
    questions: [askAboutFurtherPieces, askAboutPriceOvernight],
  }),
  defineForm('requestRecurringBooking', {
    unguarded: 'addsEntry',
    questions: [askAboutFurtherPieces, askAboutPriceOvernight],
  }),
  defineForm('retireAsset', { unguarded: 'takesStep' }),
  defineForm('scheduleMaintenance', { unguarded: 'addsEntry' }),
  defineForm('scheduleRun', { unguarded: 'addsEntry' }),
  defineForm('setTariff', { pathInAction: ['settings'], questions: [askAboutNewPrices] }),
  defineForm('transferShare', { unguarded: 'addsEntry' }),
  defineForm('upholdUse', { unguarded: 'takesStep' }),
  defineForm('voidAssetCost', { unguarded: 'takesStep' }),
  defineForm('withdrawDamageReport', { unguarded: 'takesStep' }),
  defineForm('withdrawMaintenanceRecord', { unguarded: 'takesStep' }),
  defineForm('withdrawShare', { unguarded: 'confirmsShown' }),
  defineForm('withdrawUse', { unguarded: 'takesStep' }),
];
