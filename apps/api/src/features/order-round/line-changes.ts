// An open order round can take over a newer price list. This file finds how that changed the lines of a basket.
import { mapAsync, uniq } from 'es-toolkit';
import { needsYes, type Basket, type Lists } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { loadArticles, type LoadedRound } from './reading';

/** Loads the articles of several price lists, by the id of each list. */
export const loadLists = async (ids: readonly string[], models: ReadModels): Promise<Lists> =>
  new Map(await mapAsync(uniq(ids), async (id) => [id, await loadArticles(id, models)] as const));

/**
 * Lists the changed lines of a basket, each with its article `before` and `after` the change. `awaitsAnswer` is true if
 * the member has to accept the line again, and can still do so.
 */
export async function loadLineChanges(
  { round, articles }: LoadedRound,
  basket: Basket | undefined,
  models: ReadModels,
) {
  const changes = basket?.changes ?? [];
  // Each change names the price list by which the member had accepted the line.
  const listIds = changes.map(({ priceListId }) => priceListId);
  const lists = await loadLists(listIds, models);
  const isUnordered = round.status === 'OPEN' || round.status === 'CLOSED';
  return changes.flatMap(({ article, quantity, most = quantity, outcome, priceListId }) => {
    const before = lists.get(priceListId)?.get(article);
    const awaitsAnswer = isUnordered && needsYes({ outcome });
    return before ? { outcome, before, after: articles.get(article) ?? null, quantity, most, awaitsAnswer } : [];
  });
}
