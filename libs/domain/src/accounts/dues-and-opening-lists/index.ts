export { newBatchId } from './batch-command';
export * from './charges';
export * from './deciding';
export * from './dues';
export * from './events';
export { ProposeOpeningList } from './opening';
export * from './reversing';
export { batchCategory, batchStream, type Batches } from './state';
export * from './totals';
