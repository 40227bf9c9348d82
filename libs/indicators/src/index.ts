export * from './association-record';
export * from './assets/cost-recovery';
export { updatedTotal, countsAt, type CountTimeline } from './participation/count-timeline';
export * from './figure';
export * from './reliability/explanation';
export * from './reliability/forecasts';
export * from './indicator';
export * from './participation/duplicates';
export * from './participation/earlier-starts';
export { isLeftOut } from './participation/duties';
export { countActions, evolveInvolvement, involvementKey, type Involvement } from './participation/involvement';
export * from './participation/membership';
export { isUnpaid, noteObligation } from './reliability/obligations';
export type { Discharge, Obligation, ObligationFact, Obligations } from './reliability/obligations';
export * from './reliability/obligations-over-time';
export * from './participation/participation';
export * from './participation/participation-rate';
export * from './period-results';
export {
  addUpAfterTax,
  findFormerClass,
  hardShare,
  periodSavings,
  savingChanges,
  type SavingChange,
} from './savings/period-savings';
export * from './reliability/record';
export * from './reliability/reliability';
export { monthNumber, monthsLookedBack, secondLargest } from './reliability/reliability-months';
export * from './savings/savings';
export type { SavingLine } from './savings/saving-line';
export { calculateSaving, savingsFigures, savingsShape, type SavingsFigure } from './savings/savings-figures';
export { changedSums, type SavingsSums } from './savings/savings-sums';
export { timelineOfPiece, timelineOfSteps } from './participation/steps';
export { isRecorded } from './scope';
export * from './states';
export * from './together';
export * from './assets/utilisation';
export type { ResultLine } from './results/line';
export * from './results/formula-changes';
export * from './results/lines';
export * from './results/row-shape';
export * from './results/commitments';
export * from './results/rows';
export { addUpLists, ResultSums } from './results/sums';
export { placeKey, standingKey, StandingFacts } from './results/standing-facts';
export { locateBill } from './results/saved/comparisons';
export { listComparisons } from './results/saved/saved';
export { isFundingForUpkeep } from './results/saved/funders';
export { followStock } from './results/saved/stock';
export { calculatePaidPrice } from './results/saved/paid-proceeds';
export { takeOutOverrun } from './results/saved/overrun';
