// A member's baskets with all suppliers. The totals add up the figures that each basket shows by itself.
import { Type } from '@sinclair/typebox';
import { flatMapAsync, partition, sortBy, sumBy } from 'es-toolkit';
import { described, money, moneySchema } from '@jointly/kernel';
import { defineDocument, directory, enterpriseShape, orderRounds, wholeList } from '@jointly/read-models';
import { defineField } from '../../core/fields/define-field';
import { requireAssociation } from '../../core/queries/states';
import { basketShape } from './basket-shapes';
import { basket } from './basket.fields';

const overviewShape = defineDocument('BasketOverview', 'A member’s baskets that are not billed yet.', {
  open: described(Type.Array(basketShape), 'The filled baskets that are not ordered yet, the earliest deadline first.'),
  openTotal: described(moneySchema, 'The sum of their `limitWithTax`.'),
  mostToPay: described(moneySchema, 'The most that they cost together: the sum of their `mostToPay`.'),
  ordered: described(Type.Array(basketShape), 'The baskets whose goods were ordered or have arrived.'),
  orderedTotal: described(moneySchema, 'The sum of their `goods`, before freight, fee and tax.'),
});

export const basketOverview = defineField(enterpriseShape, 'basketOverview', {
  description: 'Its baskets with all suppliers, with totals. Only for coordinators, treasurers and its delegates.',
  type: overviewShape,
  nullable: true,
  cost: 500,
  waitsFor: [orderRounds, directory],
  async answer(viewer, { id: enterpriseId }, models) {
    if (!(await viewer.sees(enterpriseId))) return null;
    const { entries } = await models.orderRounds.rounds(wholeList, {
      phase: ['OPEN', 'CLOSED', 'ORDERED', 'RECEIVED'],
    });
    const baskets = await flatMapAsync(sortBy(entries, ['closesAt', 'since']), async ({ id }) => {
      const found = await basket.answer(await viewer.within(id), { id, enterpriseId }, models);
      return found && !found.bill && found.status !== 'LEFT_OUT' && found.lines.length > 0 ? [found] : [];
    });
    const [ordered, open] = partition(baskets, ({ lines }) => lines.some(({ taken }) => taken !== null));
    const { currency } = await requireAssociation(models);
    const openTotal = sumBy(open, ({ limitWithTax }) => limitWithTax.minor);
    const mostToPay = sumBy(open, (openBasket) => openBasket.mostToPay.minor);
    const orderedTotal = sumBy(ordered, ({ goods }) => goods.minor);
    return {
      open,
      openTotal: money(openTotal, currency),
      mostToPay: money(mostToPay, currency),
      ordered,
      orderedTotal: money(orderedTotal, currency),
    };
  },
});
