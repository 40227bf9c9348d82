export { newBatchId } from './batch-command';
export * from './deciding';
export * from './dues';
export * from './events';
export * from './opening';
export { isOnPartyAccount } from './settlement';
export { batchCategory, batchStream, findChargedMembers, type Batches } from './state';
export * from './totals';
