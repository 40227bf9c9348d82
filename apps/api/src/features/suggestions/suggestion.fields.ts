// The queries for suggestions, in which a member asks who else wants to do something together. Under the disclosure
// rule BANDED, members don't see each other's answers.
import { Type } from '@sinclair/typebox';
import { CloseSuggestion } from '@jointly/domain';
import { described, nullable, quantityValueSchema, sumDecimalsBy } from '@jointly/kernel';
import { suggestionAnswerShape, suggestionShape, wholeList } from '@jointly/read-models';
import { defineField } from '../../core/fields/define-field';
import { defineFields } from '../../core/fields/define-fields';
import { MemberArgs, PageArgs } from '../../core/fields/general.args';
import { connectionType } from '../../core/graphql/types/connection';
import { pageRequest, pageToConnection } from '../../core/lists/paging';
import { defineQuery } from '../../core/queries/query';
import { refusalNow } from '../../core/queries/refusal';
import { requireSuggestion, seesAllAnswers, seesSuggestions, suggestionModels as waitsFor } from './sight';

const openSuggestions = defineQuery({
  waitsFor,
  async answer(viewer, args: PageArgs, models) {
    if (!(await seesSuggestions(viewer, models)))
      return pageToConnection({ entries: [], hasNextPage: false, total: 0 });
    return pageToConnection(await models.suggestions.open(pageRequest(args), models.clock.now()));
  },
});

const listField = { type: connectionType(suggestionShape), args: PageArgs, ...openSuggestions };

export const suggestionList = defineField('Query', 'suggestions', {
  description: 'The members’ suggestions that take answers, the newest first. Only members and officers see them.',
  ...listField,
});

export const suggestionsChanged = defineField('Subscription', 'suggestionsChanged', {
  description:
    'A page of `suggestions`. It is sent at once, and again whenever a selected field changes for the viewer.',
  ...listField,
});

export const answers = defineField(suggestionShape, 'answers', {
  description:
    'The answers, the oldest first. Under BANDED, only coordinators and treasurers get all. Others get those of the enterprises that they act for.',
  type: connectionType(suggestionAnswerShape),
  args: PageArgs,
  waitsFor,
  async answer(viewer, args, models) {
    const enterprises = (await seesAllAnswers(viewer, args.id, models)) ? undefined : await viewer.ownEnterprises();
    return pageToConnection(await models.suggestions.answers(args.id, pageRequest(args), enterprises));
  },
});

export const myAnswer = defineField(suggestionShape, 'myAnswer', {
  description: 'The answer of an enterprise that the viewer acts for. Null if there is none.',
  type: suggestionAnswerShape,
  nullable: true,
  args: MemberArgs,
  waitsFor,
  async answer(viewer, { id, enterpriseId }, models) {
    const enterprises = (await viewer.ownEnterprises()).filter((own) => !enterpriseId || own === enterpriseId);
    const { entries } = await models.suggestions.answers(id, { first: 1 }, enterprises);
    return entries[0] ?? null;
  },
});

const detailsShape = Type.Object({
  totalQuantity: nullable(quantityValueSchema, 'The sum of the answers. Null if the viewer may not see them all.'),
  viewerMayClose: described(Type.Boolean(), 'Whether the viewer can send `closeSuggestion` for it.'),
});

export const details = defineFields(suggestionShape, detailsShape, {
  waitsFor,
  async answer(viewer, { id }, models) {
    const { enterpriseId, status } = await requireSuggestion(id, models);
    const refusal = await refusalNow(CloseSuggestion, { suggestionId: id, enterpriseId }, viewer, models);
    const viewerMayClose = status !== 'CLOSED' && !refusal;
    if (!(await seesAllAnswers(viewer, id, models))) return { viewerMayClose, totalQuantity: null };
    const { entries } = await models.suggestions.answers(id, wholeList);
    return { viewerMayClose, totalQuantity: sumDecimalsBy(entries, ({ quantity }) => quantity ?? 0).toFixed() };
  },
});
