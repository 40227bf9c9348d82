// A member suggests a joint action, such as buying sugar together, and others answer whether they are interested.
// Neither binds anybody. A coordinator can then open the joint action; see `opening.ts`.
import {
  accept,
  defineIdKind,
  described,
  ifSet,
  optional,
  quantitySchema,
  quantityValueSchema,
  refuse,
  type StreamState,
} from '@jointly/kernel';
import {
  determineConsent,
  isNotClusterAgent,
  membersMayStart,
  requiresMembership,
  type MemberLookups,
} from '../authority';
import { commandsIn } from '../framework/commands-in';
import { requireExisting } from '../framework/existing';
import { getOrThrow } from '../framework/get-or-throw';
import { enterpriseOfCommand, withEnterprise, type ByEnterprise } from '../framework/lookups';
import { enterpriseIdSchema, idSchema, personalText } from '../framework/schemas';
import { enterpriseStream } from '../framework/streams';
import type { EnterpriseState } from '../party-states/enterprise/state';
import { suggestionKindSchema, suggestionTextSchema, type SuggestionEvent } from './events';
import {
  contentRefusal,
  determineSuggestionTerms,
  hasLeftSince,
  isAuthorOrOfficer,
  isOpen,
  isOwnDelegate,
  isWithinLimit,
  largeFigureRefusal,
  noSuchSuggestion,
} from './rules';
import { suggestionsStream, type SuggestionsState } from './state';

export const newSuggestionId = defineIdKind('suggestion');

type Lookups = MemberLookups & { readonly author?: StreamState<EnterpriseState> };

const suggestionCommands = commandsIn<SuggestionsState, SuggestionEvent, Lookups, ByEnterprise>;

const { command: memberCommand } = suggestionCommands({
  stream: ({ association }) => suggestionsStream(association),
  lookups: withEnterprise,
  lookupsOf({ suggestions }, association, data) {
    const suggestion = suggestions.get(data?.['suggestionId'] as string);
    return suggestion ? { author: enterpriseStream(association, suggestion.enterpriseId) } : {};
  },
  onBehalfOf: enterpriseOfCommand,
  allowed: [isOwnDelegate, isNotClusterAgent, requiresMembership],
});

const memberField = described(enterpriseIdSchema, 'The member. The sender needs its mandate to commit.');
const suggestionField = described(idSchema, 'The suggestion, as `suggestions` lists it.');

export const SuggestJointAction = memberCommand({
  type: 'SuggestJointAction',
  description:
    'A member’s own delegate asks who else wants to do something together. This needs the rule `membersMayStart`. A member can ask three times in 30 days. One person is enough: it binds nobody, and sends no messages.',
  fields: {
    enterpriseId: memberField,
    kind: described(suggestionKindSchema, 'What the member wants to do together.'),
    text: described(
      personalText(suggestionTextSchema),
      'The goods, the machine or the fair, such as "sugar". It has 100 characters at most, and no links.',
    ),
    quantity: optional(
      quantitySchema,
      'The member’s own quantity. The others answer in its unit. A machine or a fair needs none.',
    ),
  },
  rules: [membersMayStart, isWithinLimit],
  decide({ id, actor, now, data }, _state, known) {
    const refusal = contentRefusal(data);
    if (refusal) return refuse(refusal);
    const { enterpriseId, kind, text, quantity } = data;
    const consent = determineConsent({ actor, now, data: {} }, known, 'COMMIT');
    const byAuthor = { suggestionId: newSuggestionId(id), enterpriseId, consent };
    const terms = {
      clusterId: requireExisting(known.enterprise.state).clusterId,
      ...determineSuggestionTerms(requireExisting(known.association.state), { actor, now }),
    };
    return accept<SuggestionEvent>(
      { type: 'JointActionSuggested', data: { ...byAuthor, ...terms, kind, text, ...ifSet({ unit: quantity?.unit }) } },
      { type: 'SuggestionAnswered', data: { ...byAuthor, ...ifSet({ quantity: quantity?.value }) } },
    );
  },
});

export const AnswerSuggestion = memberCommand({
  type: 'AnswerSuggestion',
  description:
    'A member’s own delegate says that it is interested, or changes or withdraws that answer. One person is enough: it is no order.',
  fields: {
    enterpriseId: memberField,
    suggestionId: suggestionField,
    quantity: optional(
      quantityValueSchema,
      'In the suggestion’s unit. Zero withdraws the answer. Absent to answer without a figure. A suggestion without a unit keeps no figures.',
    ),
  },
  rules: [isOpen],
  decide({ actor, now, data: { suggestionId, enterpriseId, quantity: value } }, { suggestions }, known: Lookups) {
    const { answers, hasUnit, suggestedAt } = getOrThrow(suggestions, suggestionId);
    if (value !== '0' && known.author && hasLeftSince(known.author.state, suggestedAt)) return refuse(noSuchSuggestion);
    const answer = { suggestionId, enterpriseId, consent: determineConsent({ actor, now, data: {} }, known, 'COMMIT') };
    if (value === '0')
      return answers.has(enterpriseId) ? accept({ type: 'SuggestionAnswerWithdrawn', data: answer }) : accept();
    const quantity = hasUnit ? value : undefined;
    const refusal = largeFigureRefusal(quantity);
    if (refusal) return refuse(refusal);
    // A member that left and was admitted again has lost its answer, so the same answer is recorded anew.
    const isUnchanged =
      answers.get(enterpriseId) === (quantity ?? null) && !hasLeftSince(known.enterprise.state, suggestedAt);
    return isUnchanged ? accept() : accept({ type: 'SuggestionAnswered', data: { ...answer, ...ifSet({ quantity }) } });
  },
});

const { command: closingCommand } = suggestionCommands({
  stream: ({ association }) => suggestionsStream(association),
  lookups: withEnterprise,
});

export const CloseSuggestion = closingCommand({
  type: 'CloseSuggestion',
  description:
    'The author, a coordinator or a treasurer closes a suggestion, which hides it. One person is enough: it bound nobody.',
  fields: { suggestionId: suggestionField, enterpriseId: described(enterpriseIdSchema, 'The author.') },
  rules: [isAuthorOrOfficer],
  decide: ({ data: { suggestionId, enterpriseId } }, { suggestions }) =>
    getOrThrow(suggestions, suggestionId).isClosed
      ? accept()
      : accept({ type: 'SuggestionClosed', data: { suggestionId, enterpriseId } }),
});
