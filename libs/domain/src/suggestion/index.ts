export * from './commands';
export { suggestionKindSchema, type SuggestionEvent } from './events';
