// With a suggestion, a member asks who else wants to do something together. This file stores suggestions and their
// answers. If a member leaves, its answers are withdrawn and its open suggestions are closed.
import { omit } from 'es-toolkit';
import type { EnterpriseEvent, SuggestionEvent } from '@jointly/domain';
import { defineProjection, documents, type Recorded, type Writers } from '@jointly/projections';
import { applyFold, dataWithSealPlaces, listed, type FoldsInto } from '../documents';
import type { SuggestionAnswerDocument, SuggestionDocument } from './documents';

const tables = {
  suggestions: listed<SuggestionDocument, 'status' | 'expiresAt'>({ status: 'status', expiresAt: 'expiresAt' }, [
    ['status', 'expiresAt'],
  ]),
  answers: listed<SuggestionAnswerDocument, 'suggestion' | 'enterprise' | 'status'>(
    { suggestion: 'suggestionId', enterprise: 'enterpriseId', status: 'status' },
    [['suggestion', 'enterprise']],
  ),
  /** The suggestions that each member has answered, including its own. */
  members: documents<{ readonly suggestionIds: readonly string[] }>(),
};
type Tables = Writers<typeof tables>;
type AnswerIds = Pick<SuggestionAnswerDocument, 'suggestionId' | 'enterpriseId'>;

function removeAnswer({ suggestionId, enterpriseId }: AnswerIds, { suggestions, answers }: Tables): void {
  if (answers.get([suggestionId, enterpriseId])?.status !== 'GIVEN') return;
  answers.update([suggestionId, enterpriseId], { status: 'WITHDRAWN' });
  suggestions.update(suggestionId, ({ answerCount }) => ({ answerCount: answerCount - 1 }));
}

type FoldedEvent = SuggestionEvent | Extract<EnterpriseEvent, { type: 'MembershipEnded' }>;

const folds: FoldsInto<Tables, FoldedEvent> = {
  JointActionSuggested: (event, { suggestions }) => {
    const { suggestionId: id, unit = null, ...fields } = omit(dataWithSealPlaces(event), ['consent']);
    const { sequence: since, occurredAt: suggestedAt } = event;
    suggestions.put(id, { ...fields, id, unit, status: 'OPEN', answerCount: 0, suggestedAt, since });
  },
  SuggestionAnswered: ({ data, sequence, occurredAt: answeredAt }, { suggestions, answers, members }) => {
    const { suggestionId, enterpriseId, quantity = null } = data;
    const earlier = answers.get([suggestionId, enterpriseId]);
    const since = earlier?.since ?? sequence;
    answers.put([suggestionId, enterpriseId], {
      suggestionId,
      enterpriseId,
      quantity,
      answeredAt,
      since,
      status: 'GIVEN',
    });
    const { suggestionIds = [] } = members.get(enterpriseId) ?? {};
    if (!earlier) members.put(enterpriseId, { suggestionIds: [...suggestionIds, suggestionId] });
    if (earlier?.status !== 'GIVEN')
      suggestions.update(suggestionId, ({ answerCount }) => ({ answerCount: answerCount + 1 }));
  },
  SuggestionAnswerWithdrawn: ({ data }, tables) => removeAnswer(data, tables),
  SuggestionOpened: ({ data: { suggestionId, actionId } }, { suggestions }) =>
    suggestions.update(suggestionId, ({ status }) => ({ actionId, status: status === 'OPEN' ? 'OPENED' : status })),
  SuggestionClosed: ({ data }, { suggestions }) => suggestions.update(data.suggestionId, { status: 'CLOSED' }),
  MembershipEnded: ({ data: { enterpriseId } }, tables) => {
    for (const suggestionId of tables.members.get(enterpriseId)?.suggestionIds ?? []) {
      removeAnswer({ suggestionId, enterpriseId }, tables);
      const { enterpriseId: authorId, status } = tables.suggestions.getOrThrow(suggestionId);
      if (authorId === enterpriseId && status === 'OPEN') tables.suggestions.update(suggestionId, { status: 'CLOSED' });
    }
  },
};

/** The read model of members' suggestions and their answers. */
export const suggestions = defineProjection({
  name: 'suggestions',
  foldVersion: 1,
  categories: ['suggestions', 'enterprise'],
  tables,
  fold(event: Recorded<FoldedEvent>, tables) {
    if (event.type in folds) applyFold(folds, event, tables);
  },
});
