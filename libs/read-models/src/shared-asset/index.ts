export * from './block-documents';
export * from './booking-documents';
export { BookingQueries } from './booking-queries';
export * from './calendar-documents';
export * from './documents';
export * from './file-documents';
export { sharedAssets } from './projection';
export { SharedAssetQueries } from './queries';
export { statementShape, type AssetStatement } from './statement';
