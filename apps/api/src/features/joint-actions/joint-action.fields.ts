// The list of all joint actions. Each kind, such as bulk purchases, has its own list. This file filters these lists,
// and merges them into one.
import { ID } from '@nestjs/graphql';
import { mapAsync } from 'es-toolkit';
import type { Instant } from '@jointly/kernel';
import { bookOf } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { reversed } from '@jointly/read-models';
import { OptionalArg, SearchArg } from '../../core/fields/arg-decorators';
import { connectionType, type Connection } from '../../core/graphql/types/connection';
import { enumType } from '../../core/graphql/types/enums';
import { JointAction } from '../../core/graphql/types/interfaces';
import { DateTime } from '../../core/graphql/types/scalars';
import { forbidden } from '../../core/http/fault';
import { OnlyBookArg, type PageArgs, SortedPageArgs } from '../../core/fields/general.args';
import { eventAt } from '../../core/queries/event-at';
import { defineField } from '../../core/fields/define-field';
import { pageToConnection, mergePages } from '../../core/lists/paging';
import { limitedTo } from '../../core/rights/limit';
import { findPart } from '../../core/rights/taking-part';
import { matchesSearch, matchingPage } from '../../core/lists/search';
import { loadSortingLanguage, sortedPage, readToSort, type Order } from '../../core/lists/sorting';
import type { Viewer } from '../../core/rights/viewer';
import { actionStageSchema, type ActionStage, type Kind, type Listed } from './kind';
import { kindOf, kinds, stageOf, readModelsOfKinds } from './kinds';

const actionOrders = {
  OPENED: 'By when they were opened.',
  TITLE: 'By title.',
  DUE: 'By when their stage ends.',
};

const ActionOrder = enumType('JointActionOrder', 'An order of joint actions.', actionOrders);

class JointActionsArgs extends SortedPageArgs {
  @OptionalArg([actionStageSchema], 'Only those at one of these stages.')
  stages?: ActionStage[] | null;

  @OptionalArg(ID, 'Only those of this cluster.')
  clusterId?: string | null;

  @OnlyBookArg()
  book?: string | null;

  @OptionalArg(ID, 'Only the purchases and order rounds whose chosen supplier this is. Only officers can use it.')
  supplierId?: string | null;

  @OptionalArg(DateTime, 'Only those that were opened at this time or later. A record counts by its own day.')
  start?: Instant | null;

  @OptionalArg(DateTime, 'Only those that were opened before this time. A record counts by its own day.')
  end?: Instant | null;

  @SearchArg('Only those with this in their title, whatever the case and the accents.')
  search?: string | null;

  @OptionalArg([String], 'Only those of these types, such as "BulkPurchase".')
  types?: string[] | null;

  @OptionalArg(Boolean, 'True to leave out the actions that were recorded afterwards.')
  withoutRecords?: boolean | null;

  @OptionalArg(ActionOrder, 'The order. Absent for the newest first.')
  orderBy?: keyof typeof actionOrders | null;
}

/** When the joint action's present stage ends by itself. Null if it has no deadline. */
const findStageDeadline = (action: Listed): Instant | null => kindOf(action.id).dueAt?.(action as never) ?? null;

/** Titles are sorted by this many of their first characters. */
const sortedTitleLength = 100;

async function loadTitleOrder(models: ReadModels): Promise<Order<Listed>> {
  return {
    keyOf: ({ title }) => title.slice(0, sortedTitleLength),
    nameOf: String,
    language: await loadSortingLanguage(models),
  };
}

/** Joint actions of all kinds, the newest first unless another order is asked for. @throws Fault */
export const jointActions = defineField('Query', 'jointActions', {
  description: 'The association’s joint actions of all kinds, the newest first.',
  type: connectionType(JointAction),
  args: JointActionsArgs,
  cost: 100,
  waitsFor: [readModelsOfKinds()],
  async answer(viewer, args, models): Promise<Connection<Listed>> {
    const { orderBy, descending } = args;
    const readPage = (page: PageArgs) => readNewestFirst(viewer, args, page, models);
    if (!orderBy) return pageToConnection(await readPage(args));
    if (orderBy === 'OPENED') return pageToConnection(await readPage(descending ? args : reversed(args)));
    const actions = await readToSort(readPage);
    const order: Order<Listed> = orderBy === 'DUE' ? { keyOf: findStageDeadline } : await loadTitleOrder(models);
    return sortedPage(await keepWithinLimit(viewer, actions, models), order, args);
  },
});

