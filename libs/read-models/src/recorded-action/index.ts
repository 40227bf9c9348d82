export * from './documents';
export { recordedActions } from './projection';
export { RecordedActionQueries } from './queries';
