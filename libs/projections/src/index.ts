// Folds the log into read models, and reads them.
export * from './count-events';
export * from './errors';
export * from './projection';
export { projectionPath } from './projection-file';
export type { ProjectionProgress } from './projector';
export type { Repairs } from './read-model-file';
export * from './open-read-model';
export { rebuildProjections, type RebuildOptions, type RebuildProgress } from './rebuild';
export { withRebuiltFile } from './rebuilt-files';
export { runProjections } from './run';
export type { ProgressReport, ProjectionOptions } from './run-options';
export * from './file-status';
export * from './status';
export {
  documents,
  rows,
  type AnyTable,
  type Changed,
  type Documents,
  type DocumentTable,
  type Rows,
  type RowTable,
  type Schema,
  type SqlValue,
  type StoredRow,
  type Writers,
} from './tables';
export * from './worker';
