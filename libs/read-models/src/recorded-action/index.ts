export * from './documents';
export type { PartChange } from './part-changes';
export { recordedActions } from './projection';
export { RecordedActionQueries } from './queries';
export { withOpenedTexts } from './splits';
