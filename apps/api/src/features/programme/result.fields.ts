// What came of a cluster's joint actions in a period.
import { Type, type Static } from '@sinclair/typebox';
import { flatMapAsync } from 'es-toolkit';
import { actedTogether } from '@jointly/indicators';
import { idSchema } from '@jointly/domain';
import { moneySchema, described, roundMoney } from '@jointly/kernel';
import { clusterShape, defineDocument } from '@jointly/read-models';
import { defineField } from '../../core/fields/define-field';
import { readActedTogether } from './figures';
import { targetResults } from './programme.fields';
import { nullIfHidden, SomePeriodArgs } from './period.args';
import { listClusterActions } from './cluster-actions';

const resultShape = defineDocument('ActionResult', 'What came of a joint action in a period.', {
  actionId: described(idSchema, 'The joint action.'),
  members: described(
    Type.Integer(),
    'The members that had met an obligation or taken goods in it by the period’s end.',
  ),
  saved: described(moneySchema, 'What members saved or gained by it in the period.'),
});

export const results = defineField(clusterShape, 'results', {
  description: `The joint actions in which something happened in a period, with what came of them. ${nullIfHidden}`,
  type: [resultShape],
  nullable: true,
  args: SomePeriodArgs,
  cost: 2_000,
  waitsFor: targetResults.waitsFor,
  async answer(viewer, { id, start, end }, models): Promise<Static<typeof resultShape>[] | null> {
    if (!viewer.seesTotals) return null;
    const { currency } = (await models.directory.association())!;
    const ties = (await models.ties.all()).filter(({ recordedAt }) => !end || recordedAt < end);
    return flatMapAsync(await listClusterActions(viewer, id, models), async (actionId) => {
      const togetherUntil = (moment?: typeof end) =>
        readActedTogether({ action: actionId }, models.indicators, moment ?? undefined);
      const [before, after] = [start ? await togetherUntil(start) : undefined, await togetherUntil(end)];
      const saved = actedTogether(after, currency).SAVED.minus(before ? actedTogether(before, currency).SAVED : 0);
      // Joint actions in which nothing happened in the period are left out.
      const isFunnelUnchanged =
        JSON.stringify(before?.participation.funnel) === JSON.stringify(after.participation.funnel);
      if (after.participation.actions === 0 || (isFunnelUnchanged && saved.isZero())) return [];
      // Members that took their goods count before they have paid for them.
      const members = new Set([
        ...after.participation.members.flatMap(({ enterpriseId, tookPart }) => (tookPart > 0 ? enterpriseId : [])),
        ...ties.flatMap((tie) => (tie.actionId === actionId ? tie.parties : [])),
      ]).size;
      return [{ actionId, members, saved: roundMoney(saved, currency) }];
    });
  },
});
