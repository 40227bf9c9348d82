export { toAction } from './action';
export * from './documents';
export { bulkPurchases } from './projection';
export { BulkPurchaseQueries } from './queries';
