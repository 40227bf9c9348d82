import { networks, type NetworkDocument } from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import type { Connection } from '../../core/graphql/connection.graphql';
import type { PageArgs } from '../../core/queries/arguments.graphql';
import { connectionOf, pageAmong } from '../../core/queries/paging';
import { defineQuery } from '../../core/queries/queries';
import type { Viewer } from '../../core/queries/viewer';

/** Everybody in an association may know the leaders of its networks. */
export const networksShownTo = async (_viewer: Viewer, ids: readonly string[], models: ReadModels) =>
  (await models.networks.networks()).filter(({ id }) => ids.includes(id));

export const networkList = defineQuery({
  waitsFor: [networks.name],
  answer: async (_viewer, args: PageArgs, models): Promise<Connection<NetworkDocument>> =>
    connectionOf(pageAmong(await models.networks.networks(), args)),
});
