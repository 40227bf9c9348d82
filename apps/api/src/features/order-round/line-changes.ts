// What newer prices did to the lines of a basket.
import { Type } from '@sinclair/typebox';
import { mapAsync, uniq } from 'es-toolkit';
import { articleSchema, lineOutcomeSchema, needsYes, type Basket, type Lists } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { described, nullable, quantityValueSchema } from '@jointly/kernel';
import { defineDocument } from '@jointly/read-models';
import { loadArticles, type LoadedRound } from './reading';

export const changeFields = {
  outcome: lineOutcomeSchema,
  before: described(articleSchema, 'The article as it was accepted.'),
  after: nullable(articleSchema, 'The article in the newer list. Null if that has none with its code.'),
};

export const lineChangeShape = defineDocument(
  'BasketLineChange',
  'A line of a basket that newer prices have changed.',
  {
    ...changeFields,
    quantity: described(quantityValueSchema, 'What the member asked for, in the unit of `before`.'),
    most: described(quantityValueSchema, 'The most that it accepted.'),
    awaitsAnswer: described(Type.Boolean(), 'Whether the member can still order it with `answerNewPrices`.'),
  },
);

export const loadLists = async (ids: readonly string[], models: ReadModels): Promise<Lists> =>
  new Map(await mapAsync(uniq(ids), async (id) => [id, await loadArticles(id, models)] as const));

export async function loadLineChanges(
  { round, articles }: LoadedRound,
  basket: Basket | undefined,
  models: ReadModels,
) {
  const changes = basket?.changes ?? [];
  const lists = await loadLists(
    changes.map(({ priceListId }) => priceListId),
    models,
  );
  const isUnordered = round.status === 'OPEN' || round.status === 'CLOSED';
  return changes.flatMap(({ article, quantity, most = quantity, outcome, priceListId }) => {
    const before = lists.get(priceListId)?.get(article);
    const awaitsAnswer = isUnordered && needsYes({ outcome });
    return before ? { outcome, before, after: articles.get(article) ?? null, quantity, most, awaitsAnswer } : [];
  });
}
