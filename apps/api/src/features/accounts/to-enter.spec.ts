import type { ItemDocument } from '@jointly/read-models';
import { isEntryFor } from './to-enter';

const amount = { minor: 100_00, currency: 'ETB' };
const bills = ['item_1', 'item_2'].map((id) => ({ id, partyId: 'supplier_1', open: amount }) as ItemDocument);

/** The bills that are still to be paid, of two equal ones, after this payment was entered. */
function billsAfter(payment: object): string[] {
  const entry = { partyId: 'supplier_1', amount, undoesId: null, settlesId: null, furtherBillIds: [], ...payment };
  return bills.filter((bill) => !isEntryFor(entry as unknown as ItemDocument, bill)).map(({ id }) => id);
}

it('A payment that names one of two equal bills leaves only the other one to pay', () => {
  expect(billsAfter({ settlesId: 'item_2' })).toEqual(['item_1']);
  // The payment may be for either of them.
  expect(billsAfter({})).toEqual([]);
});
