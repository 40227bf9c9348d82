// Compares price lists by their articles' codes: what changed, and what the same goods cost by each.
import { ArgsType } from '@nestjs/graphql';
import { Type } from '@sinclair/typebox';
import {
  agreementIdOf,
  articleSchema,
  freightFor,
  idSchema,
  listPriceOf,
  minorAt,
  sumOfMinor,
  unitPriceAt,
  type Article,
  type Articles,
} from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { canonicalJson, Decimal, described, enumSchema, money, moneySchema, nullable } from '@jointly/kernel';
import { defineDocument, orderRounds, priceListShape, type PriceListDocument } from '@jointly/read-models';
import { OptionalArg } from '../../core/fields/arg-decorators';
import { connectionType } from '../../core/graphql/types/connection';
import { Fault, notFound } from '../../core/http/fault';
import { PageArgs } from '../../core/fields/general.args';
import { defineField } from '../../core/fields/define-field';
import type { Viewer } from '../../core/rights/viewer';
import { priceListsShownTo } from './agreement.fields';
import { ComparisonArgs } from './round.args';
import { linesIn } from './basket.fields';
import { articlesIn, loadRound, pageOfAll, seesOrder } from './reading';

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

/** The version that names the list, and the one that it replaces. A list that none names would replace the last. */
async function versionsFor({ id, supplierId }: PriceListDocument, models: ReadModels) {
  const [{ versions = [] } = {}] = await models.orderRounds.agreementsById([agreementIdOf(supplierId)]);
  const own = versions.find(({ priceListId }) => priceListId === id);
  const replaced = versions.find(({ version, status }) =>
    own ? version === own.replaces : status === 'CURRENT' || status === 'REPLACED',
  );
  return { terms: (own ?? replaced ?? versions[0])?.terms, replaced };
}

