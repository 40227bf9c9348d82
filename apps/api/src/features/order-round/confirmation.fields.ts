// A treasurer can't bill the hand-outs and empties that they recorded themselves until another officer confirms them.
// This field lists the entries that keep every treasurer from billing, and who can confirm them.
import { Type } from '@sinclair/typebox';
import { articleSchema, entriesToConfirm, idSchema, memberIdSchema, mostLinesToConfirm } from '@jointly/domain';
import { described, quantityValueSchema } from '@jointly/kernel';
import { defineDocument, orderRoundShape } from '@jointly/read-models';
import { defineField } from '../../core/fields/define-field';
import { loadRound, seesBaskets } from './reading';

const entryShape = defineDocument('HandOutToConfirm', 'What a treasurer recorded of one member and one article.', {
  enterpriseId: memberIdSchema,
  article: described(articleSchema, 'The article, as the supplier’s price list has it.'),
  quantity: described(quantityValueSchema, 'How much, in the unit of the goods.'),
  isEmpties: described(Type.Boolean(), 'True if the member returned it, and false if the member took it.'),
  recordedById: described(idSchema, 'The treasurer.'),
  personIds: described(Type.Array(idSchema), 'Those who can confirm it with `confirmRoundHandOuts`.'),
});

export const handOutsToConfirm = defineField(orderRoundShape, 'handOutsToConfirm', {
  description: `The first ${mostLinesToConfirm} entries that keep every treasurer from billing. Empty if a treasurer has recorded none, or if the viewer may not see all baskets.`,
  type: [entryShape],
  cost: 200,
  waitsFor: [],
  async answer(viewer, { id }, models) {
    const { round, articles } = await loadRound(id, models);
    if (!round.receipt || !round.isUnbilled || !seesBaskets(viewer, round)) return [];
    // The officers are those of the book that the round belongs to: the association's, or a consortium's.
    const viewerInBook = await viewer.withRightsIn(id);
    const confirmers = viewerInBook.officersAs(['COORDINATOR', 'INSPECTOR'], [round.clusterId, id]);
    return entriesToConfirm(round, new Set(viewerInBook.officersAs(['TREASURER'])))
      .slice(0, mostLinesToConfirm)
      .map(({ article, by, ...entry }) => ({
        ...entry,
        article: articles.get(article),
        recordedById: by,
        personIds: confirmers.filter((person) => person !== by),
      }));
  },
});
