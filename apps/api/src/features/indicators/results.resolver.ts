// The results of any period, for the people who may see each member's figures.
import { ArgsType } from '@nestjs/graphql';
import { periodResultsShape, type PeriodResults } from '@jointly/indicators';
import type { Instant } from '@jointly/kernel';
import { DateTimeField, IdField } from '../../core/graphql/fields';
import { objectType } from '../../core/graphql/output';
import { Fault } from '../../core/http/fault';
import { queryField } from '../../core/queries/fields';
import { monthEndsIn, periodIn } from '../../core/queries/period';
import { defineQuery } from '../../core/queries/queries';
import { association } from '../parties/association.queries';
import { clusterOf, scopeOf } from '../programme/programme.queries';
import { allEnterprises } from '../programme/tie.queries';
import { participation } from './indicators.queries';

const maxYears = 20;

@ArgsType()
class ResultsArgs {
  @DateTimeField('The beginning of the period.')
  start!: Instant;

  @DateTimeField(`The end of the period, exclusive. At most ${maxYears} years after its beginning.`)
  end!: Instant;

  @IdField('The cluster whose joint actions and members count. Absent for all clusters.', { optional: true })
  clusterId?: string | null;
}

/** @throws Fault */
const results = defineQuery({
  waitsFor: participation.waitsFor,
  answer: async (person, { clusterId, start, end }: ResultsArgs, models): Promise<PeriodResults> => {
    // Roles that are limited to other clusters do not count. Without a cluster, no limited role counts.
    const viewer = await person.within(clusterId ?? '');
    if (!viewer.holds('COORDINATOR', 'TREASURER'))
      throw new Fault('FORBIDDEN', 'Only coordinators and treasurers can see the results of a period.');
    const period = periodIn({ start, end }, maxYears * 366);
    if (clusterId) await clusterOf(clusterId, models);
    const { timeZone, currency } = await association.answer(viewer, {}, models);
    const { entries } = await models.directory.enterprises(allEnterprises, clusterId ? { clusterId } : {});
    const members = entries
      .filter(({ memberships }) =>
        memberships.some((span) => span.start < end && (span.end === null || span.end >= end)),
      )
      .map(({ id }) => id);
    const scope = clusterId ? await scopeOf(viewer, clusterId, models) : {};
    const monthEnds = [...monthEndsIn(start, end, timeZone)];
    return models.periods.results(scope, period, { monthEnds, currency, members });
  },
});

export const resultsResolver = queryField('results', results, {
  type: objectType(periodResultsShape),
  args: ResultsArgs,
  cost: 2_000,
  description:
    'What was saved, who took part and which commitments were kept in a period, with its months. Only for coordinators and treasurers.',
});