/** Without `wanted`, one of each article of the first list is priced. */
async function costsOf(lists: readonly PriceListDocument[], wanted: Wanted | undefined, models: ReadModels) {
  const all = await Promise.all(lists.map(({ id }) => articlesIn(id, models)));
  const lines = wanted ?? [...all[0]!.keys()].map((article) => ({ article, quantity: '1' }));
  const has = (articles: Articles, code: string): boolean =>
    articles.has(code) && articles.get(code)!.unit === all.find((list) => list.has(code))!.get(code)!.unit;
  const common = lines.filter(({ article }) => all.every((articles) => has(articles, article)));
  const costs = lists.map(async (list, index) => {
    const [articles, { terms }] = [all[index]!, await versionsFor(list, models)];
    const { currency } = listPriceOf(articles.first()!);
    const goods = sumOfMinor(common, ({ article, quantity }) =>
      minorAt(unitPriceAt(articles.get(article)!.tiers, new Decimal(quantity))!, quantity),
    );
    if (goods > 1e15)
      throw new Fault('BAD_USER_INPUT', 'The quantities are too large to compare.', 200, { field: 'lines' });
    const freight = terms ? money(freightFor(terms, goods), currency) : null;
    const missingArticles = lines.flatMap(({ article }) => (has(articles, article) ? [] : article));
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
  return Promise.all(costs);
}

async function orderIn(roundId: string, person: Viewer, models: ReadModels): Promise<Wanted | undefined> {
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
  answer: async (viewer, args, models) => {
    const found = await priceListsShownTo(viewer, args.priceListIds, models);
    const lists = args.priceListIds.flatMap((id) => found.find((list) => list.id === id) ?? []);
    if (lists.length < args.priceListIds.length) throw notFound('price list');
    const { lines, malformed } = args.lines ? linesIn(args) : {};
    if (malformed) throw new Fault('BAD_USER_INPUT', malformed.message, 200, { field: 'lines' });
    const ordered = args.roundId ? await orderIn(args.roundId, viewer, models) : undefined;
    if (args.roundId && !ordered) throw notFound('order');
    return costsOf(lists, lines ?? ordered, models);
  },
});

const changeKindSchema = enumSchema('ArticleChangeKind', 'How an article differs from the list before.', {
  DEARER: 'Its list price is higher.',
  CHEAPER: 'Its list price is lower.',
  CHANGED: 'Something else differs, such as its unit, case, tiers, tax or price alone.',
  ADDED: 'It is new.',
  REMOVED: 'It is no longer listed.',
});
type ChangeKind = keyof (typeof changeKindSchema)['words'];
const changeKinds = Object.keys(changeKindSchema.words) as ChangeKind[];

export const articleChangeShape = defineDocument('ArticleChange', 'An article that differs between two price lists.', {
  kind: changeKindSchema,
  before: nullable(articleSchema, 'As it was. Null if it is new.'),
  after: nullable(articleSchema, 'As it is. Null if it was removed.'),
});

function kindOfChange(before: Article | null, after: Article | null): ChangeKind | undefined {
  if (!before || !after) return after ? 'ADDED' : 'REMOVED';
  const rise = new Decimal(listPriceOf(after).amount).cmp(listPriceOf(before).amount);
  if (rise !== 0 && before.unit === after.unit) return rise > 0 ? 'DEARER' : 'CHEAPER';
  return canonicalJson(before) === canonicalJson(after) ? undefined : 'CHANGED';
}

/** How a list differs from the one that it replaces. Higher prices come first. */
export async function changesOf(id: string, models: ReadModels) {
  const [list] = (await models.orderRounds.priceListsById([id])) as [PriceListDocument];
  const { replaced } = await versionsFor(list, models);
  const [now, then] = await Promise.all(
    [id, replaced?.priceListId].map(async (one) => (one ? articlesIn(one, models) : undefined)),
  );
  const changes = [...new Set([...now!.keys(), ...(then?.keys() ?? [])])].flatMap((code) => {
    const [before, after] = [then?.get(code) ?? null, now!.get(code) ?? null];
    const kind = kindOfChange(before, after);
    return kind ? { kind, before, after } : [];
  });
  return {
    list,
    replaced,
    changes: changes.sort((one, other) => changeKinds.indexOf(one.kind) - changeKinds.indexOf(other.kind)),
  };
}

@ArgsType()
class ChangesArgs extends PageArgs {
  @OptionalArg(changeKindSchema, 'Only changes of this kind.')
  kind?: ChangeKind | null;
}

export const changedArticles = defineField(priceListShape, 'changedArticles', {
  description: 'The articles that differ from the approved list that it replaces. Higher prices come first.',
  type: connectionType(articleChangeShape),
  args: ChangesArgs,
  cost: 3_000,
  waitsFor,
  answer: async (_viewer, args, models) => {
    const { changes } = await changesOf(args.id, models);
    return pageOfAll(
      changes.filter(({ kind }) => kind === (args.kind ?? kind)),
      args,
    );
  },
});

export const listChangesShape = defineDocument(
  'PriceListChanges',
  'How a price list differs from the one that it replaces.',
  {
    priceListId: nullable(
      idSchema,
      'The list that it replaces. Null for a supplier’s first list, whose articles are all new.',
    ),
    ...Object.fromEntries(
      changeKinds.map((kind) => [
        kind.toLowerCase(),
        described(Type.Integer(), `The number of articles with the change ${kind}.`),
      ]),
    ),
    roundId: nullable(
      idSchema,
      'The last round that was ordered from the supplier. Null if there is none that the viewer may see.',
    ),
    lastOrderBefore: nullable(listCostShape, 'The order of that round at the old prices.'),
    lastOrderAfter: nullable(listCostShape, 'The same order at the new prices.'),
  },
);

export const listChanges = defineField(priceListShape, 'changes', {
  description: 'How it differs from the approved list that it replaces, and the last order at both prices.',
  type: listChangesShape,
  cost: 3_000,
  waitsFor,
  answer: async (viewer, { id }, models) => {
    const { list, replaced, changes } = await changesOf(id, models);
    const counts = changeKinds.map(
      (kind) => [kind.toLowerCase(), changes.filter((one) => one.kind === kind).length] as const,
    );
    const only = { agreement: agreementIdOf(list.supplierId), phase: ['ORDERED', 'RECEIVED', 'BILLED'] };
    const [last] = (await models.orderRounds.rounds({ first: 1 }, only)).entries;
    const ordered = last && (await orderIn(last.id, viewer, models));
    const [old] = await models.orderRounds.priceListsById(replaced ? [replaced.priceListId] : []);
    const [lastOrderBefore = null, lastOrderAfter = null] =
      ordered && old ? await costsOf([old, list], ordered, models) : [];
    return {
      priceListId: old?.id ?? null,
      ...Object.fromEntries(counts),
      roundId: ordered ? last.id : null,
      lastOrderBefore,
      lastOrderAfter,
    };
  },
});
