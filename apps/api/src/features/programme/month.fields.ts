// A cluster month by month: its members, plans and trainings, their joint actions, and what they saved by them.
import { Type, type Static } from '@sinclair/typebox';
import { actedTogether } from '@jointly/indicators';
import { instantSchema } from '@jointly/domain';
import { nullable, quantityValueSchema, described, type Instant } from '@jointly/kernel';
import { clusterShape, defineDocument, type ClusterDocument } from '@jointly/read-models';
import { sumBy } from 'es-toolkit';
import { Arg } from '../../core/fields/arg-decorators';
import { DateTime } from '../../core/graphql/types/scalars';
import { defineField } from '../../core/fields/define-field';
import { listMonthEnds, requirePeriod } from '../../core/lists/period';
import { requireAssociation } from '../../core/queries/states';
import { targetResults } from './programme.fields';
import { nullIfHidden } from './period.args';
import { membersOverTime, ties } from './tie.fields';
import { trainedUntil } from './training.fields';
import { requireCluster, findClusterScope } from './cluster-actions';

const count = Type.Integer();

const monthShape = defineDocument('ClusterMonth', 'What a cluster had reached by the end of a month.', {
  asOf: described(instantSchema, 'The end of the month, or of the period.'),
  members: described(count, 'The number of member enterprises.'),
  plans: described(count, 'The versions of its plan that were adopted.'),
  meetings: described(count, 'The meetings of its commission and its steering committee.'),
  attendance: nullable(
    quantityValueSchema,
    'The share of the invited that came to these meetings, in percent. Null if nobody counted.',
  ),
  withoutAgent: described(
    count,
    'The joint actions that linked members, and in which nobody acted as development agent.',
  ),
  trained: described(count, 'The members that came to trainings and visits.'),
  actions: described(count, 'The joint actions that members were asked to.'),
  takingPart: described(count, 'The members that met an obligation in one.'),
  saved: described(quantityValueSchema, 'What members saved or gained by them, in the association’s currency.'),
  kept: nullable(quantityValueSchema, 'The share of obligations that members met, in percent. Null if there was none.'),
  linked: described(count, 'The members in the largest group that acted together, directly or through others.'),
});

const maxDays = 3 * 366;

function meetingsUntil(minutes: ClusterDocument['minutes'], asOf: Instant) {
  const held = minutes.filter(({ heldAt }) => heldAt < asOf);
  const counted = held.filter(({ present, invited }) => present !== undefined && invited !== undefined);
  const sum = (name: 'present' | 'invited') => sumBy(counted, (one) => one[name]!);
  const attendance = counted.length > 0 ? String(Math.round((100 * sum('present')) / sum('invited'))) : null;
  return { meetings: held.length, attendance };
}

class MonthsArgs {
  @Arg(DateTime, 'The first month is that of this moment.')
  start!: Instant;

  @Arg(DateTime, 'The last month is that before this moment; three years after the first at most.')
  end!: Instant;
}

export const months = defineField(clusterShape, 'months', {
  description: `What it had reached month by month. ${nullIfHidden}`,
  type: [monthShape],
  nullable: true,
  args: MonthsArgs,
  cost: 2_000,
  waitsFor: [...targetResults.waitsFor, ...ties.waitsFor],
  async answer(viewer, { id, ...asked }, models): Promise<Static<typeof monthShape>[] | null> {
    if (!viewer.seesTotals) return null;
    const { from, until } = requirePeriod(asked, maxDays);
    const { timeZone, currency } = await requireAssociation(models);
    const ends = [...listMonthEnds(from, until, timeZone)];
    const { plans, minutes } = await requireCluster(id, models);
    const trainings = await models.directory.trainings(id);
    const memberCounts = await membersOverTime(id, ends, models);
    const scope = await findClusterScope(viewer, id, models);
    const figures = await models.indicators.overTime(scope, ends);
    return ends.map((asOf, month) => {
      const together = actedTogether(figures[month]!, currency);
      return {
        asOf,
        ...memberCounts[month]!,
        ...meetingsUntil(minutes, asOf),
        plans: plans.filter(({ adoptedAt }) => adoptedAt <= asOf).length,
        trained: trainedUntil(trainings, asOf),
        actions: together.JOINT_ACTIONS.toNumber(),
        takingPart: together.TAKING_PART.toNumber(),
        saved: together.SAVED.toFixed(),
        kept: together.KEPT?.toFixed() ?? null,
      };
    });
  },
});
