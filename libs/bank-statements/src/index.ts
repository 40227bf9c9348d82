export * from './comparison';
export * from './kind';
export type { BankRow, BankSummary } from './list';
export * from './matching/known-data';
export * from './matching/matching';
export { partyFinderAmong, recurringWords, significantWords } from './matching/parties-named';
