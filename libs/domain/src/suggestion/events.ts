// The events of suggestions. A member suggests a joint action, such as buying sugar together, and others answer whether
// they are interested.
import { Type } from '@sinclair/typebox';
import { defineEvent, enumSchema, optional, personal, quantityValueSchema, type EventOf } from '@jointly/kernel';
import { enterpriseIdSchema, idSchema, instantSchema, textSchema } from '../framework/schemas';
import { consentSchema } from '../parts/evidence';
import { disclosureSchema } from '../party-states/association/rules';

export const suggestionKindSchema = enumSchema('SuggestionKind', 'What a member suggests doing together.', {
  PURCHASE: 'Buying goods.',
  SALE: 'Selling goods.',
  MACHINE: 'Sharing a machine.',
  FAIR: 'Going to a fair.',
});

export const suggestionTextSchema = textSchema(100);

export const JointActionSuggested = defineEvent(
  'JointActionSuggested',
  'A member asked who else wants to do something together. Its own answer follows.',
  {
    suggestionId: idSchema,
    /** The author. */
    enterpriseId: enterpriseIdSchema,
    consent: consentSchema,
    clusterId: idSchema,
    kind: suggestionKindSchema,
    text: personal(suggestionTextSchema, 'enterpriseId'),
    /** Absent if the answers have no quantities. */
    unit: optional(personal(textSchema(20), 'enterpriseId')),
    /** A later change of the rules does not reveal the answers. */
    disclosure: disclosureSchema,
    authorHeldRole: Type.Boolean(),
    expiresAt: instantSchema,
  },
);

const answerFields = { suggestionId: idSchema, enterpriseId: enterpriseIdSchema, consent: consentSchema };

export const SuggestionAnswered = defineEvent(
  'SuggestionAnswered',
  'A member is interested in a suggestion. This replaces its earlier answer, and is no order.',
  { ...answerFields, quantity: optional(quantityValueSchema) },
);

export const SuggestionAnswerWithdrawn = defineEvent(
  'SuggestionAnswerWithdrawn',
  'A member withdrew its answer to a suggestion.',
  answerFields,
);

export const SuggestionClosed = defineEvent('SuggestionClosed', 'The author or an officer closed a suggestion.', {
  suggestionId: idSchema,
  /** The author. */
  enterpriseId: enterpriseIdSchema,
});

export const SuggestionOpened = defineEvent(
  'SuggestionOpened',
  'A joint action was opened from a suggestion, which takes no more answers. Another can follow if it is called off.',
  { suggestionId: idSchema, actionId: idSchema },
);

export type SuggestionEvent = EventOf<typeof import('./events')>;
