import { networks, networkShape, type NetworkDocument } from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { connectionType, type Connection } from '../../core/graphql/types/connection';
import { PageArgs } from '../../core/fields/general.args';
import { defineField } from '../../core/fields/define-field';
import { pageToConnection } from '../../core/lists/paging';
import type { Viewer } from '../../core/rights/viewer';
import { pageAmong } from '../../core/lists/sorting';

/** Finds the networks with these ids. Nothing is hidden, since everybody in an association may know their leaders. */
export const networksShownTo = async (_viewer: Viewer, ids: readonly string[], models: ReadModels) =>
  (await models.networks.networks()).filter(({ id }) => ids.includes(id));

export const networkList = defineField('Query', 'networks', {
  description: 'The networks of an association, in the order in which they were formed.',
  type: connectionType(networkShape),
  args: PageArgs,
  waitsFor: [networks],
  answer: async (_viewer, args, models): Promise<Connection<NetworkDocument>> =>
    pageToConnection(pageAmong(await models.networks.networks(), args)),
});
