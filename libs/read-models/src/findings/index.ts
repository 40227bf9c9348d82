export * from './documents';
export { reviewLineFields, type ReviewLine } from './review/documents';
export { findings } from './projection';
export { FindingQueries } from './queries';
