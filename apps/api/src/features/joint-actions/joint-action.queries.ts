import type { Connection } from '../../core/graphql/connection.graphql';
import type { PageArgs } from '../../core/queries/arguments.graphql';
import { connectionOf } from '../../core/queries/paging';
import { defineQuery } from '../../core/queries/queries';
import { matchesSearch, matchingPage } from '../../core/queries/search';
import type { ActionStage, Listed } from './kind';
import { kinds, stageOf, readModelsOfKinds } from './kinds';

interface ListArgs extends PageArgs {
  readonly stages?: readonly ActionStage[] | null;
  readonly clusterId?: string | null;
  readonly search?: string | null;
}

/** Joint actions of all kinds, the newest first. */
export const jointActions = defineQuery({
  waitsFor: [readModelsOfKinds()],
  answer: async (viewer, { stages, clusterId, search, ...page }: ListArgs, models): Promise<Connection<Listed>> => {
    const fits = (action: Listed): boolean =>
      (!stages?.length || stages.includes(stageOf(action))) &&
      (!clusterId || action.clusterId === clusterId) &&
      matchesSearch(search, action.title);
    const lists = await Promise.all(
      kinds().map(async ({ type, list }) => {
        // `Infinity` removes the limit on entries read, so that each list fills the page if it can. The next page
        // begins after the last entry shown, whichever list it is from, and would skip entries that were not read.
        const found = await matchingPage((pageArgs) => list.answer(viewer, pageArgs, models), page, fits, Infinity);
        return { ...found, nodes: found.nodes.map((action) => ({ __typename: type, ...action })) };
      }),
    );
    const found = lists.flatMap(({ nodes }) => nodes).sort((one, other) => other.since - one.since);
    const hasNextPage = found.length > page.first || lists.some(({ pageInfo }) => pageInfo.hasNextPage);
    return connectionOf({ entries: found.slice(0, page.first), hasNextPage });
  },
});
