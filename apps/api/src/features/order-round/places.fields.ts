// The goods of a round, split by the places at which members collect them.
import { Type } from '@sinclair/typebox';
import {
  articleSchema,
  collectionPlaceSchema,
  isInOrder,
  listTakenQuantities,
  listTakerBaskets,
  type Basket,
} from '@jointly/domain';
import { Decimal, described, nullable, quantityValueSchema } from '@jointly/kernel';
import { defineDocument, orderRounds, orderRoundShape } from '@jointly/read-models';
import { defineField } from '../../core/fields/define-field';
import { loadPlaces } from './places';
import { loadRound, seesBaskets, type LoadedRound } from './reading';

const lineShape = defineDocument('PlaceArticle', 'One article at one place to collect.', {
  article: described(articleSchema, 'The article, as the supplier’s price list has it.'),
  quantity: described(quantityValueSchema, 'The sum of `taken` in the baskets of this place.'),
});

const placeGoodsShape = defineDocument('PlaceGoods', 'What members collect at one place.', {
  place: nullable(collectionPlaceSchema, 'Null for the members that have not chosen one.'),
  basketCount: described(Type.Integer(), 'The number of members that have ordered or take goods.'),
  lines: described(Type.Array(lineShape), 'The articles, in the order of the list. Empty before the order.'),
});

/** Adds up what the members with these baskets take of each article. The result is empty before the order. */
function addUpGoods({ round, articles }: LoadedRound, baskets: readonly Basket[]) {
  if (!round.order) return [];
  const sums = new Map<string, Decimal>();
  for (const basket of baskets)
    for (const [code, taken] of listTakenQuantities(round, basket))
      if (taken !== '0') sums.set(code, new Decimal(taken).plus(sums.get(code) ?? 0));
  return [...articles.values()].flatMap((article) => {
    const sum = sums.get(article.code);
    return sum ? [{ article, quantity: sum.toFixed() }] : [];
  });
}

export const goodsByPlace = defineField(orderRoundShape, 'goodsByPlace', {
  description:
    'The goods for each of its `places`, and last those of members without a place, if there are any. Empty if it has one place. Null unless the viewer sees all baskets.',
  type: [placeGoodsShape],
  nullable: true,
  cost: 3_000,
  waitsFor: [orderRounds],
  async answer(viewer, { id }, models) {
    const loadedRound = await loadRound(id, models);
    const { round } = loadedRound;
    if (!seesBaskets(viewer, round)) return null;
    if (!round.places) return [];
    const findPlace = await loadPlaces(round, models);
    const basketsToCollect = listTakerBaskets(round).filter(
      (basket) => round.handOuts.has(basket.enterpriseId) || isInOrder(basket),
    );
    // Null stands for the members that have not chosen a place.
    return [...round.places, null].flatMap((place) => {
      const baskets = basketsToCollect.filter(({ enterpriseId }) => findPlace(enterpriseId).place === place);
      if (!place && baskets.length === 0) return [];
      return [{ place, basketCount: baskets.length, lines: addUpGoods(loadedRound, baskets) }];
    });
  },
});
