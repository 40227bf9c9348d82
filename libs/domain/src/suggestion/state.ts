// The suggestions of an association. They share one stream, so that requests at the same time can't exceed a limit.
import { Map } from 'immutable';
import { pick } from 'es-toolkit';
import {
  daysBefore,
  streamId,
  type AssociationId,
  type DataOfType,
  type EnterpriseId,
  type Instant,
} from '@jointly/kernel';
import { evolveByType } from '../framework/fold-table';
import { getOrThrow } from '../framework/get-or-throw';
import type { SuggestionEvent } from './events';

export const suggestionsStream = (association: AssociationId) => streamId('suggestions', association, 'main');

export const suggestionDays = 30;

const keptFields = ['enterpriseId', 'clusterId', 'kind', 'expiresAt'] as const;

export interface Suggestion extends Pick<
  DataOfType<SuggestionEvent, 'JointActionSuggested'>,
  (typeof keptFields)[number]
> {
  readonly suggestedAt: Instant;
  readonly hasUnit: boolean;
  readonly isClosed: boolean;
  /** The joint actions that were opened from it. Absent before the first. */
  readonly actionIds?: readonly string[];
  /** Each interested member's quantity, or null if it named none. */
  readonly answers: Map<EnterpriseId, string | null>;
}

export interface SuggestionsState {
  /** By id. A suggestion is dropped a while after it has expired, which bounds the state. */
  readonly suggestions: Map<string, Suggestion>;
}

export const noSuggestions: SuggestionsState = { suggestions: Map() };

export const isSuggestionOpen = ({ isClosed, actionIds, expiresAt }: Suggestion, now: Instant): boolean =>
  !isClosed && !actionIds && now < expiresAt;

function withChange(
  { suggestions }: SuggestionsState,
  id: string,
  change: (suggestion: Suggestion) => Partial<Suggestion>,
): SuggestionsState {
  const suggestion = getOrThrow(suggestions, id);
  return { suggestions: suggestions.set(id, { ...suggestion, ...change(suggestion) }) };
}

export const evolveSuggestions = evolveByType<SuggestionsState, SuggestionEvent>({
  JointActionSuggested: ({ suggestions }, { data, occurredAt: suggestedAt }) => {
    const keptFrom = daysBefore(suggestedAt, suggestionDays);
    const recent = suggestions.filter(({ expiresAt }) => expiresAt > keptFrom);
    const hasUnit = data.unit !== undefined;
    const suggestion: Suggestion = { ...pick(data, keptFields), suggestedAt, hasUnit, isClosed: false, answers: Map() };
    return { suggestions: recent.set(data.suggestionId, suggestion) };
  },
  SuggestionAnswered: (state, { data: { suggestionId, enterpriseId, quantity = null } }) =>
    withChange(state, suggestionId, ({ answers }) => ({ answers: answers.set(enterpriseId, quantity) })),
  SuggestionAnswerWithdrawn: (state, { data: { suggestionId, enterpriseId } }) =>
    withChange(state, suggestionId, ({ answers }) => ({ answers: answers.delete(enterpriseId) })),
  SuggestionOpened: (state, { data }) =>
    withChange(state, data.suggestionId, ({ actionIds = [] }) => ({ actionIds: [...actionIds, data.actionId] })),
  SuggestionClosed: (state, { data }) => withChange(state, data.suggestionId, () => ({ isClosed: true })),
});
