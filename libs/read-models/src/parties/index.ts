export * from './cluster-documents';
export * from './documents';
export { directory } from './projection';
export { DirectoryQueries } from './queries';
export { interestShape } from './interests';
