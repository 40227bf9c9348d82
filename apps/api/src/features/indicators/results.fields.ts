// The results of any period, for the people who may see each member's figures.
import { ID } from '@nestjs/graphql';
import { periodResultsShape, type PeriodResults } from '@jointly/indicators';
import type { Instant } from '@jointly/kernel';
import { wholeList } from '@jointly/read-models';
import { Arg, OptionalArg } from '../../core/fields/arg-decorators';
import { DateTime } from '../../core/graphql/types/scalars';
import { defineField } from '../../core/fields/define-field';
import { listMonthEnds, requirePeriod } from '../../core/lists/period';
import { requireAssociation } from '../../core/queries/states';
import { withinPermit } from '../accounts/book-rights';
import { requireCluster, findClusterScope } from '../programme/cluster-actions';
import { participation } from './indicators.fields';

const maxYears = 20;

class ResultsArgs {
  @Arg(DateTime, 'The beginning of the period.')
  start!: Instant;

  @Arg(DateTime, `The end of the period, exclusive. At most ${maxYears} years after its beginning.`)
  end!: Instant;

  @OptionalArg(ID, 'The cluster whose joint actions and members count. Absent for all clusters.')
  clusterId?: string | null;
}

/** @throws Fault */
export const results = defineField('Query', 'results', {
  description:
    'What was saved, who took part and which commitments were kept in a period, with its months. For coordinators and treasurers, and for auditors within their permit’s period.',
  type: periodResultsShape,
  args: ResultsArgs,
  cost: 2_000,
  waitsFor: participation.waitsFor,
  async answer(person, { clusterId, ...asked }, models): Promise<PeriodResults> {
    // Roles that are limited to other clusters do not count. Without a cluster, no limited role counts.
    const viewer = await person.within(clusterId ?? '');
    const message = 'Only coordinators and treasurers can see the results of a period.';
    const dates = { periodStartsAt: asked.start, periodEndsAt: asked.end };
    const permitted = viewer.isCoordinatorOrTreasurer ? dates : await withinPermit(person, dates, message);
    const { periodStartsAt: start, periodEndsAt: end } = permitted;
    const period = requirePeriod({ start, end }, maxYears * 366);
    if (clusterId) await requireCluster(clusterId, models);
    const { timeZone, currency } = await requireAssociation(models);
    const { entries } = await models.directory.enterprises(wholeList, clusterId ? { clusterId } : {});
    const members = entries
      .filter(({ memberships }) =>
        memberships.some((span) => span.start < end && (span.end === null || span.end >= end)),
      )
      .map(({ id }) => id);
    const scope = clusterId ? await findClusterScope(viewer, clusterId, models) : {};
    const monthEnds = [...listMonthEnds(start, end, timeZone)];
    return models.periods.results(scope, period, { monthEnds, currency, members });
  },
});
