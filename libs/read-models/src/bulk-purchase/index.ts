export { toAction } from './action';
export * from './documents';
export * from './participant-documents';
export { bulkPurchases } from './projection';
export { BulkPurchaseQueries } from './queries';
