// The account knows which bills form one debt. Their documents repeat this, and name the dispute that holds them.
import { billsOfDebt, findOpenDispute, getCounting, listParts, type OpenAccount } from '@jointly/domain';
import { daysAfter, ifSet, orThrow } from '@jointly/kernel';
import { wholeAssociation } from '@jointly/projections';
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

/** Notes until when a member may pay the bills that were reopened in the week before their due dates, or later. */
export function noteTimeToPay(
  { data, recordedAt }: EventOfType<'ItemPosted'>,
  account: OpenAccount,
  tables: AccountTables,
): void {
  for (const { itemId, open, dueAt } of data.standing) {
    const bill = account.items.get(itemId);
    if (!bill?.shown || open === 0 || !dueAt || dueAt > daysAfter(recordedAt, 8)) continue;
    const counting = getCounting(tables.timeZones.getOrThrow(wholeAssociation).timeZone);
    const part = listParts(account, billsOfDebt(account.items, bill), counting).find((found) => found.dueAt === dueAt);
    const payBy = part?.amounts.find(({ by }) => !by)?.dueAt;
    tables.items.update(itemId, { payBy: payBy === dueAt ? undefined : payBy });
  }
}
