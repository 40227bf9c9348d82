// Finds supply agreements and price lists, for officers.
import {
  resolveArticleCode,
  editedRowsSchema,
  orderedInLastYear,
  supplyAgreement,
  articleSchema,
} from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { described, money, moneySchema, orThrow } from '@jointly/kernel';
import {
  defineDocument,
  directory,
  interestShape,
  orderRounds,
  priceListShape,
  supplierShape,
  supplyAgreementShape,
  type SupplyAgreementDocument,
} from '@jointly/read-models';
import { connectionType } from '../../core/graphql/types/connection';
import { PageArgs } from '../../core/fields/general.args';
import { defineField } from '../../core/fields/define-field';
import { pageToConnection, pageRequest } from '../../core/lists/paging';
import { filterAsync } from '../../core/queries/filter-async';
import type { Viewer } from '../../core/rights/viewer';
import { actionsOn } from '../joint-actions/actions-on';
import { viewerActionShape } from '../joint-actions/viewer-actions.fields';
import { CodeArgs, OfBookPageArgs, PriceListsArgs } from './round.args';
import { pageOfAll } from '../../core/lists/sorting';
import { loadAgreement, loadArticles, loadPriceList, seesAgreements } from './reading';
import { defineArticleList } from './article-list';
import { listWithheldActions } from '../programme/withheld-actions';

const waitsFor = [orderRounds];
const emptyPage = pageToConnection({ entries: [], hasNextPage: false });

const keepVisible = (viewer: Viewer, ids: readonly string[]) => filterAsync(ids, (id) => seesAgreements(viewer, id));

export const agreementsShownTo = async (viewer: Viewer, ids: readonly string[], models: ReadModels) =>
  models.orderRounds.agreementsById(await keepVisible(viewer, ids));

export const priceListsShownTo = async (viewer: Viewer, ids: readonly string[], models: ReadModels) =>
  models.orderRounds.priceListsById(await keepVisible(viewer, ids));

export const agreementList = defineField('Query', 'supplyAgreements', {
  description: 'The supply agreements, the newest first. Empty for members.',
  type: connectionType(supplyAgreementShape),
  args: OfBookPageArgs,
  waitsFor,
  async answer(viewer, args, models) {
    const book = args.book ?? undefined;
    if (!(await seesAgreements(viewer, book))) return emptyPage;
    return pageToConnection(await models.orderRounds.agreements(pageRequest(args), { book }));
  },
});

export const priceListList = defineField('Query', 'priceLists', {
  description: 'The imported price lists, the newest first. Empty for members.',
  type: connectionType(priceListShape),
  args: PriceListsArgs,
  waitsFor,
  async answer(viewer, args, models) {
    const filter = { supplier: args.supplierId ?? undefined, book: args.book ?? undefined };
    if (!(await seesAgreements(viewer, filter.book))) return emptyPage;
    return pageToConnection(await models.orderRounds.priceLists(pageRequest(args), filter));
  },
});

export const listedArticles = defineArticleList(priceListShape, loadArticles);

export const listedArticle = defineField(priceListShape, 'article', {
  description: 'The article with this code. Null if the list has none.',
  type: articleSchema,
  nullable: true,
  args: CodeArgs,
  waitsFor: [],
  async answer(_viewer, { id, code }, models) {
    const articles = await loadArticles(id, models);
    return articles.get(resolveArticleCode(articles, code)) ?? null;
  },
});

export const editedRows = defineField(priceListShape, 'editedRows', {
  description: 'The rows of its file that were corrected or left out.',
  type: connectionType(editedRowsSchema.items),
  args: PageArgs,
  cost: 200,
  waitsFor: [],
  answer: async (_viewer, args, models) => pageOfAll((await loadPriceList(args.id, models)).editedRows ?? [], args),
});

const ceilingShape = defineDocument('SupplyCeiling', 'How much of an agreement’s ceiling is used.', {
  ceiling: described(moneySchema, 'The ceiling of the newest approved version.'),
  ordered: described(moneySchema, 'Goods and freight of the orders of the last 365 days, without cancelled ones.'),
});

export const ceiling = defineField(supplyAgreementShape, 'ceiling', {
  description: 'How much of its ceiling is used. Null without approved terms, or if the viewer may not see totals.',
  type: ceilingShape,
  nullable: true,
  waitsFor: [],
  async answer(viewer, { id }, models) {
    const agreement = await loadAgreement(id, models);
    const { ceiling } = agreement.approved?.terms ?? {};
    if (!ceiling || !viewer.seesTotals) return null;
    // An officer with a firm may not see the totals of some rounds, and could derive them from this sum.
    const withheldIds = await listWithheldActions(viewer, models);
    if (withheldIds.some((roundId) => agreement.orders.has(roundId))) return null;
    return { ceiling, ordered: money(orderedInLastYear(agreement, models.clock.now()), ceiling.currency) };
  },
});

export const agreementActions = defineField(supplyAgreementShape, 'viewerActions', {
  description: 'What the viewer can do with it now, and why other actions are refused.',
  type: [viewerActionShape],
  cost: 100,
  waitsFor: [],
  async answer(viewer, { id }, models) {
    const { supplierId, conflicts } = await loadAgreement(id, models);
    // `parts` lists the ids that a command can name besides the agreement. Here these are the people who have a
    // conflict of interest.
    const target = {
      aggregate: supplyAgreement,
      id: 'agreementId',
      parts: () => Promise.resolve({ personId: conflicts }),
    };
    // Proposing new terms needs the id of a price list, which is unknown until the form is filled in. The list of the
    // newest version stands in for it, since any complete list of the supplier gives the same answer.
    const [{ versions }] = (await models.orderRounds.agreementsById([id])) as [SupplyAgreementDocument];
    const { priceListId } = orThrow(versions[0], 'the newest version of an agreement');
    return actionsOn(target, { agreementId: id, supplierId, priceListId }, viewer, models);
  },
});

export const supplierInterests = defineField(supplierShape, 'interests', {
  description: 'The personal interests that officers have stated in it, also on its agreements. Empty for members.',
  type: [interestShape],
  cost: 5,
  waitsFor: [directory],
  answer: async (viewer, { id }, models) =>
    filterAsync(await models.directory.interestsIn(id), ({ agreementId }) => seesAgreements(viewer, agreementId)),
});
