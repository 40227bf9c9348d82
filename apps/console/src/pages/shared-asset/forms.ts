// Declares the forms of shared assets, each by its mutation. `checks` change or refuse a form before it is sent.
// `questions` ask the person to confirm something first. `replacesRecord` marks a form that begins with a record's
// values and saves them as a whole, so that changes which others made meanwhile have to be merged in.
import { defineForm } from '../../forms/define-form';
import { askAboutSecondAction } from '../../parts/joint-actions/second-action';
import { askAboutHirePrice } from '../../parts/prices-alone/questions';
import { leaveOutUnchangedDay } from './day-field';
import { showBillOfNewEntry, showBillOfNewTimes } from './new-bill';
import { askAboutLateRelease, askAboutNewPrices } from './questions';
import { takeGrantsOffTotal } from './purchase';
import { askAboutPlannedPrice, showCorrection } from '../../parts/corrections/compared-figures';
import { citeEarlierPaper } from '../../parts/corrections/earlier-paper';

export const sharedAssetForms = [
  defineForm('callOffAsset'),
  defineForm('cancelMaintenance'),
  defineForm('cancelRun'),
  defineForm('changeAccessRules', { replacesRecord: true }),
  defineForm('changeBooking', { questions: [askAboutLateRelease] }),
  defineForm('commissionAsset'),
  defineForm('completeMaintenance'),
  defineForm('completeRun'),
  defineForm('confirmBooking'),
  defineForm('correctAssetDetails', { replacesRecord: true }),
  defineForm('correctCompletedRun', { replacesRecord: true }),
  defineForm('correctMeterReading', { questions: [showCorrection] }),
  defineForm('correctRunCost', { questions: [showCorrection] }),
  defineForm('correctRunTerms', { questions: [showCorrection], replacesRecord: true }),
  defineForm('correctUse', { questions: [showBillOfNewTimes], replacesRecord: true }),
  defineForm('declareHireBaseline', { checks: [citeEarlierPaper], questions: [askAboutHirePrice, showCorrection] }),
  defineForm('disputeUse'),
  defineForm('endDowntime'),
  defineForm('excuseBooking'),
  defineForm('extendBooking'),
  defineForm('issueShare'),
  defineForm('joinRun', { questions: [showCorrection] }),
  defineForm('leaveRun'),
  defineForm('moveMaintenance', { replacesRecord: true }),
  defineForm('moveRun', { replacesRecord: true }),
  defineForm('nameCustodians', { replacesRecord: true }),
  defineForm('recordAcquisition', {
    checks: [leaveOutUnchangedDay, takeGrantsOffTotal],
    questions: [showCorrection, askAboutPlannedPrice],
    replacesRecord: true,
  }),
  defineForm('recordAssetCost', { checks: [leaveOutUnchangedDay], questions: [showCorrection] }),
  defineForm('recordHandOver'),
  defineForm('recordMeterReading'),
  defineForm('recordPastUse', { questions: [showBillOfNewEntry] }),
  defineForm('recordReturn'),
  defineForm('registerAsset', { questions: [askAboutSecondAction('SharedAsset')] }),
  defineForm('releaseBooking', { questions: [askAboutLateRelease] }),
  defineForm('reportBreakdown'),
  defineForm('reportDamage'),
  defineForm('reportDowntime'),
  defineForm('requestBooking'),
  defineForm('requestRecurringBooking'),
  defineForm('retireAsset'),
  defineForm('scheduleMaintenance'),
  defineForm('scheduleRun'),
  defineForm('setMaintenancePlan', { replacesRecord: true }),
  defineForm('setTariff', { questions: [askAboutNewPrices], replacesRecord: true }),
  defineForm('transferShare'),
  defineForm('upholdUse'),
  defineForm('voidAssetCost'),
  defineForm('withdrawDamageReport'),
  defineForm('withdrawMaintenanceRecord'),
  defineForm('withdrawShare'),
  defineForm('withdrawUse'),
];
