export * from './documents';
export { suggestions } from './projection';
export { SuggestionQueries } from './queries';
