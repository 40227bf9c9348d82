import type { Instant } from '@jointly/kernel';
import type { ReadModels } from '@jointly/installation';
import type { Connection } from '../../core/graphql/connection.graphql';
import { Fault } from '../../core/http/fault';
import type { PageArgs, SortedPageArgs } from '../../core/queries/arguments.graphql';
import { eventAt } from '../../core/queries/event-at';
import { connectionOf } from '../../core/queries/paging';
import { limitedToPermit } from '../../core/queries/permit';
import { defineQuery } from '../../core/queries/queries';
import { matchesSearch, matchingPage } from '../../core/queries/search';
import { languageOf, maxSorted, sortedPage, tooLongToSort, type Order } from '../../core/queries/sorting';
import type { Viewer } from '../../core/queries/viewer';
import type { ActionStage, Kind, Listed } from './kind';
import { kindOf, kinds, stageOf, readModelsOfKinds } from './kinds';

export const actionOrders = {
  OPENED: 'By when they were opened.',
  TITLE: 'By title.',
  DUE: 'By when their stage ends.',
};

export interface ListArgs extends SortedPageArgs {
  readonly stages?: readonly ActionStage[] | null;
  readonly types?: readonly string[] | null;
  readonly clusterId?: string | null;
  readonly supplierId?: string | null;
  readonly start?: Instant | null;
  readonly end?: Instant | null;
  readonly search?: string | null;
  readonly orderBy?: keyof typeof actionOrders | null;
}

/** Joint actions of all kinds, the newest first unless another order is asked for. @throws Fault */
export const jointActions = defineQuery({
  waitsFor: [readModelsOfKinds()],
  answer: async (viewer, args: ListArgs, models): Promise<Connection<Listed>> => {
    const { orderBy, descending, backward } = args;
    if (!orderBy) return newestFirst(viewer, args, args, models);
    if (orderBy === 'OPENED')
      return newestFirst(viewer, args, { ...args, backward: !backward !== !!descending }, models);
    const { nodes, pageInfo } = await newestFirst(viewer, args, { first: maxSorted }, models);
    if (pageInfo.hasNextPage) throw tooLongToSort();
    const order: Order<Listed> =
      orderBy === 'DUE'
        ? { keyOf: (action) => kindOf(action.id).dueAt?.(action as never) ?? null }
        : {
            keyOf: ({ title }) => title.slice(0, 100),
            nameOf: String,
            language: await languageOf(models),
          };
    return sortedPage(await withinPermit(viewer, nodes, models), order, args);
  },
});

/** Cursors contain titles and deadlines, so what an auditor's permit keeps closed is left out before sorting. */
async function withinPermit(viewer: Viewer, actions: readonly Listed[], models: ReadModels) {
  const isAuditor = viewer.roles.length > 0 && viewer.roles.every((role) => role === 'AUDITOR');
  if (!isAuditor || (await viewer.ownEnterprises(models.directory)).length > 0) return actions;
  return (await limitedToPermit(viewer, actions, false)) as Listed[];
}

type Supplied = Listed & { readonly suppliedBy?: string | undefined };

async function withSuppliers(page: Connection<Listed>, kind: Kind, viewer: Viewer, models: ReadModels) {
  if (!viewer.seesTotals || viewer.permit) throw new Fault('FORBIDDEN', 'Only officers can filter by supplier.');
  const edges = await Promise.all(
    page.edges.map(async ({ node, ...edge }) => {
      const suppliedBy = await kind.supplierOf!(node as never, models);
      return { ...edge, node: { ...node, suppliedBy } };
    }),
  );
  return { ...page, edges, nodes: edges.map(({ node }) => node) };
}

async function newestFirst(viewer: Viewer, only: ListArgs, page: PageArgs, models: ReadModels) {
  const { stages, types, clusterId, supplierId, start, end, search } = only;
  const openedAt = (action: Listed) => Date.parse(action.openedAt ?? eventAt(action.since, models).event.recordedAt);
  const fits = (action: Supplied): boolean =>
    (!stages?.length || stages.includes(stageOf(action))) &&
    (!clusterId || action.clusterId === clusterId) &&
    (!supplierId || action.suppliedBy === supplierId) &&
    (!start || openedAt(action) >= Date.parse(start)) &&
    (!end || openedAt(action) < Date.parse(end)) &&
    matchesSearch(search, action.title);
  const wanted = kinds().filter(
    ({ type, supplierOf }) => (!types?.length || types.includes(type)) && (!supplierId || supplierOf),
  );
  const lists = await Promise.all(
    wanted.map(async (kind) => {
      const list = async (pageArgs: PageArgs) => {
        const listed = await kind.list.answer(viewer, pageArgs, models);
        return supplierId ? withSuppliers(listed, kind, viewer, models) : listed;
      };
      // `Infinity` removes the limit on entries read, so that each list fills the page if it can. The next page
      // begins after the last entry shown, whichever list it is from, and would skip entries that were not read.
      const found = await matchingPage(list, page, fits, Infinity);
      return { ...found, nodes: found.nodes.map((action) => ({ __typename: kind.type, ...action })) };
    }),
  );
  const found = lists.flatMap(({ nodes }) => nodes).sort((one, other) => other.since - one.since);
  if (page.backward) found.reverse();
  const hasNextPage = found.length > page.first || lists.some(({ pageInfo }) => pageInfo.hasNextPage);
  return connectionOf<Listed>({ entries: found.slice(0, page.first), hasNextPage });
}
