export * from './comparison';
export * from './kind';
export type { BankRow, BankSummary } from './list';
export * from './matching/entered';
export * from './matching/known-data';
export * from './matching/matching';
