import type { ItemDocument } from '@jointly/read-models';
import type { ReadModels } from '@jointly/installation';
import { refundable } from './refundable';

const credit = { id: 'item_1', kind: 'PAYMENT_IN', inFavourOf: 'PARTY', dueAt: null, partyId: 'enterprise_1' };

/** How many refunds are due to a member that was charged these amounts in a purchase that is being settled. */
async function refundsAfter(...charged: readonly number[]): Promise<number> {
  const allocations = charged.map((minor) => ({ amount: { minor, currency: 'ETB' } }));
  const part = { purchaseId: 'purchase_1', response: null, commitment: { status: 'BINDING' }, allocations };
  const models = {
    bulkPurchases: {
      actions: async () => ({ entries: [{ id: 'purchase_1', phase: 'SETTLING' }] }),
      memberParts: async () => [part],
    },
    orderRounds: { memberAnswers: async () => ({ entries: [] }) },
    bookings: { bookings: async () => ({ entries: [] }) },
  };
  const open = [credit as unknown as ItemDocument];
  return (await refundable(open, models as unknown as ReadModels)).length;
}

it('No refund is due after a paid invoice is voided, until the corrected invoice is recorded', async () => {
  expect([await refundsAfter(900_00), await refundsAfter(900_00, -900_00)]).toEqual([1, 0]);
  expect(await refundsAfter(900_00, -900_00, 800_00)).toBe(1);
});
