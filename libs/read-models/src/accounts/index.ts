export * from './balance-sheet';
export * from './documents';
export { accounts } from './projection';
export { AccountQueries, type ItemFilter, type InBook } from './queries';
