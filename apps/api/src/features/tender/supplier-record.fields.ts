// The field `record` of a supplier says how well it kept its orders, in the latest purchases and order rounds.
import { mapAsync } from 'es-toolkit';
import { supplierRecord, supplierRecordShape, type Purchase } from '@jointly/domain';
import { bulkPurchases, supplierShape, facts } from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { defineField } from '../../core/fields/define-field';
import { loadPurchase } from '../../core/queries/states';

/** The phases after the delivery is complete. */
const phases = ['SETTLING', 'CLOSED'] as const;
const maxPurchases = 100;

/** The last purchases whose delivery is complete. They are read once for all suppliers of a request. */
async function loadDelivered(models: ReadModels): Promise<Purchase[]> {
  const { entries } = await models.bulkPurchases.actions({ first: maxPurchases }, { phases });
  const states = await mapAsync(entries, ({ id }) => loadPurchase(id, models));
  return states.flatMap((state) => (state.status !== 'ABSENT' && state.confirmation ? state : []));
}

export const record = defineField(supplierShape, 'record', {
  description: 'How it kept its orders. Null if the viewer may not see totals.',
  type: supplierRecordShape,
  nullable: true,
  // A page of 100 suppliers reads up to 100 purchases once, so each supplier costs as much as one purchase.
  cost: 100,
  waitsFor: [bulkPurchases, facts],
  async answer(viewer, { id }, models) {
    if (!viewer.seesTotals) return null;
    // `once` shares each answer among all suppliers of a request. Its second argument tells the two answers apart.
    const purchases = await viewer.once(loadDelivered, '', () => loadDelivered(models));
    const orders = purchases.filter(({ confirmation }) => confirmation?.supplierId === id);
    const rounds = await viewer.once(loadDelivered, 'rounds', () =>
      models.associationRecord.latestRounds(maxPurchases),
    );
    const ownRounds = rounds.filter(({ supplierId }) => supplierId === id);
    return supplierRecord(orders, viewer.rules.reliability.minimumObservations, ownRounds);
  },
});
