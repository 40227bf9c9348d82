import { testAssociation } from '@jointly/domain/testing';
import type { ReadModels } from '@jointly/installation';
import type { Viewer } from '../../core/rights/viewer';
import { findPaymentsToEnter } from './to-enter';

const amount = { minor: 100_00, currency: 'ETB' };
const bill = {
  kind: 'INVOICE',
  partyId: 'supplier_1',
  inFavourOf: 'PARTY',
  open: amount,
  dueAt: null,
  disputeId: null,
};

/** The bills that are still to be paid, of two equal ones, after this payment was entered. */
async function billsAfter(payment: object) {
  const bills = ['item_1', 'item_2'].map((id) => ({ ...bill, id }));
  const items = (_page: unknown, only: { status?: string; inFavourOf?: string }) => {
    const payments = [
      { partyId: 'supplier_1', amount, undoesId: null, settlesId: null, furtherBillIds: [], ...payment },
    ];
    return { entries: only.status ? payments : only.inFavourOf === 'PARTY' ? bills : [] };
  };
  const viewer = { association: testAssociation, holds: () => true } as unknown as Viewer;
  const models = { accounts: { items }, clock: { now: () => '2026-03-01T08:00:00Z' } } as unknown as ReadModels;
  return (await findPaymentsToEnter({ viewer, own: [], models })).map(({ subjectId }) => subjectId);
}

it('A payment that names one of two equal bills leaves only the other one to pay', async () => {
  expect(await billsAfter({ settlesId: 'item_2' })).toEqual(['item_1']);
  // The payment may be for either of them.
  expect(await billsAfter({})).toEqual([]);
});
