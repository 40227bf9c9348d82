// What came of a cluster's joint actions in a period.
import { Type } from '@sinclair/typebox';
import { flatMapAsync, isEqual, once } from 'es-toolkit';
import { addUpLists, collectParticipants } from '@jointly/indicators';
import type { ReadModels } from '@jointly/installation';
import { idSchema } from '@jointly/domain';
import { isIdOf, moneySchema, described, idsOf, subtractMoney } from '@jointly/kernel';
import { clusterShape, defineDocument, isStandingTie, type Tie } from '@jointly/read-models';
import { defineField } from '../../core/fields/define-field';
import { requireAssociation } from '../../core/queries/states';
import { targetResults } from './programme.fields';
import { nullIfHidden, ReportPeriodArgs } from './period.args';
import { chooseReportPeriod, readLinesUntil, readTies, type ReportPeriod } from './report-period';
import { listClusterActions } from './cluster-actions';
import { listWithheldActions } from './withheld-actions';

const resultShape = defineDocument('ActionResult', 'What came of a joint action in a period.', {
  actionId: described(idSchema, 'The joint action.'),
  participants: described(
    Type.Integer(),
    'The members that did something in it in the period, as in `ResultRow.participants`.',
  ),
  saved: described(
    moneySchema,
    'What members saved or gained by it in the period, with the association’s own gain or loss.',
  ),
  softSaved: described(moneySchema, 'Its estimated savings in the period, which `saved` leaves out.'),
});

/**
 * Finds how many members took part in a joint action within a period, and what they saved. The saving is the total at
 * the period's end less the total at its start.
 */
async function readResult(action: string, period: ReportPeriod, models: ReadModels) {
  const { start } = period;
  const { currency } = await requireAssociation(models);
  const before = start ? await readLinesUntil({ action }, { ...period, end: start }, models) : [];
  const after = await readLinesUntil({ action }, period, models);
  const { participants, saved, softSaved } = addUpLists(after, currency);
  const atStart = addUpLists(before, currency);
  // `participants.k` counts the members that took part at any time until the period's end. If the period has a start,
  // the members are counted again from the lines within the period.
  return {
    participants: start ? collectParticipants(after.flat().filter(({ at }) => at >= start)).size : participants.k,
    saved: subtractMoney(saved, atStart.saved),
    softSaved: subtractMoney(softSaved, atStart.softSaved),
  };
}

/** Whether members got further in the steps of a joint action within the period. A record has no steps. */
async function hasFunnelChanged(action: string, { start, end }: ReportPeriod, { indicators }: ReadModels) {
  const before = start && (await indicators.participation({ action }, start)).figure;
  const after = (await indicators.participation({ action }, end)).figure;
  return !isIdOf(action, 'recordedAction') && after.actions > 0 && !isEqual(before?.funnel, after.funnel);
}

/**
 * Counts the members that met an obligation in a joint action, or that have a tie in it. A tie links members that acted
 * together. Through ties, members that took goods count even before they have paid.
 */
async function countMembers(action: string, { end }: ReportPeriod, ties: readonly Tie[], { indicators }: ReadModels) {
  const { members } = (await indicators.participation({ action }, end)).figure;
  const tiesOfAction = ties.filter(({ actionId, recordedAt }) => actionId === action && (!end || recordedAt < end));
  return new Set([
    ...members.filter(({ tookPart }) => tookPart > 0).map(({ enterpriseId }) => enterpriseId),
    ...tiesOfAction.filter((tie) => isStandingTie(tie, end)).flatMap(({ parties }) => parties),
  ]).size;
}

export const members = defineField(resultShape, 'members', {
  description: 'The members that had met an obligation or taken goods in it by the period’s end.',
  type: Type.Integer(),
  resolve: (result: { readonly countMembers: () => Promise<number> }) => result.countMembers(),
});

export const results = defineField(clusterShape, 'results', {
  description: `The joint actions in which something happened in a period, with what came of them. ${nullIfHidden}`,
  type: [resultShape],
  nullable: true,
  args: ReportPeriodArgs,
  cost: 2_000,
  waitsFor: targetResults.waitsFor,
  async answer(viewer, { id, ...periodArgs }, models) {
    if (!viewer.seesTotals) return null;
    const period = chooseReportPeriod(periodArgs);
    const ties = once(() => readTies(period, models));
    // Joint actions that had ended before the period began are skipped.
    const unendedActionIds = new Set(idsOf(await models.results.actions(undefined, period.start)));
    const withheldIds = await listWithheldActions(viewer, models);
    const actionIds = (await listClusterActions(viewer, id, models)).filter(
      (actionId) => unendedActionIds.has(actionId) && !withheldIds.includes(actionId),
    );
    return flatMapAsync(actionIds, async (actionId) => {
      const result = await readResult(actionId, period, models);
      // Joint actions in which nothing happened in the period are left out.
      const hasResult = result.saved.minor !== 0 || result.participants > 0;
      if (!hasResult && !(await hasFunnelChanged(actionId, period, models))) return [];
      // The field `members` calls `countMembers`, so they are only counted if a client asks for them.
      return [{ actionId, ...result, countMembers: async () => countMembers(actionId, period, await ties(), models) }];
    });
  },
});
