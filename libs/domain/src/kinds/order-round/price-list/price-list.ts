// A supplier's price list. It is imported in parts, can be used once it is complete, and its supplier's prices
// never change. A list belongs to one "book", which means to the association or to one of its consortia.
import { Type, type Static } from '@sinclair/typebox';
import { Map, OrderedMap } from 'immutable';
import {
  accept,
  indexBy,
  oncePerState,
  defineCommand,
  defineEvent,
  described,
  optional,
  type Aggregate,
  type EventOf,
  type Policy,
  type StreamState,
} from '@jointly/kernel';
import {
  bookOwnerCanAct,
  requiresRole,
  supplierIsActive,
  type AssociationLookups,
  type SupplierLookups,
} from '../../../authority';
import { requireExisting, type Absent } from '../../../framework/existing';
import { findFirstRefusal } from '../../../framework/first-refusal';
import { evolveByType } from '../../../framework/fold-table';
import { bookField, bookOfCommand, withSupplier } from '../../../framework/lookups';
import { noSuch } from '../../../framework/refusals';
import { idSchema, nonEmptyListSchema, objectSchema, supplierIdSchema } from '../../../framework/schemas';
import { bookOf, newOwnedIdOf, priceListStream } from '../../../framework/streams';
import { systemOnly } from '../../../framework/system-only';
import { editedRowsSchema } from '../../../parts/edited-rows';
import { evidenceAbout, evidenceSchema } from '../../../parts/evidence';
import { refusal } from '../refusals';
import { articleRefusal, articleSchema, trimArticle, type Article } from './article';
import {
  hasPriceAlone,
  priceCorrectionFields,
  type ListedPriceAloneCorrected,
  type PriceCorrection,
} from './corrected-price';

export const articleLimits = { inList: 10_000, inRequest: 500 } as const;

const partFields = {
  supplierId: supplierIdSchema,
  articles: described(
    nonEmptyListSchema(articleSchema, articleLimits.inRequest),
    'The next articles, 500 at most. A list can have 10,000.',
  ),
  isLast: described(Type.Boolean({ default: true }), 'Whether the list is complete with them.'),
  editedRows: optional(editedRowsSchema),
};

export const ArticlesListed = defineEvent('ArticlesListed', 'Articles were added to a supplier’s price list.', {
  priceListId: idSchema,
  ...partFields,
  file: optional(evidenceAbout('supplierId'), 'The unchanged file that the list was read from.'),
});
export type PriceListEvent = EventOf<typeof ArticlesListed> | EventOf<typeof ListedPriceAloneCorrected>;

/** The articles by their codes, in the order of the list. */
export type Articles = OrderedMap<string, Article>;

export interface SupplierPriceList {
  readonly status: 'IMPORTING' | 'COMPLETE';
  readonly supplierId: string;
  readonly articles: Articles;
  /** Absent if nobody corrected or left out a row of its file. */
  readonly editedRows?: Static<typeof editedRowsSchema>;
  /** The number of the last correction of each article's price alone, by the article's code. */
  readonly corrections?: Map<string, number>;
}
export type PriceListState = SupplierPriceList | Absent;
export type PriceListLookups = { readonly priceList: StreamState<PriceListState> };

export const articlesOf = ({ priceList }: PriceListLookups): Articles => requireExisting(priceList.state).articles;

/** The same articles in a plain map. It finds one several times as fast, which counts for the lines of all bills. */
export const indexArticles = oncePerState((articles: Articles) => indexBy(articles.values(), 'code'));

const articlesSoFar = (state: PriceListState): Articles => (state.status === 'ABSENT' ? OrderedMap() : state.articles);

const importSchema = objectSchema({
  priceListId: optional(idSchema, 'The list that an earlier request began. Absent for a new one.'),
  ...partFields,
  ...bookField,
  file: optional(evidenceSchema),
});
type Lookups = AssociationLookups & SupplierLookups;
type Rule = Policy<Static<typeof importSchema>, PriceListState, Lookups>;

