// Suggestions give no facts: they count for neither participation nor trust.
import type { Aggregate } from '@jointly/kernel';
import { allWithoutFacts } from '../framework/fact-table';
import type { Kind } from '../framework/kind';
import { plainSnapshot } from '../framework/snapshot';
import { AnswerSuggestion, CloseSuggestion, SuggestJointAction } from './commands';
import * as events from './events';
import { suggestionRefusals } from './refusals';
import { evolveSuggestions, noSuggestions, type SuggestionsState } from './state';
import { MarkSuggestionOpened, openingProcess } from './opening';

const suggestions: Aggregate<SuggestionsState, events.SuggestionEvent> = {
  category: 'suggestions',
  initial: noSuggestions,
  evolve: evolveSuggestions,
  snapshot: plainSnapshot(1),
  commands: [SuggestJointAction, AnswerSuggestion, CloseSuggestion, MarkSuggestionOpened],
};

export const suggestionKind: Kind = {
  refusals: ['Members’ suggestions', suggestionRefusals],
  aggregates: [suggestions],
  topic: 'BUYING',
  events,
  process: openingProcess,
  facts: allWithoutFacts(events),
};
