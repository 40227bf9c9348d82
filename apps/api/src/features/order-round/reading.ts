// Loads rounds and price lists from their streams, and says what a viewer may see of them.
import {
  associationBook,
  bookOf,
  orderRoundStream,
  priceListStream,
  requireExisting,
  supplyAgreementStream,
  withExtras,
  type AgreementState,
  type Article,
  type Articles,
  type PriceListState,
  type Round,
  type RoundState,
} from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { oncePerState, orThrow } from '@jointly/kernel';
import type { Connection } from '../../core/graphql/types/connection';
import type { PageArgs } from '../../core/fields/general.args';
import { pageToConnection } from '../../core/lists/paging';
import { plain } from '../../core/lists/search';
import type { Viewer } from '../../core/rights/viewer';
import { pageAmong } from '../../core/lists/sorting';
import type { ArticlesArgs } from './round.args';

export interface LoadedRound {
  readonly round: Round;
  readonly articles: Articles;
}

export const loadPriceList = async (id: string, { association, load }: ReadModels) =>
  requireExisting((await load<PriceListState>(priceListStream(association, id))).state);

export const loadAgreement = async (id: string, { association, load }: ReadModels) =>
  requireExisting((await load<AgreementState>(supplyAgreementStream(association, id))).state);

export const loadArticles = async (id: string, models: ReadModels): Promise<Articles> =>
  (await loadPriceList(id, models)).articles;

/** An article that a basket or an order names, so that the list must have it. */
export const requireListedArticle = (articles: Articles, code: string): Article =>
  orThrow(articles.get(code), 'an article of the price list');

export async function loadRound(id: string, models: ReadModels): Promise<LoadedRound> {
  const round = requireExisting((await models.load<RoundState>(orderRoundStream(models.association, id))).state);
  return { round, articles: withExtras(round, await loadArticles(round.priceListId, models)) };
}

/**
 * Agreements belong to no cluster, so the coordinator or the agent of any cluster sees them. The officers of a consortium
 * see those in its book.
 * @param id a book, or an agreement or a price list in it
 */
export async function seesAgreements(viewer: Viewer, id = associationBook): Promise<boolean> {
  if (viewer.seesTotals || viewer.isLimited) return true;
  return bookOf(id) !== associationBook && (await viewer.withRightsIn(bookOf(id))).seesTotals;
}

/** @param id a book, or an agreement or a price list in it */
export const isCoordinatorOfBook = async (viewer: Viewer, id: string): Promise<boolean> =>
  (await viewer.withRightsIn(bookOf(id))).holds('COORDINATOR');

/** Inspectors hand out goods, so they see what each member gets. */
export const seesBaskets = (viewer: Viewer, { disclosure }: Round): boolean =>
  viewer.seesMembers || viewer.holds('INSPECTOR') || disclosure === 'OPEN';

export const seesOrder = (viewer: Viewer, { disclosure }: Round): boolean => viewer.seesTotals || disclosure === 'OPEN';

/** A page of a list that is in memory. */
export function pageOfAll<Entry>(entries: readonly Entry[], args: PageArgs): Connection<Entry> {
  const numbered = entries.map((entry, index) => ({ entry, since: index + 1 }));
  return pageToConnection({ ...pageAmong(numbered, args), total: entries.length }, ({ entry }) => entry);
}

/** A cache, since a list has up to 10,000 articles and is searched again with each letter that is typed. */
const getSearchedText = oncePerState(({ code, aliases = [], name, section = '' }: Article) =>
  plain([code, name, section, ...aliases].join(' ')),
);

const maxSearchWords = 5;

/** Each word of the search has to occur in the article's code, name or section, in any order. */
export function articlePage(
  articles: Articles,
  { search, section, codes, ...page }: ArticlesArgs,
): Connection<Article> {
  const words = search?.split(/\s+/).slice(0, maxSearchWords).map(plain) ?? [];
  const wantedCodes = codes && new Set(codes);
  const fits = (article: Article): boolean =>
    (!wantedCodes || wantedCodes.has(article.code)) &&
    (!section || article.section === section) &&
    words.every((word) => getSearchedText(article).includes(word));
  return pageOfAll([...articles.values()].filter(fits), page);
}
