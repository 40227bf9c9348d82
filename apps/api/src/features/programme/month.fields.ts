// A cluster month by month: its members, plans and trainings, their joint actions, and what they saved by them.
import { setImmediate as nextTurn } from 'node:timers/promises';
import { Type, type Static } from '@sinclair/typebox';
import { targetsByObligations, targetsByResults, targetsByResultsBefore } from '@jointly/indicators';
import type { ReadModels } from '@jointly/installation';
import { instantSchema } from '@jointly/domain';
import { described, nullable, orThrow, quantityValueSchema, type Instant } from '@jointly/kernel';
import { clusterShape, defineDocument, type ClusterDocument, type Scope } from '@jointly/read-models';
import { sumBy, mapAsync, zip } from 'es-toolkit';
import { defineField } from '../../core/fields/define-field';
import { listMonthEnds, requirePeriod } from '../../core/lists/period';
import { requireAssociation } from '../../core/queries/states';
import { targetResults } from './programme.fields';
import { nullIfHidden, ReportPeriodArgs } from './period.args';
import { countLateRecords } from './recorded-actions';
import { chooseReportPeriod, type ReportPeriod } from './report-period';
import { membersOverTime, ties } from './tie.fields';
import { trainedUntil } from './training.fields';
import { requireCluster, findClusterScope } from './cluster-actions';
import { withoutWithheld } from './withheld-actions';

const countSchema = Type.Integer();

const monthShape = defineDocument('ClusterMonth', 'What a cluster had reached by the end of a month.', {
  asOf: described(instantSchema, 'The end of the month, or of the period.'),
  members: described(countSchema, 'The number of member enterprises.'),
  plans: described(countSchema, 'The versions of its plan that were adopted.'),
  meetings: described(countSchema, 'The meetings of its commission and its steering committee.'),
  attendance: nullable(
    quantityValueSchema,
    'The share of the invited that came to these meetings, in percent. Null if nobody counted.',
  ),
  withoutAgent: described(
    countSchema,
    'The joint actions that linked members, and in which nobody acted as development agent.',
  ),
  trained: described(countSchema, 'The members that came to trainings and visits.'),
  actions: described(countSchema, 'The joint actions that members were asked to.'),
  participants: described(countSchema, 'The members that did something in one, as in `ResultRow.participants`.'),
  takingPart: described(countSchema, 'The members that met an obligation in one, as recorded by then.'),
  saved: described(
    quantityValueSchema,
    'What members saved or gained by them, with the association’s own gain or loss, in its currency.',
  ),
  keptOnTime: nullable(
    quantityValueSchema,
    'The share of commitments that were met in full and on time, in percent. Null if there was none.',
  ),
  kept: nullable(
    quantityValueSchema,
    'The share of obligations that members met, even late, in percent and as recorded by then. Null if there was none.',
  ),
  linked: described(countSchema, 'The members in the largest group that acted together, directly or through others.'),
});

const maxDays = 3 * 366;

function summarizeMeetings(minutes: ClusterDocument['minutes'], asOf: Instant) {
  const heldMeetings = minutes.filter(({ heldAt }) => heldAt < asOf);
  const headcounts = heldMeetings.flatMap(({ present, invited }) =>
    present === undefined || invited === undefined ? [] : [{ present, invited }],
  );
  const totalPresent = sumBy(headcounts, ({ present }) => present);
  const totalInvited = sumBy(headcounts, ({ invited }) => invited);
  const attendance = headcounts.length > 0 ? String(Math.round((100 * totalPresent) / totalInvited)) : null;
  return { meetings: heldMeetings.length, attendance };
}

/**
 * Loads the figures from the joint actions' results as they stood at each of the moments in `ends`. If the report
 * counts by when things were recorded, each moment needs a query of its own. Other requests are answered between these
 * queries.
 */
async function loadResultsAt(
  ends: readonly Instant[],
  scope: Scope,
  { isAsRecorded }: ReportPeriod,
  models: ReadModels,
) {
  const { currency } = await requireAssociation(models);
  if (!isAsRecorded) return targetsByResultsBefore(ends, await models.results.lines(scope), currency);
  const targets: ReturnType<typeof targetsByResults>[] = [];
  for (const asOf of ends) {
    await nextTurn();
    targets.push(targetsByResults(await models.results.linesByAction(scope.action, { asOf }), currency));
  }
  return targets;
}

export const months = defineField(clusterShape, 'months', {
  description: `What it had reached month by month. The period needs both ends, three years apart at most. ${nullIfHidden}`,
  type: [monthShape],
  nullable: true,
  args: ReportPeriodArgs,
  cost: 2_000,
  waitsFor: [...targetResults.waitsFor, ...ties.waitsFor],
  async answer(viewer, { id, ...periodArgs }, models): Promise<Static<typeof monthShape>[] | null> {
    if (!viewer.seesTotals) return null;
    const period = chooseReportPeriod(periodArgs);
    const { from, until } = requirePeriod(period, maxDays);
    const { timeZone } = await requireAssociation(models);
    const ends = [...listMonthEnds(from, until, timeZone)];
    const { plans, minutes } = await requireCluster(id, models);
    const trainings = await models.directory.trainings(id);
    const memberCounts = await membersOverTime(id, ends, period, models);
    const scope = await withoutWithheld(viewer, await findClusterScope(viewer, id, models), models);
    const figures = await models.indicators.overTime(scope, ends);
    const targets = await loadResultsAt(ends, scope, period, models);
    const lateRecords = await mapAsync(ends, (end) => countLateRecords(scope, { ...period, end }, models));
    // The figures have two sources: the results of the joint actions, and the obligations that members met. Both have a
    // `TAKING_PART` and a `KEPT`, which count differently and so fill different fields.
    return zip(ends, targets).map(([asOf, { TAKING_PART, SAVED, KEPT }], month) => {
      const byObligations = targetsByObligations(orThrow(figures[month], 'the figures of a month').participation);
      return {
        asOf,
        ...orThrow(memberCounts[month], 'the members of a month'),
        ...summarizeMeetings(minutes, asOf),
        plans: plans.filter(({ adoptedAt }) => adoptedAt <= asOf).length,
        trained: trainedUntil(trainings, asOf),
        actions: byObligations.JOINT_ACTIONS.toNumber() + (lateRecords[month] ?? 0),
        takingPart: byObligations.TAKING_PART.toNumber(),
        participants: TAKING_PART.toNumber(),
        saved: SAVED.toFixed(),
        keptOnTime: KEPT?.toFixed() ?? null,
        kept: byObligations.KEPT?.toFixed() ?? null,
      };
    });
  },
});
