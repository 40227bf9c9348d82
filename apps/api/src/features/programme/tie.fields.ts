// Shows who acted together with whom in a cluster. A tie says that some parties acted together in a joint action. The
// answer names each member by its position in a list, so a viewer can see the network without learning the names.
import { randomUUID } from 'node:crypto';
import { Type, type Static } from '@sinclair/typebox';
import { enterpriseIdSchema, idSchema, shareSchema } from '@jointly/domain';
import { described, idsOf, type EnterpriseId, type Instant } from '@jointly/kernel';
import {
  accounts,
  clusterShape,
  defineDocument,
  directory,
  facts,
  history,
  isStandingTie,
  recordedActions,
  wholeList,
  type EnterpriseDocument,
  type Tie,
} from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { sortBy } from 'es-toolkit';
import { defineField } from '../../core/fields/define-field';
import { withEarlierAdmissions } from '../../core/queries/members-during';
import { withoutAgents } from './agents';
import { partnerShape, findPartners } from './partners';
import { nullIfHidden, ReportPeriodArgs } from './period.args';
import { chooseReportPeriod, readTies, type ReportPeriod } from './report-period';
import { TieGraph } from './tie-graph';

const countSchema = Type.Integer();

export const linkFigures = {
  linked: described(countSchema, 'Those in the largest group that acted together, directly or through others.'),
  density: described(shareSchema, 'The share of all pairs of members that acted together.'),
  withoutAgent: described(
    countSchema,
    'How many would be linked by joint actions in which nobody acted as development agent.',
  ),
  withoutFirst: described(
    countSchema,
    'How many would be linked without the member that took part in most joint actions.',
  ),
};

const tiesShape = defineDocument('Ties', 'Who acted together with whom in a cluster.', {
  members: described(countSchema, 'The number of member enterprises.'),
  ...linkFigures,
  enterpriseIds: described(
    Type.Array(enterpriseIdSchema),
    'The members in the order of `places`. Only for coordinators and treasurers, and for development agents if the rule `networkNames` allows it.',
  ),
  actions: described(
    Type.Array(
      defineDocument('TiedAction', 'A joint action in which members acted together.', {
        actionId: described(idSchema, 'The joint action.'),
        places: described(
          Type.Array(countSchema),
          'These members, each by its place among all members, beginning with 0.',
        ),
      }),
    ),
    'The joint actions that link members, without the members’ names. Viewers who may see the names use `Cluster.network`.',
  ),
  partners: described(Type.Array(partnerShape), 'The institutions, suppliers and buyers that members worked with.'),
});

/** Reads the ties that were made in a period, and that stood at its end. */
export async function readTiesIn(period: ReportPeriod, models: ReadModels): Promise<Tie[]> {
  const { start = '', end } = period;
  const isInPeriod = ({ recordedAt }: Tie) => recordedAt >= start && (!end || recordedAt < end);
  return (await readTies(period, models)).filter((tie) => isInPeriod(tie) && isStandingTie(tie, end));
}

export const ties = defineField(clusterShape, 'ties', {
  description: `The partners and joint actions of its members in a period. Use \`network\` for who acted with whom. ${nullIfHidden}`,
  type: tiesShape,
  nullable: true,
  args: ReportPeriodArgs,
  cost: 500,
  waitsFor: [facts, directory, history, accounts, recordedActions],
  async answer(viewer, { id, ...periodArgs }, models): Promise<Static<typeof tiesShape> | null> {
    if (!viewer.seesTotals) return null;
    const period = chooseReportPeriod(periodArgs);
    const { entries } = await models.directory.enterprises(wholeList, { clusterId: id, membership: 'MEMBER' });
    const ids = idsOf(entries);
    const seesNames = viewer.seesNetworkNames;
    const enterpriseIds = seesNames ? ids : shuffleSecurely(ids);
    const tiesInPeriod = await readTiesIn(period, models);
    const graph = new TieGraph(enterpriseIds, tiesInPeriod);
    const actions = graph.actions();
    const actionIds = actions.map(({ actionId }) => actionId);
    const graphWithoutAgent = new TieGraph(enterpriseIds, await withoutAgents(tiesInPeriod, models));
    return {
      ...graph.summarise(),
      withoutAgent: graphWithoutAgent.countLinked(),
      enterpriseIds: seesNames ? enterpriseIds : [],
      partners: await findPartners(id, actionIds, models),
      actions,
    };
  },
});

/** Puts ids in a random order. Everybody can list the members, so a position in the usual order would reveal a name. */
const shuffleSecurely = (ids: readonly EnterpriseId[]): EnterpriseId[] => {
  const idsWithSortKeys = ids.map((id) => ({ id, sortKey: randomUUID() }));
  return idsOf(sortBy(idsWithSortKeys, ['sortKey']));
};

const wasMember = ({ memberships }: EnterpriseDocument, at: Instant): boolean =>
  memberships.some(({ start, end }) => start <= at && (end === null || at < end));

/** Returns a function that gives the graph at each next moment. The graph starts anew if a tie was replaced. */
function growGraph(ids: readonly string[], allTies: readonly Tie[]) {
  let graph = new TieGraph(ids);
  let previousMoment = '';
  return (at: Instant): TieGraph => {
    if (allTies.some(({ replacedAt = '' }) => replacedAt > previousMoment && replacedAt <= at)) {
      graph = new TieGraph(ids);
      previousMoment = '';
    }
    const isNew = ({ recordedAt }: Tie) => recordedAt > previousMoment && recordedAt <= at;
    graph.add(allTies.filter((tie) => isNew(tie) && isStandingTie(tie, at)));
    previousMoment = at;
    return graph;
  };
}

/**
 * Counts three things at each moment: the members of a cluster, the members in its largest linked group, and the
 * members' joint actions in which no development agent acted.
 * @param moments the moments, the earliest first
 */
export async function membersOverTime(
  clusterId: string,
  moments: readonly Instant[],
  period: ReportPeriod,
  models: ReadModels,
) {
  const { entries } = await models.directory.enterprises(wholeList, { clusterId });
  const enterprises = period.isAsRecorded ? entries : await withEarlierAdmissions(entries, models);
  const allTies = await readTies(period, models);
  const ids = new Set<string>(idsOf(entries));
  const clusterTies = allTies.filter(({ parties }) => parties.some((party) => ids.has(party)));
  const tiesWithoutAgent = await withoutAgents(clusterTies, models);
  const graphAt = growGraph([...ids], clusterTies);
  const graphWithoutAgentAt = growGraph([...ids], tiesWithoutAgent);
  return moments.map((at) => {
    const members = idsOf(enterprises.filter((enterprise) => wasMember(enterprise, at)));
    return {
      members: members.length,
      linked: graphAt(at).countLinked(members),
      withoutAgent: graphWithoutAgentAt(at).countActions(members),
    };
  });
}
