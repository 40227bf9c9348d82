// The network of a cluster in a period, among those that were members then.
import { Type, type Static } from '@sinclair/typebox';
import { enterpriseIdSchema, idSchema, shareSchema } from '@jointly/domain';
import { described, instant, later, nullable, type Instant } from '@jointly/kernel';
import {
  clusterShape,
  defineDocument,
  directory,
  facts,
  history,
  recordedActions,
  wholeList,
} from '@jointly/read-models';
import { OptionalArg } from '../../../core/fields/arg-decorators';
import { defineField } from '../../../core/fields/define-field';
import { DateTime } from '../../../core/graphql/types/scalars';
import { listMembersDuring, withEarlierAdmissions } from '../../../core/queries/members-during';
import { withoutAgents } from '../agents';
import { nullIfHidden } from '../period.args';
import { TieGraph } from '../tie-graph';
import { linkFigures, readTiesIn } from '../tie.fields';
import { measureNetwork } from './measures';

const countSchema = Type.Integer();

const nodeShape = defineDocument('ClusterNode', 'A member’s position in the network of a cluster.', {
  enterpriseId: described(enterpriseIdSchema, 'The member.'),
  actions: described(countSchema, 'The number of joint actions that it shared with other members.'),
  partners: described(countSchema, 'The number of members that it acted with, which is its degree.'),
  group: nullable(countSchema, 'The number of its group, beginning with 1 for the largest. Null if it is alone.'),
  isHub: described(Type.Boolean(), 'Whether it is one of the few members with the most partners.'),
  isLinking: described(Type.Boolean(), 'Whether it is one of at most two members that link its group to another.'),
  betweenness: nullable(
    shareSchema,
    'Its share of the shortest paths in the graph of members and joint actions. Null if that graph is too large; choose a shorter period then.',
  ),
});

const tieShape = defineDocument('ClusterTie', 'A joint action that ties two or more members of a cluster.', {
  actionId: described(idSchema, 'The joint action.'),
  places: described(Type.Array(countSchema), 'Its members, each by its place in `nodes`, beginning with 0.'),
  group: nullable(countSchema, 'The group that has more than half of these members. Null if none has.'),
});

const networkShape = defineDocument('ClusterNetwork', 'Who acted with whom in a cluster in one period.', {
  members: described(countSchema, 'The number of enterprises that were members at any time in the period.'),
  ...linkFigures,
  alone: described(countSchema, 'The number of members that acted with no other member.'),
  groups: described(countSchema, 'The number of groups whose members mostly act with each other.'),
  nodes: described(
    Type.Array(nodeShape),
    'The members. Only for coordinators and treasurers, and for development agents if the rule `networkNames` allows it.',
  ),
  ties: described(Type.Array(tieShape), 'The joint actions that tie them. Only for those who see `nodes`.'),
});

class NetworkArgs {
  @OptionalArg(DateTime, 'The start of the period. Absent for all before its end.')
  periodStartsAt?: Instant | null;

  @OptionalArg(DateTime, 'The end of the period, exclusive. Absent for all since its start.')
  periodEndsAt?: Instant | null;
}

export const network = defineField(clusterShape, 'network', {
  description: `The network of a period’s members, with its groups and hubs. ${nullIfHidden}`,
  type: networkShape,
  nullable: true,
  args: NetworkArgs,
  cost: 500,
  waitsFor: [facts, directory, history, recordedActions],
  async answer(viewer, { id, periodStartsAt, periodEndsAt }, models): Promise<Static<typeof networkShape> | null> {
    if (!viewer.seesTotals) return null;
    const { entries } = await models.directory.enterprises(wholeList, { clusterId: id });
    const period = { from: periodStartsAt ?? instant(0), until: periodEndsAt ?? later(models.clock.now(), 1) };
    const ids = listMembersDuring(await withEarlierAdmissions(entries, models), period);
    const ties = await readTiesIn({ start: period.from, end: periodEndsAt ?? undefined }, models);
    const withoutAgent = new TieGraph(ids, await withoutAgents(ties, models)).countLinked();
    const measured = { ...measureNetwork(ids, ties), withoutAgent };
    // Even without names, the shape of a small network would show who is who.
    return viewer.seesNetworkNames ? measured : { ...measured, nodes: [], ties: [] };
  },
});
