// The extras of a round, and those of earlier rounds. An extra is an article at a price of its own, which is not on the
// round's price list.
import { Type } from '@sinclair/typebox';
import { range, uniqBy } from 'es-toolkit';
import {
  articleSchema,
  extraFields,
  memberIdSchema,
  getReceivedQuantity,
  isByDeposit,
  roundIdOf,
  sumTakenQuantities,
  withExtras,
  type Article,
  type Round,
} from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { described, nullable, quantityValueSchema } from '@jointly/kernel';
import { defineDocument, orderRounds, orderRoundShape } from '@jointly/read-models';
import { defineField } from '../../core/fields/define-field';
import type { Viewer } from '../../core/rights/viewer';
import { loadArticles, loadRound, seesBaskets, type LoadedRound } from './reading';

export const takerShape = defineDocument('ArticleTaker', 'What one member takes of an article.', {
  enterpriseId: memberIdSchema,
  quantity: described(Type.String(), 'How much, in the unit of the goods. Negative for empties that it returns.'),
});

const extraShape = defineDocument('RoundExtra', 'Goods at a price of their own, which is not on the list.', {
  ...extraFields,
  received: nullable(quantityValueSchema, 'What the supplier delivered. Null unless its source is DELIVERY.'),
  takers: described(Type.Array(takerShape), 'The members that take it. Empty for that of an earlier round.'),
});

/** Lists the members that take the article with this code, each with its quantity. */
const listTakers = ({ handOuts }: Round, code: string) =>
  [...handOuts].flatMap(([enterpriseId, lines]) => {
    const { quantity = '0' } = lines.get(code) ?? {};
    return quantity === '0' ? [] : { enterpriseId, quantity };
  });

/** Empties that were taken back by their deposit are no goods that members could take. */
const listGoods = (round: Pick<Round, 'extras'>) =>
  [...(round.extras?.values() ?? [])].filter(({ code }) => !isByDeposit(round, code));

export const extras = defineField(orderRoundShape, 'extras', {
  description: 'Its own articles. Empty if the viewer may not see all baskets.',
  type: [extraShape],
  cost: 200,
  waitsFor: [],
  async answer(viewer, { id }, models) {
    const { round } = await loadRound(id, models);
    if (!seesBaskets(viewer, round)) return [];
    return listGoods(round).map((extra) => ({
      ...extra,
      received: extra.source === 'DELIVERY' ? getReceivedQuantity(round, extra.code) : null,
      takers: listTakers(round, extra.code),
    }));
  },
});

const roundsLookedBack = 26;
const maxEarlierExtras = 100;

/**
 * The rounds before this one whose goods arrived, as far as the viewer sees their baskets. The newest comes first. They
 * come from the read model, since their states are slow to load.
 */
async function loadEarlierRounds({ agreementId, number }: Round, viewer: Viewer, models: ReadModels) {
  const earlierRounds = [];
  const earlierNumbers = range(Math.max(1, number - roundsLookedBack), number).toReversed();
  for (const earlierNumber of earlierNumbers) {
    const id = roundIdOf(agreementId, earlierNumber);
    const [round] = await models.orderRounds.roundsById([id]);
    if (round?.receivedAt && seesBaskets(await viewer.within(id), round))
      earlierRounds.push({ ...round, extras: await models.orderRounds.extras(id) });
  }
  return earlierRounds;
}

export const earlierExtras = defineField(orderRoundShape, 'earlierExtras', {
  description:
    'The own articles of the 26 rounds before it, to enter them again: the newest 100 names. Empty if the viewer may not see all baskets.',
  type: [extraShape],
  cost: 3_000,
  waitsFor: [orderRounds],
  async answer(viewer, { id }, models) {
    const { round } = await loadRound(id, models);
    const earlierRounds = await loadEarlierRounds(round, viewer, models);
    return uniqBy(earlierRounds.flatMap(listGoods), ({ name }) => name)
      .slice(0, maxEarlierExtras)
      .map((extra) => ({ ...extra, received: null, takers: [] }));
  },
});

/** The articles that members took. An extra that is based on a listed article counts as that article. */
function listTakenArticles({ round, articles }: LoadedRound): Article[] {
  const listedCodes = [...sumTakenQuantities(round).keys()].map((code) => round.extras?.get(code)?.basedOn ?? code);
  return listedCodes.flatMap((code) => articles.get(code) ?? []);
}

export const formerDepositArticles = defineField(orderRoundShape, 'formerDepositArticles', {
  description:
    'What members took with a deposit in the 26 rounds before it, and this round does not have. Their empties can be returned all the same. Empty if the viewer may not see all baskets.',
  type: [articleSchema],
  cost: 3_000,
  waitsFor: [orderRounds],
  async answer(viewer, { id }, models) {
    const { round, articles } = await loadRound(id, models);
    // A former article has a deposit, and is not among the articles of this round.
    const isFormerArticle = ({ code, deposit }: Article) => deposit !== undefined && !articles.has(code);
    const takenArticles: Article[] = [];
    for (const earlierRound of await loadEarlierRounds(round, viewer, models)) {
      const earlierArticles = withExtras(earlierRound, await loadArticles(earlierRound.priceListId, models));
      // Rounds without a former article are skipped, since adding up what members took is slow.
      if (earlierArticles.some(isFormerArticle))
        takenArticles.push(...listTakenArticles(await loadRound(earlierRound.id, models)));
    }
    return uniqBy(takenArticles.filter(isFormerArticle), ({ code }) => code);
  },
});