/** A request that continues a list must name an incomplete list of the same supplier, in the same book. */
const canBeContinued: Rule = ({ data }, state) => {
  if (data.priceListId === undefined) return undefined;
  const isInBook = bookOf(data.priceListId) === bookOfCommand(data);
  if (state.status === 'ABSENT' || state.supplierId !== data.supplierId || !isInBook)
    return noSuch('price list', 'priceListId');
  return state.status === 'COMPLETE' ? refusal('PRICE_LIST_COMPLETE') : undefined;
};

const hasValidArticles: Rule = ({ data: { articles } }, state, { association }) => {
  const { currency } = requireExisting(association.state);
  const codes = new Set(articlesSoFar(state).keys());
  if (codes.size + articles.length > articleLimits.inList)
    return refusal('PRICE_LIST_TOO_LONG', { most: articleLimits.inList });
  return findFirstRefusal(articles, (article, index) => {
    const { code } = article;
    const row = codes.size + 1;
    const field = `articles.${index}`;
    if (codes.has(code)) return refusal('ARTICLE_REPEATED', { code, row, field: `${field}.code` });
    codes.add(code);
    return articleRefusal(article, currency, row, field);
  });
};

export const newPriceListId = newOwnedIdOf('priceList');

export const ImportPriceList = defineCommand<Static<typeof importSchema>, PriceListState, Lookups, PriceListEvent>({
  type: 'ImportPriceList',
  description:
    'A coordinator imports a supplier’s price list, a long one in several requests. It has no effect until terms that name it are approved. One person is enough: prices count only once another person approves them.',
  stream: ({ association, id, data }) =>
    priceListStream(association, data.priceListId ?? newPriceListId(id, data.book)),
  lookups: withSupplier,
  input: importSchema,
  policies: [requiresRole('COORDINATOR', 'CDA'), bookOwnerCanAct, supplierIsActive, canBeContinued, hasValidArticles],
  decide: ({ id, data: { book, ...data } }) =>
    accept({
      type: 'ArticlesListed',
      data: { priceListId: newPriceListId(id, book), ...data, articles: data.articles.map(trimArticle) },
    }),
});

/** Returns the list with the right price alone. It is the same list if it has another price, or a later correction. */
export function withCorrectedPrice(list: SupplierPriceList, data: PriceCorrection): SupplierPriceList {
  const { article: code, wrongPrice, priceAlone, correction } = data;
  const { articles, corrections = Map<string, number>() } = list;
  const article = articles.get(code);
  if (!article || !hasPriceAlone(article, wrongPrice) || corrections.get(code, 0) >= correction) return list;
  return {
    ...list,
    articles: articles.set(code, { ...article, priceAlone }),
    corrections: corrections.set(code, correction),
  };
}

const correctionSchema = objectSchema({ priceListId: idSchema, ...priceCorrectionFields });

const ApplyPriceCorrection = defineCommand<
  Static<typeof correctionSchema>,
  PriceListState,
  Record<never, never>,
  PriceListEvent
>({
  type: 'ApplyPriceCorrection',
  description: 'The system puts an approved price alone in place of the wrong one in a price list.',
  stream: ({ association, data }) => priceListStream(association, data.priceListId),
  input: correctionSchema,
  policies: [systemOnly],
  decide: ({ data }, list) => {
    const isReached = list.status !== 'ABSENT' && withCorrectedPrice(list, data) !== list;
    return isReached ? accept({ type: 'ListedPriceAloneCorrected', data }) : accept();
  },
});

export const priceList: Aggregate<PriceListState, PriceListEvent> = {
  category: 'priceList',
  initial: { status: 'ABSENT' },
  evolve: evolveByType<PriceListState, PriceListEvent>({
    ArticlesListed: {
      creates: ({ data: { supplierId, articles, isLast, editedRows } }, state) => ({
        status: isLast ? 'COMPLETE' : 'IMPORTING',
        supplierId,
        articles: articlesSoFar(state).merge(articles.map((article) => [article.code, article] as [string, Article])),
        ...(editedRows && { editedRows: [...((state as SupplierPriceList).editedRows ?? []), ...editedRows] }),
      }),
    },
    ListedPriceAloneCorrected: (list, { data }) => withCorrectedPrice(list, data),
  }),
  commands: [ImportPriceList, ApplyPriceCorrection],
};
