// Finds rounds, and their articles.
import { articleSchema, type Article } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { directory, orderRounds, orderRoundShape, type OrderRoundDocument } from '@jointly/read-models';
import { connectionType, type Connection } from '../../core/graphql/types/connection';
import { defineCacheId } from '../../core/fields/cache-id';
import { defineField } from '../../core/fields/define-field';
import { pageToConnection, pageRequest } from '../../core/lists/paging';
import type { Viewer } from '../../core/rights/viewer';
import { withVisibleTotals } from '../../core/rights/visibility';
import { RoundsArgs } from './round.args';
import { loadRound } from './reading';
import { defineArticleList } from './article-list';

export const roundsShownTo = async (viewer: Viewer, ids: readonly string[], models: ReadModels) =>
  withVisibleTotals(viewer, orderRoundShape, await models.orderRounds.roundsById(ids));

export const roundList = defineField('Query', 'orderRounds', {
  description: 'The order rounds of an association, the newest first.',
  type: connectionType(orderRoundShape),
  args: RoundsArgs,
  waitsFor: [orderRounds, directory],
  async answer(viewer, args, models): Promise<Connection<OrderRoundDocument>> {
    const filter = {
      agreement: args.agreementId ?? undefined,
      phase: args.phases?.length ? args.phases : undefined,
      cluster: args.clusterId,
    };
    const page = await models.orderRounds.rounds(pageRequest(args), filter);
    return pageToConnection({ ...page, entries: await withVisibleTotals(viewer, orderRoundShape, page.entries) });
  },
});

/** The articles of a round's price list. The extras, which officers added at prices of their own, are left out. */
export const roundArticles = defineArticleList(orderRoundShape, async (id, models) => {
  const { round, articles } = await loadRound(id, models);
  return articles.deleteAll(round.extras?.keys() ?? []);
});

/**
 * Gives each article an `id` for clients' caches. The id is derived from all the article's fields, so equal articles
 * share it. That is safe, since a price list never changes.
 */
export const articleId = defineCacheId<Article>(articleSchema, 'article', (article) => [
  article.code,
  JSON.stringify(article),
]);
