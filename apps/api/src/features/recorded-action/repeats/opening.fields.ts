import { compact } from 'es-toolkit';
import type { Instant } from '@jointly/kernel';
import { recordedActionShape, trades } from '@jointly/read-models';
import { getEntityQuery } from '../../../core/entities/entity-registry';
import { Arg } from '../../../core/fields/arg-decorators';
import { defineField } from '../../../core/fields/define-field';
import { DateTime } from '../../../core/graphql/types/scalars';

class OpeningDateArgs {
  @Arg(DateTime, 'The accounting date of the opening list.')
  datedAt!: Instant;
}

export const recordsBilledUntil = defineField('Query', 'recordsBilledUntil', {
  description:
    'The latest 20 billed records up to a date. An opening list of that date must leave out their bills and payments. Empty for viewers who are not coordinators or treasurers.',
  type: [recordedActionShape],
  args: OpeningDateArgs,
  waitsFor: [trades, () => getEntityQuery(recordedActionShape).waitsFor],
  async answer(viewer, { datedAt }, models) {
    if (!viewer.isCoordinatorOrTreasurer) return [];
    const ids = (await models.trades.billedUntil(datedAt)).map(({ actionId }) => actionId);
    return compact(await getEntityQuery(recordedActionShape).answer(viewer, ids, models));
  },
});
