// Copies what an account's state knows about a debt into the documents of its bills. A debt has several bills if it was
// corrected. A bill is "reopened" if its open amount rises again, as after a reversed payment.
import { billsOfDebt, findOpenDispute, listOpenAmounts, type AccountEvent, type OpenAccount } from '@jointly/domain';
import { ifSet, orThrow, type Instant } from '@jointly/kernel';
import { wholeAssociation, type Recorded } from '@jointly/projections';
import type { AccountTables, EventOfType } from './tables';

/** Stores on each bill of the event's debt the ids of all its bills, and the open dispute about it. */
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
export function noteTimeToPay(event: Recorded<AccountEvent>, account: OpenAccount, tables: AccountTables): void {
  for (const bill of listChangedBills(event.data, account)) {
    if (event.type === 'DebtsPostponed') keepEarlierDeadlines(bill.itemId, event.recordedAt, tables);
    const amounts = listOpenAmounts(account, bill, tables.timeZones.getOrThrow(wholeAssociation).timeZone);
    const isExtended = amounts.at(-1)?.dueAt !== tables.items.get(bill.itemId)?.dueAt;
    tables.items.update(bill.itemId, { openAmounts: isExtended ? amounts : undefined });
  }
}

/** Reopening a closed association moves deadlines. This keeps the old ones, by which days before `until` are judged. */
function keepEarlierDeadlines(billId: string, until: Instant, { items }: AccountTables): void {
  const { openAmounts, beforeReopenings = [] } = items.getOrThrow(billId);
  items.update(billId, { beforeReopenings: [...beforeReopenings, { until, openAmounts }] });
}

/**
 * Lists a member's open bills whose time to pay an event may have extended. The event's `standing` names the items that
 * it changed, and all bills of their debts are checked. `shown` is the history of a bill's open amount. A bill is
 * listed if that amount has changed, if it continues an earlier bill, or if it was due already when first shown.
 */
export const listChangedBills = (data: AccountEvent['data'], { items }: OpenAccount) =>
  ('standing' in data ? data.standing : [])
    .flatMap(({ itemId }) => billsOfDebt(items, orThrow(items.get(itemId), 'the item of an account’s event')))
    .filter(({ open, shown, continues, dues: [due] }) => {
      if (open === 0 || !shown) return false;
      return shown.length > 1 || continues || shown.some(({ at }) => due && at >= due.dueAt);
    });
