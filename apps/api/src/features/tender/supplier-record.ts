import {
  bulkPurchaseStream,
  supplierRecord,
  supplierRecordShape,
  type BulkPurchaseState,
  type Purchase,
} from '@jointly/domain';
import { bulkPurchases } from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { objectType } from '../../core/graphql/output';
import { Supplier } from '../parties/association.resolver';
import { fieldOf } from '../../core/queries/fields';
import { defineQuery } from '../../core/queries/queries';
import type { Viewer } from '../../core/queries/viewer';

/** The phases after the delivery is complete. */
const phases = ['SETTLING', 'CLOSED'] as const;
const maxPurchases = 100;

/** The last purchases whose delivery is complete. They are read once for all suppliers of a request. */
async function delivered({ association }: Viewer, { bulkPurchases: list, load }: ReadModels): Promise<Purchase[]> {
  const { entries } = await list.actions({ first: maxPurchases }, { phases });
  const all = await Promise.all(entries.map(({ id }) => load<BulkPurchaseState>(bulkPurchaseStream(association, id))));
  return all.flatMap(({ state }) => (state.status !== 'ABSENT' && state.confirmation ? [state] : []));
}

const record = defineQuery({
  waitsFor: [bulkPurchases.name],
  answer: async (viewer, { id }: { readonly id: string }, models) => {
    if (!viewer.seesTotals) return null;
    // The empty text is the key of the answer, which is the same for all suppliers.
    const all = await viewer.once(delivered, '', () => delivered(viewer, models));
    const orders = all.filter(({ confirmation }) => confirmation!.supplierId === id);
    return supplierRecord(orders, viewer.rules.reliability.minimumObservations);
  },
});

// A page of 100 suppliers reads up to 100 purchases once, so each supplier costs as much as one purchase.
export const supplierRecordField = fieldOf(Supplier, 'record', record, {
  type: objectType(supplierRecordShape),
  cost: 100,
  nullable: true,
  description: 'How it kept its orders. Null if the viewer may not see totals.',
});
