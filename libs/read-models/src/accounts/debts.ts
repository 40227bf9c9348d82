// The account knows which bills form one debt. Their documents repeat this, and name the dispute that holds them.
import { billsOfDebt, findOpenDispute, type OpenAccount } from '@jointly/domain';
import { ifSet, orThrow } from '@jointly/kernel';
import type { AccountTables, EventOfType } from './tables';

export function updateDebt(
  { type, data }: EventOfType<'ItemPosted' | 'ItemDisputed'>,
  { items }: OpenAccount,
  tables: AccountTables,
): void {
  const item = orThrow(items.get(data.itemId), 'the item of an account’s event');
  const bills = billsOfDebt(items, item);
  if (type === 'ItemPosted' && bills.length === 1) return;
  const debtBillIds = bills.length > 1 ? bills.map(({ itemId }) => itemId) : undefined;
  for (const bill of bills) {
    const disputeId = findOpenDispute(items, bill) ?? null;
    tables.items.update(bill.itemId, { disputeId, ...ifSet({ debtBillIds }) });
  }
}
