export * from './commands';
export { suggestionKindSchema, type SuggestionEvent } from './events';
export { hasFallenThrough, type ActionEnd } from './opening';
export { suggestionDays } from './state';
