// What the read model of members' suggestions stores and the API shows.
import {
  clusterIdSchema,
  countSchema,
  disclosureSchema,
  enterpriseIdSchema,
  instantSchema,
  suggestionKindSchema,
  idSchema,
} from '@jointly/domain';
import { described, enumSchema, nullable, quantityValueSchema, optional } from '@jointly/kernel';
import { defineDocument, id, sealedText, type ListedDocumentOf } from '../document';

export const suggestionShape = defineDocument(
  'Suggestion',
  'A member asks who else wants to do something together. It binds nobody.',
  {
    id,
    status: enumSchema('SuggestionStatus', 'Whether a suggestion takes answers.', {
      OPEN: 'Members can answer.',
      OPENED: 'A joint action was opened from it.',
      CLOSED: 'It was closed, or its author has left.',
      EXPIRED: 'Its 30 days are over.',
    }),
    kind: described(suggestionKindSchema, 'What the author wants to do together.'),
    text: described(sealedText, 'The goods, the machine or the fair, as plain text. Null if it was erased.'),
    unit: nullable(sealedText, 'The unit of the answers. Null if they have no quantities, or if it was erased.'),
    enterpriseId: described(enterpriseIdSchema, 'The author.'),
    clusterId: described(clusterIdSchema, 'The author’s cluster. Members of all clusters can answer.'),
    disclosure: described(disclosureSchema, 'The rule when it was made. Under OPEN, members see all answers.'),
    answerCount: described(countSchema, 'The number of interested members. The author’s own answer counts.'),
    actionId: optional(idSchema, 'The latest joint action that was opened from it.'),
    suggestedAt: described(instantSchema, 'When the author asked.'),
    expiresAt: described(instantSchema, 'When it stops taking answers.'),
  },
);

/** The status EXPIRED is never stored, since it follows from the clock. */
export interface SuggestionDocument extends ListedDocumentOf<typeof suggestionShape> {
  readonly authorHeldRole: boolean;
}

export const suggestionAnswerShape = defineDocument(
  'SuggestionAnswer',
  'A member’s interest in a suggestion. It is no order.',
  {
    enterpriseId: described(enterpriseIdSchema, 'The interested member.'),
    quantity: nullable(quantityValueSchema, 'In the suggestion’s unit. Null if the member named none.'),
    answeredAt: described(instantSchema, 'When the member last changed its answer.'),
  },
);

export interface SuggestionAnswerDocument extends ListedDocumentOf<typeof suggestionAnswerShape> {
  readonly suggestionId: string;
  readonly status: 'GIVEN' | 'WITHDRAWN';
}
