// What came of a cluster's joint actions in a period.
import { Type, type Static } from '@sinclair/typebox';
import { flatMapAsync, isEqual } from 'es-toolkit';
import { addUpResults, participantsOf } from '@jointly/indicators';
import type { ReadModels } from '@jointly/installation';
import { idSchema } from '@jointly/domain';
import { moneySchema, described, subtractMoney } from '@jointly/kernel';
import { clusterShape, defineDocument } from '@jointly/read-models';
import { defineField } from '../../core/fields/define-field';
import { requireAssociation } from '../../core/queries/states';
import { targetResults } from './programme.fields';
import { nullIfHidden, ReportPeriodArgs } from './period.args';
import { chooseReportPeriod, readLinesUntil, type ReportPeriod } from './report-period';
import { listClusterActions } from './cluster-actions';

const resultShape = defineDocument('ActionResult', 'What came of a joint action in a period.', {
  actionId: described(idSchema, 'The joint action.'),
  participants: described(
    Type.Integer(),
    'The members that did something in it in the period, as in `ResultRow.participants`.',
  ),
  members: described(
    Type.Integer(),
    'The members that had met an obligation or taken goods in it by the period’s end.',
  ),
  saved: described(moneySchema, 'What members saved or gained by it in the period, less what the association bore.'),
});

async function readResult(action: string, period: ReportPeriod, models: ReadModels) {
  const { start } = period;
  const { currency } = await requireAssociation(models);
  const before = start ? await readLinesUntil({ action }, { ...period, end: start }, models) : [];
  const after = await readLinesUntil({ action }, period, models);
  return {
    participants: participantsOf(after.filter(({ at }) => !start || at >= start)).size,
    saved: subtractMoney(addUpResults(after, currency).saved, addUpResults(before, currency).saved),
  };
}

export const results = defineField(clusterShape, 'results', {
  description: `The joint actions in which something happened in a period, with what came of them. ${nullIfHidden}`,
  type: [resultShape],
  nullable: true,
  args: ReportPeriodArgs,
  cost: 2_000,
  waitsFor: targetResults.waitsFor,
  async answer(viewer, { id, ...asked }, models): Promise<Static<typeof resultShape>[] | null> {
    if (!viewer.seesTotals) return null;
    const period = chooseReportPeriod(asked);
    const { start, end } = period;
    const ties = (await models.ties.all()).filter(({ recordedAt }) => !end || recordedAt < end);
    return flatMapAsync(await listClusterActions(viewer, id, models), async (actionId) => {
      const result = await readResult(actionId, period, models);
      const before = start && (await models.indicators.participation({ action: actionId }, start)).figure;
      const after = (await models.indicators.participation({ action: actionId }, end)).figure;
      // Joint actions in which nothing happened in the period are left out.
      const hasFunnelChanged = after.actions > 0 && !isEqual(before?.funnel, after.funnel);
      if (!hasFunnelChanged && result.saved.minor === 0 && result.participants === 0) return [];
      // Members that took their goods count before they have paid for them.
      const members = new Set([
        ...after.members.flatMap(({ enterpriseId, tookPart }) => (tookPart > 0 ? enterpriseId : [])),
        ...ties.flatMap((tie) => (tie.actionId === actionId ? tie.parties : [])),
      ]).size;
      return [{ actionId, members, ...result }];
    });
  },
});
