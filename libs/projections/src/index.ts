// Folds the log into read models, and reads them.
export * from './running/count-events';
export * from './errors';
export * from './projection';
export { projectionPath } from './folding/projection-file';
export type { ProjectionProgress } from './running/projector';
export type { Repairs } from './reading/read-model-file';
export * from './reading/open-read-model';
export { rebuildProjections, type RebuildOptions, type RebuildProgress } from './rebuilding/rebuild';
export { withRebuiltFile } from './rebuilding/rebuilt-files';
export { runProjections } from './running/run';
export type { ProgressReport, ProjectionOptions } from './running/run-options';
export * from './reading/file-status';
export * from './reading/status';
export {
  documentKey,
  documents,
  rows,
  wholeAssociation,
  withChange,
  type AnyTable,
  type Change,
  type Changed,
  type DocumentId,
  type Documents,
  type DocumentTable,
  type Rows,
  type RowTable,
  type Schema,
  type SqlValue,
  type StoredRow,
  type Writers,
} from './tables';
export * from './running/worker';
