// Folds the log into read models, and reads them.
export * from './running/count-events';
export * from './errors';
export { eventLists, eventsPerBlock, type EventLists } from './event-lists';
export * from './projection';
export { projectionPath } from './folding/projection-file';
export * from './reading/open-read-model';
export { ProjectionInMemory } from './reading/in-memory';
export type { PreparedEvent } from './folding/incoming';
export { rebuildProjections } from './rebuilding/rebuild';
export { withRebuiltFile } from './rebuilding/rebuilt-files';
export * from './rebuilding/versions';
export { runProjections } from './running/run';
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
  type From,
  type Writers,
} from './tables';
export * from './running/worker';
