import { AnswerSuggestion, CloseSuggestion, newSuggestionId, SuggestJointAction } from '@jointly/domain';
import { suggestionShape } from '@jointly/read-models';
import { mutation } from '../../core/commands/mutation';
import { changedEntity } from '../../core/commands/payload';

const returns = [changedEntity(suggestionShape, ({ data }) => data['suggestionId'] as string)];

export const suggestionMutations = [
  mutation(SuggestJointAction, {
    returns: [changedEntity(suggestionShape, ({ created }) => created ?? undefined)],
    creates: ['suggestionId', newSuggestionId],
  }),
  mutation(AnswerSuggestion, { returns }),
  mutation(CloseSuggestion, {
    returns,
    part: { field: 'suggestionId', follows: ['enterpriseId'], entity: suggestionShape },
  }),
];
