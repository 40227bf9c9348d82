// Compares what the same goods cost by several price lists.
import { Type } from '@sinclair/typebox';
import { mapAsync, sumBy } from 'es-toolkit';
import {
  agreementIdOf,
  bookOf,
  freightFor,
  idSchema,
  listPriceOf,
  minorAt,
  unitPriceAt,
  withCodes,
  type Articles,
} from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { Decimal, described, money, moneySchema, nullable, orThrow } from '@jointly/kernel';
import { defineDocument, orderRounds, type PriceListDocument } from '@jointly/read-models';
import { badInput, notFound } from '../../core/http/fault';
import { defineField } from '../../core/fields/define-field';
import type { Viewer } from '../../core/rights/viewer';
import { priceListsShownTo } from './agreement.fields';
import { ComparisonArgs } from './round.args';
import { parseLines } from './basket.fields';
import { loadArticles, loadRound, requireListedArticle, seesOrder } from './reading';

const waitsFor = [orderRounds];

export const listCostShape = defineDocument(
  'PriceListCost',
  'What the same goods cost by one price list, without tax.',
  {
    priceListId: described(idSchema, 'The supplier’s price list that this cost is calculated from.'),
    articleCount: described(Type.Integer(), 'The number of articles that all lists have. Only those are priced.'),
    goods: described(moneySchema, 'Their quantities, at the tiers that these reach.'),
    freight: nullable(
      moneySchema,
      'By the terms that name the list, or else the supplier’s newest. Null if it has none.',
    ),
    total: described(moneySchema, 'The sum of both.'),
    missingArticles: described(
      Type.Array(Type.String()),
      'The codes that it lacks, or lists in another unit than the first list that has them.',
    ),
  },
);

type WantedLines = readonly { readonly article: string; readonly quantity: string }[];

/**
 * Finds the terms that apply to a price list, and the version of the supplier's agreement that the list replaces. If no
 * version names the list yet, the list would replace the last approved version, and has the terms of that version.
 */
export async function findTermsAndReplacedVersion({ id, supplierId }: PriceListDocument, models: ReadModels) {
  const [agreement] = await models.orderRounds.agreementsById([agreementIdOf(supplierId, bookOf(id))]);
  const versions = agreement?.versions ?? [];
  const namingVersion = versions.find(({ priceListId }) => priceListId === id);
  const replaced = namingVersion
    ? versions.find(({ version }) => version === namingVersion.replaces)
    : versions.find(({ status }) => status === 'CURRENT' || status === 'REPLACED');
  const [newestVersion] = versions;
  const versionWithTerms = namingVersion ?? replaced ?? newestVersion;
  return { terms: versionWithTerms?.terms, replaced };
}

/** Larger sums are refused, since they come too close to the largest integer that JavaScript can hold exactly. */
const maxGoodsInMinorUnits = 1e15;

/** What these lines cost by one list in minor units, each at the tier that its quantity reaches. */
const priceGoods = (lines: WantedLines, articles: Articles): number =>
  sumBy(lines, ({ article: code, quantity }) => {
    const unitPrice = unitPriceAt(requireListedArticle(articles, code).tiers, new Decimal(quantity));
    return minorAt(orThrow(unitPrice, 'the tier that a quantity reaches'), quantity);
  });

/**
 * Calculates what the same goods cost by each list. Only the articles that all lists have are priced. Without
 * `wantedLines`, one unit of each article of the first list is priced.
 */
export async function priceByLists(
  lists: readonly PriceListDocument[],
  wantedLines: WantedLines | undefined,
  models: ReadModels,
) {
  const loadedLists = await mapAsync(lists, async (list) => ({ list, articles: await loadArticles(list.id, models) }));
  const firstArticles = orThrow(loadedLists[0], 'the first price list').articles;
  const lines = wantedLines ?? [...firstArticles.keys()].map((article) => ({ article, quantity: '1' }));
  // The first list that has an article sets its unit.
  const findUnit = (code: string) => loadedLists.find(({ articles }) => articles.has(code))?.articles.get(code)?.unit;
  const hasInSameUnit = (articles: Articles, code: string): boolean =>
    articles.has(code) && articles.get(code)?.unit === findUnit(code);
  const commonLines = lines.filter(({ article }) =>
    loadedLists.every(({ articles }) => hasInSameUnit(articles, article)),
  );

  return mapAsync(loadedLists, async ({ list, articles }) => {
    const { terms } = await findTermsAndReplacedVersion(list, models);
    const { currency } = listPriceOf(orThrow(articles.first(), 'the first article of a price list'));
    const goods = priceGoods(commonLines, articles);
    if (goods > maxGoodsInMinorUnits) throw badInput('The quantities are too large to compare.', { field: 'lines' });
    const freight = terms ? money(freightFor(terms, goods), currency) : null;
    const missingArticles = lines.map(({ article }) => article).filter((code) => !hasInSameUnit(articles, code));
    const total = money(goods + (freight?.minor ?? 0), currency);
    return {
      priceListId: list.id,
      articleCount: commonLines.length,
      goods: money(goods, currency),
      freight,
      total,
      missingArticles,
    };
  });
}

/** Returns the lines of a round's order. Undefined if there is no such order, or if the viewer may not see it. */
export async function findOrderedLines(
  roundId: string,
  viewer: Viewer,
  models: ReadModels,
): Promise<WantedLines | undefined> {
  if ((await models.orderRounds.roundsById([roundId])).length === 0) return undefined;
  const { round } = await loadRound(roundId, models);
  return round.order && seesOrder(await viewer.within(roundId), round) ? [...round.order.lines.values()] : undefined;
}

export const comparison = defineField('Query', 'comparePriceLists', {
  description:
    'What the same goods cost by each list, with freight, on the articles whose codes all lists have. Without `lines` or `roundId`, one of each article of the first list is priced.',
  type: [listCostShape],
  args: ComparisonArgs,
  cost: 5_000,
  waitsFor,
  async answer(viewer, args, models) {
    const visibleLists = await priceListsShownTo(viewer, args.priceListIds, models);
    const lists = args.priceListIds.flatMap((id) => visibleLists.find((list) => list.id === id) ?? []);
    if (lists.length < args.priceListIds.length) throw notFound('price list');
    const { lines, malformed } = args.lines ? parseLines(args) : {};
    if (malformed) throw badInput(malformed.message, { field: 'lines' });
    const orderedLines = args.roundId ? await findOrderedLines(args.roundId, viewer, models) : undefined;
    if (args.roundId && !orderedLines) throw notFound('order');
    const wantedLines = lines && withCodes(await loadArticles(args.priceListIds[0] ?? '', models), lines);
    return priceByLists(lists, wantedLines ?? orderedLines, models);
  },
});
