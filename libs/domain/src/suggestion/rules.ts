// Who may make, answer and close a suggestion, and what it may say. A member suggests a joint action, such as buying
// sugar together, and others answer whether they are interested.
import {
  daysAfter,
  isAllowed,
  type EnterpriseId,
  type Instant,
  type Policy,
  type Quantity,
  type Refusal,
} from '@jointly/kernel';
import { enterpriseRefusal, roleRefusal, type ActorAndTime, type MemberLookups } from '../authority';
import { requireExisting } from '../framework/existing';
import type { ByEnterprise } from '../framework/lookups';
import { noSuch } from '../framework/refusals';
import { maxQuantityPerMember } from '../parts/item';
import { holdsAnyRole } from '../party-states/association/roles';
import type { ActiveAssociation } from '../party-states/association/state';
import { mandateFor, type EnterpriseState } from '../party-states/enterprise/state';
import { isPlainText } from './plain-text';
import { refusal } from './refusals';
import { isSuggestionOpen, suggestionDays, type Suggestion, type SuggestionsState } from './state';

type Rule<Input = unknown> = Policy<ByEnterprise & Input, SuggestionsState, MemberLookups>;
type AboutSuggestion = { readonly suggestionId: string };

const mostSuggestions = 3;

export const noSuchSuggestion = noSuch('suggestion', 'suggestionId');

/** Members speak for themselves: no officer records this from a paper. */
export const isOwnDelegate: Rule = ({ actor, now }, _state, { enterprise: { state } }) =>
  enterpriseRefusal(state) ??
  (mandateFor(requireExisting(state), actor, 'COMMIT', now) ? undefined : refusal('NO_MANDATE', { scope: 'commit' }));

/** Closed suggestions count, since the others have seen them. */
export function suggestionLimitRefusal({ suggestions }: SuggestionsState, author: EnterpriseId, now: Instant) {
  const counted = suggestions.filter(({ enterpriseId, expiresAt }) => enterpriseId === author && now < expiresAt);
  if (counted.size < mostSuggestions) return undefined;
  const earliest = counted.map(({ expiresAt }) => expiresAt).min() ?? now;
  return refusal('TOO_MANY_SUGGESTIONS', { most: mostSuggestions, days: suggestionDays, earliest });
}

export const isWithinLimit: Rule = ({ data, now }, state) => suggestionLimitRefusal(state, data.enterpriseId, now);

/** What is fixed when a suggestion is made. */
export const determineSuggestionTerms = ({ rules, grants }: ActiveAssociation, { actor, now }: ActorAndTime) => ({
  disclosure: rules.disclosure,
  authorHeldRole: holdsAnyRole(grants, actor, now),
  expiresAt: daysAfter(now, suggestionDays),
});

/** The unit is a member's own text and is stored encrypted, so the refusal does not name it. */
export const largeFigureRefusal = (value = '0'): Refusal | undefined =>
  Number(value) > maxQuantityPerMember
    ? refusal('QUANTITY_TOO_LARGE', { most: maxQuantityPerMember, field: 'quantity' })
    : undefined;

type Content = Pick<Suggestion, 'kind'> & { readonly text: string; readonly quantity?: Quantity };

export function contentRefusal({ kind, text, quantity }: Content): Refusal | undefined {
  if (!isPlainText(text)) return refusal('NOT_PLAIN_TEXT');
  const isAboutGoods = kind === 'PURCHASE' || kind === 'SALE';
  if (!quantity) return isAboutGoods ? refusal('QUANTITY_NOT_POSITIVE') : undefined;
  if (quantity.value === '0') return refusal('QUANTITY_NOT_POSITIVE');
  const isPlainUnit = quantity.unit.trim() !== '' && isPlainText(quantity.unit);
  return isPlainUnit ? largeFigureRefusal(quantity.value) : refusal('NOT_PLAIN_TEXT', { field: 'quantity.unit' });
}

/** An answer can still be withdrawn after the joint action was opened. */
export const isOpen: Rule<AboutSuggestion & { readonly quantity?: string }> = ({ data, now }, { suggestions }) => {
  const suggestion = suggestions.get(data.suggestionId);
  if (suggestion?.actionIds && data.quantity === '0') return undefined;
  return suggestion && isSuggestionOpen(suggestion, now) ? undefined : noSuchSuggestion;
};

/** A member's suggestions and answers end when it leaves, and don't return if it is admitted again. */
export function hasLeftSince(enterprise: EnterpriseState, since: Instant): boolean {
  const { leftAt } = requireExisting(enterprise);
  return leftAt !== undefined && leftAt >= since;
}

export const isAuthorOrOfficer: Rule<AboutSuggestion> = (command, state, known) => {
  const suggestion = state.suggestions.get(command.data.suggestionId);
  if (suggestion?.enterpriseId !== command.data.enterpriseId) return noSuchSuggestion;
  const isAuthor = isAllowed(isOwnDelegate(command, state, known));
  if (isAuthor) return undefined;
  return roleRefusal(known.association.state, command, ['COORDINATOR', 'TREASURER'], 'its author', [
    suggestion.clusterId,
  ]);
};
