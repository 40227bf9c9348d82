// With a suggestion, a member asks who else wants to do something together. This checks that no member made too many,
// and that only open ones were answered. Another check covers the sender's rights.
import {
  associationStream,
  determineSuggestionTerms,
  isSuggestionOpen,
  suggestionLimitRefusal,
  type ActiveAssociation,
  type SuggestionEvent,
  type SuggestionsState,
} from '@jointly/domain';
import type { RecordedEvent, RecordedEventOfType } from '@jointly/kernel';
import type { History } from '../history';
import { fault, type Remark } from './check';

type Suggested = RecordedEventOfType<SuggestionEvent, 'JointActionSuggested'>;

/**
 * Compares the terms that the event states with those that follow from the association's rules and roles. It skips the
 * event if these are hidden, or have changed since the command read them.
 */
function checkTerms({ association, data, metadata, occurredAt: now }: Suggested, history: History): Remark[] {
  const stream = associationStream(association);
  if (history.isHidden(stream)) return [];
  const { state, revision } = history.at(stream);
  const hasChangedMeanwhile = metadata.authority.some((read) => read.stream === stream && read.revision < revision);
  if (hasChangedMeanwhile) return [];
  const terms = determineSuggestionTerms(state as ActiveAssociation, { actor: metadata.actor, now });
  return (Object.keys(terms) as (keyof typeof terms)[])
    .filter((field) => data[field] !== terms[field])
    .map((field) => fault(`the suggestion’s ${field} does not follow from the rules and roles of its time`));
}

/** Call this before the event is added to the history. */
export function suggestionRemarks(anyEvent: RecordedEvent, history: History): Remark[] {
  const event = anyEvent as RecordedEvent<SuggestionEvent>;
  if (event.type !== 'JointActionSuggested' && event.type !== 'SuggestionAnswered') return [];
  const state = history.at(event.stream).state as SuggestionsState;
  if (event.type === 'SuggestionAnswered') {
    const suggestion = state.suggestions.get(event.data.suggestionId);
    return suggestion && isSuggestionOpen(suggestion, event.occurredAt)
      ? []
      : [fault('it answers a suggestion that is not open')];
  }
  if (suggestionLimitRefusal(state, event.data.enterpriseId, event.occurredAt))
    return [fault('the member has made too many suggestions')];
  return checkTerms(event, history);
}
