export * from './comparison';
export { referenceOf } from './entry-reference';
export * from './kind';
export type { BankRow, BankSummary } from './list';
export * from './matching/known-data';
export * from './matching/matching';
export { partyFinderAmong } from './matching/parties-named';
export { recurringWords, significantWords } from './matching/payer';
export { createReturnFinder } from './returned-payments';
