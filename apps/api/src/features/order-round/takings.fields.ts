// If an officer records that a member took goods, and has no signed slip for them, the member is asked to confirm it.
// This field lists those goods.
import { Type } from '@sinclair/typebox';
import { uniq } from 'es-toolkit';
import { articleSchema, listLinesToConfirm, costOfTaking, memberIdSchema, sharesCharges } from '@jointly/domain';
import { described, moneySchema, quantityValueSchema, type EnterpriseId } from '@jointly/kernel';
import { defineDocument, orderRoundShape } from '@jointly/read-models';
import { defineField } from '../../core/fields/define-field';
import { loadRound, type LoadedRound } from './reading';

const lineShape = defineDocument('AskedArticle', 'Goods that an officer recorded for a member without a slip.', {
  article: described(articleSchema, 'The goods. Their first price is the most that the member pays.'),
  quantity: described(quantityValueSchema, 'How much, beyond what the member takes anyway.'),
});

const takingShape = defineDocument('AskedTaking', 'What one member is asked to confirm, or has said no to.', {
  enterpriseId: memberIdSchema,
  isOwn: described(Type.Boolean(), 'Whether the viewer acts for that member.'),
  isDeclined: described(Type.Boolean(), 'True if the member said no. It is then asked nothing.'),
  lines: described(Type.Array(lineShape), 'The goods. None of them is billed without a yes.'),
  total: described(moneySchema, 'The most that they cost with deposits, fee and tax.'),
  sharesFreight: described(Type.Boolean(), 'Whether a share of the freight can be added to that.'),
});

/**
 * Describes the goods that one member is asked to confirm. `round.asked` has the members whose answer is awaited, and
 * `round.declined` has the goods to which members said no.
 */
function describeTaking({ round, articles }: LoadedRound, enterpriseId: EnterpriseId) {
  const isDeclined = !round.asked?.has(enterpriseId);
  const lines = isDeclined ? (round.declined?.get(enterpriseId) ?? []) : listLinesToConfirm(round, enterpriseId);
  return {
    enterpriseId,
    isDeclined,
    lines: lines.map(({ article, quantity }) => ({ article: articles.get(article), quantity })),
    total: costOfTaking(round, articles, lines),
    sharesFreight: round.terms.freight.minor > 0 && lines.some(({ article }) => sharesCharges(round, article)),
  };
}

export const takingsToConfirm = defineField(orderRoundShape, 'takingsToConfirm', {
  description: 'What waits for `answerRoundTaking`, or got a no. Members see only their own.',
  type: [takingShape],
  cost: 200,
  waitsFor: [],
  async answer(viewer, { id }, models) {
    const loadedRound = await loadRound(id, models);
    const { asked, declined } = loadedRound.round;
    const ownEnterprises = await viewer.ownEnterprises();
    return uniq([...(asked?.keys() ?? []), ...(declined?.keys() ?? [])])
      .filter((member) => viewer.seesMembers || viewer.holds('INSPECTOR') || ownEnterprises.includes(member))
      .map((member) => ({ ...describeTaking(loadedRound, member), isOwn: ownEnterprises.includes(member) }));
  },
});
