export * from './commands';
export { suggestionKindSchema, type SuggestionEvent } from './events';
export { determineSuggestionTerms, suggestionLimitRefusal } from './rules';
export { hasFallenThrough, type ActionEnd } from './opening';
export { isSuggestionOpen, suggestionDays, type SuggestionsState } from './state';
