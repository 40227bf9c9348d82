// How many of a cluster's joint actions ran without a development agent, quarter by quarter.
import { Type } from '@sinclair/typebox';
import { sortBy, uniqBy } from 'es-toolkit';
import { covers, instantSchema } from '@jointly/domain';
import { ratio, ratioShape } from '@jointly/indicators';
import type { ReadModels } from '@jointly/installation';
import { daysAfter, described, earliest, later, latest, type Instant } from '@jointly/kernel';
import { clusterShape, defineDocument, directory, type Scope, type Tie, suggestions } from '@jointly/read-models';
import { OptionalArg } from '../../core/fields/arg-decorators';
import { defineField } from '../../core/fields/define-field';
import { DateTime } from '../../core/graphql/types/scalars';
import { requirePeriod } from '../../core/lists/period';
import { requireAssociation } from '../../core/queries/states';
import { withoutAgents } from './agents';
import { findClusterScope } from './cluster-actions';
import { months } from './month.fields';
import { daysInTenYears } from './period.args';
import { followsCluster, lastQuarterEnd, quarterOf, seesOnlyQuarters } from './quarters';

const independenceShape = defineDocument('Independence', 'How far a cluster did without its agent in a quarter.', {
  end: described(instantSchema, 'The end of the quarter or of the period, exclusive.'),
  withoutAgent: described(
    ratioShape,
    'The joint actions in which no development agent acted or helped, of all that first linked members in the quarter.',
  ),
  startedByMembers: described(
    ratioShape,
    'The splits and the opened suggestions whose author held no role at the time, of the same joint actions.',
  ),
});

class IndependenceArgs {
  @OptionalArg(DateTime, 'A moment in the first quarter. Absent for the first joint action of the last ten years.')
  periodStartsAt?: Instant | null;

  @OptionalArg(DateTime, 'The end of the period, exclusive. Absent for now.')
  periodEndsAt?: Instant | null;
}

/**
 * A "tie" records that enterprises acted together in a joint action. This lists the first tie of each joint action, the
 * earliest first. A withdrawn record or a lone buyer links nobody.
 */
async function listFirstTies({ action }: Scope, models: ReadModels): Promise<Tie[]> {
  const actionIds = action === undefined ? undefined : new Set([action].flat());
  // For an action that was entered afterwards, `byOwnDays` sets `recordedAt` to the day on which it happened.
  const ties = (await models.ties.byOwnDays()).filter(
    ({ parties, actionId }) => parties.length > 1 && (actionIds?.has(actionId) ?? true),
  );
  return uniqBy(sortBy(ties, ['recordedAt']), ({ actionId }) => actionId);
}

async function countStartedByMembers(ties: readonly Tie[], models: ReadModels): Promise<number> {
  const actionIds = ties.map(({ actionId }) => actionId);
  const splitCount = await models.recordedActions.countStartedByMembers(actionIds);
  return splitCount + (await models.suggestions.countStartedByMembers(actionIds));
}

function* listQuarters(start: Instant, end: Instant, timeZone: string) {
  for (let quarter = quarterOf(start, timeZone); quarter.from < end; quarter = quarterOf(quarter.until, timeZone))
    yield { from: quarter.from, until: earliest(quarter.until, end) };
}

export const independence = defineField(clusterShape, 'independence', {
  description:
    'The share of its joint actions that ran without an agent, and that members started, by quarter, for ten years at most. The role PROGRAMME gets only finished quarters. Null for others who may not see totals.',
  type: [independenceShape],
  nullable: true,
  args: IndependenceArgs,
  cost: 2_000,
  waitsFor: [...months.waitsFor, suggestions],
  async answer(viewer, { id, periodStartsAt, periodEndsAt }, models) {
    if (!followsCluster(viewer)) return null;
    const { timeZone } = await requireAssociation(models);
    const afterNow = later(models.clock.now(), 1);
    const askedEnd = periodEndsAt ?? afterNow;
    // With `isAsRecorded: false`, an error calls the arguments `periodStartsAt` and `periodEndsAt`.
    if (periodStartsAt) requirePeriod({ start: periodStartsAt, end: askedEnd, isAsRecorded: false }, daysInTenYears);
    const end = seesOnlyQuarters(viewer) ? await lastQuarterEnd(models, askedEnd) : earliest(askedEnd, afterNow);
    const firstTies = await listFirstTies(await findClusterScope(viewer, id, models), models);
    const start = periodStartsAt ?? latest(firstTies[0]?.recordedAt ?? end, daysAfter(end, -daysInTenYears));
    const rows = [];
    for (const { from, until } of listQuarters(start, end, timeZone)) {
      const ties = firstTies.filter(({ recordedAt }) => from <= recordedAt && recordedAt < until);
      rows.push({
        end: until,
        withoutAgent: ratio((await withoutAgents(ties, models)).length, ties.length),
        startedByMembers: ratio(await countStartedByMembers(ties, models), ties.length),
      });
    }
    return rows;
  },
});

export const hasHadAgent = defineField(clusterShape, 'hasHadAgent', {
  description: 'Whether a development agent looks after it, or did so earlier.',
  type: Type.Boolean(),
  waitsFor: [directory],
  async answer(_viewer, { id }, models) {
    const { agents } = await requireAssociation(models);
    return agents.some((term) => covers(term, [id]));
  },
});
