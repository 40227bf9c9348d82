export * from './commands';
export { suggestionKindSchema, type SuggestionEvent } from './events';
export { determineSuggestionTerms, suggestionLimitRefusal } from './rules';
export { isSuggestionOpen, type SuggestionsState } from './state';
