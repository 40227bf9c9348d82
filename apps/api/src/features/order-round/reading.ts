// Loads rounds and price lists from their streams, and says what a viewer may see of them. A "book" is the set of
// accounts that they belong to: the association's, or a consortium's.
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
import { plain } from '../../core/lists/search';
import type { Viewer } from '../../core/rights/viewer';
import { pageOfAll } from '../../core/lists/sorting';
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

/** Returns the article with this code. Use it for codes from a basket or an order, which the list must have. */
export const requireListedArticle = (articles: Articles, code: string): Article =>
  orThrow(articles.get(code), 'an article of the price list');

export async function loadRound(id: string, models: ReadModels): Promise<LoadedRound> {
  const round = requireExisting((await models.load<RoundState>(orderRoundStream(models.association, id))).state);
  return { round, articles: withExtras(round, await loadArticles(round.priceListId, models)) };
}

/**
 * Whether the viewer may see supply agreements and price lists. Agreements belong to no cluster, so even a role that is
 * limited to a cluster (`isLimited`) is enough. The officers of a consortium see the agreements in its book.
 * @param id the id of a book, or of an agreement or a price list in that book
 */
export async function seesAgreements(viewer: Viewer, id = associationBook): Promise<boolean> {
  if (viewer.seesTotals || viewer.isLimited) return true;
  const book = bookOf(id);
  if (book === associationBook) return false;
  const viewerInConsortium = await viewer.withRightsIn(book);
  return viewerInConsortium.seesTotals;
}

/**
 * Whether the viewer is a coordinator in a book.
 * @param id the id of a book, or of an agreement or a price list in that book
 */
export const isCoordinatorOfBook = async (viewer: Viewer, id: string): Promise<boolean> =>
  (await viewer.withRightsIn(bookOf(id))).holds('COORDINATOR');

/** Whether the viewer may see all members' baskets. Inspectors may, since they hand out the goods. */
export const seesBaskets = (viewer: Viewer, { disclosure }: Pick<Round, 'disclosure'>): boolean =>
  viewer.seesMembers || viewer.holds('INSPECTOR') || disclosure === 'OPEN';

export const seesOrder = (viewer: Viewer, { disclosure }: Round): boolean => viewer.seesTotals || disclosure === 'OPEN';

/**
 * Returns the text of an article in which searches look. It is cached for each article, since a list has up to 10,000
 * articles and is searched again with each letter that is typed.
 */
const getSearchedText = oncePerState(({ code, aliases = [], name, section = '' }: Article) =>
  plain([code, name, section, ...aliases].join(' ')),
);

const maxSearchWords = 5;

/**
 * Returns a page of the articles that match the filters. Each word of the search has to occur in the article's code,
 * name, section or aliases, in any order.
 */
export function articlePage(
  articles: Articles,
  { search, section, codes, ...page }: ArticlesArgs,
): Connection<Article> {
  const words = search?.split(/\s+/).slice(0, maxSearchWords).map(plain) ?? [];
  const wantedCodes = codes && new Set(codes);
  const matchesFilters = (article: Article): boolean => {
    if (wantedCodes && !wantedCodes.has(article.code)) return false;
    if (section && article.section !== section) return false;
    return words.every((word) => getSearchedText(article).includes(word));
  };
  return pageOfAll([...articles.values()].filter(matchesFilters), page);
}