/**
 * Leaves out the joint actions that an auditor or a former member may not see. Only these viewers have a `limit`. This
 * happens before the sorting, since the cursors of a sorted page contain titles and deadlines.
 */
async function keepWithinLimit(viewer: Viewer, actions: readonly Listed[], models: ReadModels) {
  const { limit } = await findPart(viewer, models);
  if (!limit) return actions;
  // In an answer by ids, a hidden entry would become null. Here it is left out.
  const isByIds = false;
  return (await limitedTo(limit, actions, isByIds)) as Listed[];
}

/** Whether a joint action passes the filters. The filters `types` and `supplierId` are applied separately. */
function matchesFilter(action: Listed, filter: JointActionsArgs, models: ReadModels): boolean {
  const { stages, book, clusterId, start, end, search } = filter;
  const openedAt = () =>
    Date.parse(action.happenedAt ?? action.openedAt ?? eventAt(action.since, models).event.recordedAt);
  if (stages?.length && !stages.includes(stageOf(action))) return false;
  if (book && bookOf(action.id) !== book) return false;
  if (clusterId && action.clusterId !== clusterId) return false;
  const wasOpenedFromStart = !start || openedAt() >= Date.parse(start);
  if (!wasOpenedFromStart) return false;
  const wasOpenedBeforeEnd = !end || openedAt() < Date.parse(end);
  if (!wasOpenedBeforeEnd) return false;
  return matchesSearch(search, action.title);
}

/** Reads a page of each kind's list, and merges them into one page. */
async function readNewestFirst(viewer: Viewer, filter: JointActionsArgs, page: PageArgs, models: ReadModels) {
  const { types, supplierId, withoutRecords } = filter;
  const wantedKinds = kinds()
    .filter(({ type }) => !types?.length || types.includes(type))
    .filter(({ type }) => !withoutRecords || type !== 'RecordedAction')
    .filter(({ supplierOf }) => !supplierId || supplierOf);
  const pages = await mapAsync(wantedKinds, (kind) => readPageOfKind(kind, viewer, filter, page, models));
  // `since` is the number of a joint action's first event, so a higher number is newer.
  return mergePages<Listed>(pages, page, (left, right) => right.since - left.since);
}

async function readPageOfKind(
  kind: Kind,
  viewer: Viewer,
  filter: JointActionsArgs,
  page: PageArgs,
  models: ReadModels,
) {
  const { supplierId, clusterId } = filter;
  const readList = async (pageArgs: PageArgs) => {
    // Kinds with long lists read only the cluster's entries. The others ignore it.
    const listArgs = { ...pageArgs, ...(clusterId && { clusterId }) };
    const kindPage = await kind.list.answer(viewer, listArgs, models);
    const mayFilterBySupplier = viewer.seesTotals && !viewer.permit;
    if (supplierId && !mayFilterBySupplier) throw forbidden('Only officers can filter by supplier.');
    return kindPage;
  };
  const isWanted = async (action: Listed) => {
    if (!matchesFilter(action, filter, models)) return false;
    if (!supplierId) return true;
    const chosenSupplierId = await kind.supplierOf?.(action as never, models);
    return chosenSupplierId === supplierId;
  };
  const { nodes, pageInfo } = await matchingPage(readList, page, isWanted);
  return {
    entries: nodes.map((action) => ({ __typename: kind.type, ...action })),
    hasNextPage: pageInfo.hasNextPage,
  };
}

export const stage = defineField(JointAction, 'stage', {
  description: 'Its stage, which is common to all kinds.',
  type: actionStageSchema,
  resolve: stageOf,
});

export const dueAt = defineField(JointAction, 'dueAt', {
  description: 'When its stage ends by itself. Null if it has no deadline.',
  type: DateTime,
  nullable: true,
  resolve: findStageDeadline,
});
