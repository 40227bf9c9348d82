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
import { Decimal, described, money, moneySchema, nullable } from '@jointly/kernel';
import { defineDocument, orderRounds, type PriceListDocument } from '@jointly/read-models';
import { badInput, notFound } from '../../core/http/fault';
import { defineField } from '../../core/fields/define-field';
import type { Viewer } from '../../core/rights/viewer';
import { priceListsShownTo } from './agreement.fields';
import { ComparisonArgs } from './round.args';
import { parseLines } from './basket.fields';
import { loadArticles, loadRound, seesOrder } from './reading';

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

type Wanted = readonly { readonly article: string; readonly quantity: string }[];

/**
 * The terms that go with a price list, and the version of the agreement that it replaces. If no version names the list
 * yet, it would replace the last approved one.
 */
export async function versionsFor({ id, supplierId }: PriceListDocument, models: ReadModels) {
  const [{ versions = [] } = {}] = await models.orderRounds.agreementsById([agreementIdOf(supplierId, bookOf(id))]);
  const namingVersion = versions.find(({ priceListId }) => priceListId === id);
  const replaced = versions.find(({ version, status }) =>
    namingVersion ? version === namingVersion.replaces : status === 'CURRENT' || status === 'REPLACED',
  );
  return { terms: (namingVersion ?? replaced ?? versions[0])?.terms, replaced };
}

/** Without `wanted`, one of each article of the first list is priced. */
export async function priceByLists(
  lists: readonly PriceListDocument[],
  wanted: Wanted | undefined,
  models: ReadModels,
) {
  const all = await mapAsync(lists, ({ id }) => loadArticles(id, models));
  const lines = wanted ?? [...all[0]!.keys()].map((article) => ({ article, quantity: '1' }));
  const hasInSameUnit = (articles: Articles, code: string): boolean =>
    articles.has(code) && articles.get(code)!.unit === all.find((list) => list.has(code))!.get(code)!.unit;
  const common = lines.filter(({ article }) => all.every((articles) => hasInSameUnit(articles, article)));
  return mapAsync(lists, async (list, index) => {
    const articles = all[index]!;
    const { terms } = await versionsFor(list, models);
    const { currency } = listPriceOf(articles.first()!);
    const goods = sumBy(common, ({ article, quantity }) =>
      minorAt(unitPriceAt(articles.get(article)!.tiers, new Decimal(quantity))!, quantity),
    );
    if (goods > 1e15) throw badInput('The quantities are too large to compare.', { field: 'lines' });
    const freight = terms ? money(freightFor(terms, goods), currency) : null;
    const missingArticles = lines.flatMap(({ article }) => (hasInSameUnit(articles, article) ? [] : article));
    const total = money(goods + (freight?.minor ?? 0), currency);
    return {
      priceListId: list.id,
      articleCount: common.length,
      goods: money(goods, currency),
      freight,
      total,
      missingArticles,
    };
  });
}

export async function findOrderedLines(
  roundId: string,
  person: Viewer,
  models: ReadModels,
): Promise<Wanted | undefined> {
  if ((await models.orderRounds.roundsById([roundId])).length === 0) return undefined;
  const { round } = await loadRound(roundId, models);
  return round.order && seesOrder(await person.within(roundId), round) ? [...round.order.lines.values()] : undefined;
}

export const comparison = defineField('Query', 'comparePriceLists', {
  description:
    'What the same goods cost by each list, with freight, on the articles whose codes all lists have. Without `lines` or `roundId`, one of each article of the first list is priced.',
  type: [listCostShape],
  args: ComparisonArgs,
  cost: 5_000,
  waitsFor,
  async answer(viewer, args, models) {
    const found = await priceListsShownTo(viewer, args.priceListIds, models);
    const lists = args.priceListIds.flatMap((id) => found.find((list) => list.id === id) ?? []);
    if (lists.length < args.priceListIds.length) throw notFound('price list');
    const { lines, malformed } = args.lines ? parseLines(args) : {};
    if (malformed) throw badInput(malformed.message, { field: 'lines' });
    const ordered = args.roundId ? await findOrderedLines(args.roundId, viewer, models) : undefined;
    if (args.roundId && !ordered) throw notFound('order');
    const wanted = lines && withCodes(await loadArticles(args.priceListIds[0] ?? '', models), lines);
    return priceByLists(lists, wanted ?? ordered, models);
  },
});
