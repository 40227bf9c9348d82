// Finds rounds, and their articles.
import type { ReadModels } from '@jointly/installation';
import { directory, orderRounds, orderRoundShape, type OrderRoundDocument } from '@jointly/read-models';
import type { Connection } from '../../core/graphql/connection.graphql';
import type { IdArgs, PageArgs } from '../../core/queries/arguments.graphql';
import { connectionOf, pageRequest } from '../../core/queries/paging';
import { defineQuery } from '../../core/queries/queries';
import type { Viewer } from '../../core/queries/viewer';
import { visiblePart } from '../../core/queries/visibility';
import { articlePage, loadRound, sectionsIn, type ArticlesAsked } from './reading';

/** A role that is limited to other joint actions does not count. */
const visibleTo = (viewer: Viewer, found: readonly OrderRoundDocument[]): Promise<OrderRoundDocument[]> =>
  Promise.all(
    found.map(async (one) => visiblePart({ totals: (await viewer.within(one.id)).seesTotals }, orderRoundShape, one)),
  );

export const roundsShownTo = async (viewer: Viewer, ids: readonly string[], models: ReadModels) =>
  visibleTo(viewer, await models.orderRounds.roundsById(ids));

export interface RoundsAsked extends PageArgs {
  readonly agreementId?: string | null;
  readonly phases?: readonly string[] | null;
}

/** Returns the newest first. */
export const roundList = defineQuery({
  waitsFor: [orderRounds.name, directory.name],
  answer: async (viewer, args: RoundsAsked, models): Promise<Connection<OrderRoundDocument>> => {
    const only = { agreement: args.agreementId ?? undefined, phase: args.phases?.length ? args.phases : undefined };
    const page = await models.orderRounds.rounds(pageRequest(args), only);
    return connectionOf({ ...page, entries: await visibleTo(viewer, page.entries) });
  },
});

export const roundArticles = defineQuery({
  waitsFor: [],
  answer: async (_viewer, args: ArticlesAsked & IdArgs, models) =>
    articlePage((await loadRound(args.id, models)).articles, args),
});

export const roundSections = defineQuery({
  waitsFor: [],
  answer: async (_viewer, { id }: IdArgs, models) => sectionsIn((await loadRound(id, models)).articles),
});
