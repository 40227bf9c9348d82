export { jointSale } from './aggregate';
export * from './commands';
export * from './events';
export { salePhase, salePhases, type JointSalePhase } from './phase';
export { poolValue, totalOf } from './rules';
export { listShares } from './sharing';
export { listSaleSteps } from './steps';
export { creditedTo, dateStandings, type JointSaleState, type Sale } from './state';
export { changesWhatMembersRelyOn } from './corrected-terms';
