export { AcceptRoundFigures, mostFiguresAtOnce } from './accepting';
export { sharesCharges, withExtras } from './articles';
export * from './asking';
export { isByDeposit, sumHeldDeposits } from './deposits';
export * from './figures';
export * from './record-extra';
export * from './skip-order';
