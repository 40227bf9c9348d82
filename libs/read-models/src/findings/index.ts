export * from './documents';
export { findings } from './projection';
export { FindingQueries } from './queries';
