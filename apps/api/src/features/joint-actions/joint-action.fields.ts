// The list of all joint actions. Each kind, such as bulk purchases, has its own list. This file filters these lists,
// and merges them into one.
import { mapAsync } from 'es-toolkit';
import { bookOf } from '@jointly/domain';
import { jointActionKindSchema } from '@jointly/indicators';
import type { ReadModels } from '@jointly/installation';
import { actionKindTable } from '@jointly/kernel';
import { reversed } from '@jointly/read-models';
import { connectionType, type Connection } from '../../core/graphql/types/connection';
import { JointAction } from '../../core/graphql/types/interfaces';
import { forbidden } from '../../core/http/fault';
import type { PageArgs } from '../../core/fields/general.args';
import { defineField } from '../../core/fields/define-field';
import { pageToConnection, mergePages } from '../../core/lists/paging';
import { findPart } from '../../core/rights/taking-part';
import { matchesSearch, matchingPage } from '../../core/lists/search';
import { loadSortingLanguage, sortedPage, readToSort, type Order } from '../../core/lists/sorting';
import type { Viewer } from '../../core/rights/viewer';
import { JointActionsArgs } from './joint-action.args';
import type { Kind, Listed } from './kind';
import { kindOf, kinds, stageOf, readModelsOfKinds } from './kinds';
import { findActionKind, findOpeningTime, findStageDeadline } from './summary.fields';

/** Titles are sorted by this many of their first characters. */
const sortedTitleLength = 100;

async function loadTitleOrder(models: ReadModels): Promise<Order<Listed>> {
  return {
    keyOf: ({ title }) => title.slice(0, sortedTitleLength),
    nameOf: String,
    language: await loadSortingLanguage(models),
  };
}

const typeNames = Object.values(actionKindTable).map(({ typeName }) => typeName);
const typesAndKinds = [...typeNames, ...Object.keys(jointActionKindSchema.words)];

const listField = {
  type: connectionType(JointAction),
  args: JointActionsArgs,
  knownValues: {
    types: {
      isKnown: (type: string) => typesAndKinds.includes(type),
      advice: `Use one of ${typesAndKinds.join(', ')}.`,
    },
  },
  cost: 100,
  waitsFor: [readModelsOfKinds()],
  async answer(viewer: Viewer, args: JointActionsArgs, models: ReadModels): Promise<Connection<Listed>> {
    const { orderBy, descending } = args;
    const readPage = (page: PageArgs) => readNewestFirst(viewer, args, page, models);
    if (!orderBy) return pageToConnection(await readPage(args));
    if (orderBy === 'OPENED') return pageToConnection(await readPage(descending ? args : reversed(args)));
    const order: Order<Listed> = orderBy === 'DUE' ? { keyOf: findStageDeadline } : await loadTitleOrder(models);
    return sortedPage(await readToSort(readPage), order, args);
  },
};

export const jointActions = defineField('Query', 'jointActions', {
  description:
    'The association’s joint actions of all kinds, the newest first. The subscription `jointActionsChanged` keeps such a list live.',
  ...listField,
});

export const jointActionsChanged = defineField('Subscription', 'jointActionsChanged', {
  description:
    'A page of `jointActions`, for a live feed. It is sent at once, and again whenever a selected field changes for the viewer, such as when a new joint action is opened. Its `totalCount` is null above 1,000.',
  ...listField,
  cost: 1_000,
});

/** Whether a joint action passes the filters. The filter `supplierId` is applied separately. */
function matchesFilter(action: Listed, filter: JointActionsArgs, models: ReadModels): boolean {
  const { stages, actionKinds, types, book, clusterId, start, end, search } = filter;
  const openedAt = () => Date.parse(action.happenedAt ?? findOpeningTime(action, models));
  if (stages?.length && !stages.includes(stageOf(action))) return false;
  if (actionKinds?.length && !actionKinds.includes(findActionKind(action))) return false;
  if (types?.length && !types.includes(kindOf(action.id).type) && !types.includes(findActionKind(action))) return false;
  if (book && bookOf(action.id) !== book) return false;
  if (clusterId && action.clusterId !== clusterId) return false;
  const wasOpenedFromStart = !start || openedAt() >= Date.parse(start);
  if (!wasOpenedFromStart) return false;
  const wasOpenedBeforeEnd = !end || openedAt() < Date.parse(end);
  if (!wasOpenedBeforeEnd) return false;
  return matchesSearch(search, action.title);
}

/** Whether the list of this kind has to be read at all. Records can be of several kinds. */
function mayMatch({ type, supplierOf }: Kind, filter: JointActionsArgs): boolean {
  const { types, actionKinds, supplierId, withoutRecords } = filter;
  const enumValue = Object.values(actionKindTable).find(({ typeName }) => typeName === type)?.enumValue;
  if (supplierId && !supplierOf) return false;
  if (!enumValue && withoutRecords) return false;
  const possibleKinds = enumValue ? [enumValue] : Object.keys(jointActionKindSchema.words);
  const allows = (wanted?: readonly string[] | null) =>
    !wanted?.length || wanted.some((name) => name === type || possibleKinds.includes(name));
  return allows(types) && allows(actionKinds);
}

/** Reads a page of each kind's list, and merges them into one page. */
async function readNewestFirst(viewer: Viewer, filter: JointActionsArgs, page: PageArgs, models: ReadModels) {
  const wantedKinds = kinds().filter((kind) => mayMatch(kind, filter));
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
  // Only auditors and former members have a `limit`. It is applied before the page is cut, since cursors, short pages
  // and the timing of a subscription would tell them of the joint actions that they may not see.
  const { limit } = await findPart(viewer, models);
  const isWanted = async (action: Listed) => {
    if (!matchesFilter(action, filter, models)) return false;
    if (limit && !(await limit.opens({ ...action }))) return false;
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
