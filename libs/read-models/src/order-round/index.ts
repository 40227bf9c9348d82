export * from './documents';
export { orderRounds } from './projection';
export { OrderRoundQueries } from './queries';
