import { clamp, sumBy } from 'es-toolkit';
import { latest, type Instant } from '@jointly/kernel';
import { currentDueDate, type Item, type OpenAccount } from '../state/account';
import { billsOfDebt } from '../state/debts';
import { getCounting } from './counting';
import { listParts } from './debt-parts';

export interface OpenAmount {
  readonly minor: number;
  readonly dueAt: Instant;
}

/**
 * Divides what is open of a bill by the ends of the time to pay, the earliest first. Of a bill of 100, 60 can be overdue
 * while the member still has a week for 40 that a wrong payment had hidden.
 */
export function listOpenAmounts(account: OpenAccount, bill: Item, timeZone: string): OpenAmount[] {
  const dueAt = currentDueDate(account.items, bill);
  if (!dueAt || bill.open === 0) return [];
  // A part has the bills of one debt that are due on the same date. Only members' bills are divided, since only they
  // have `shown`, the history of the open amount.
  const parts = bill.shown ? listParts(account, billsOfDebt(account.items, bill), getCounting(timeZone)) : [];
  const part = parts.find(({ bills }) => bills.some(({ itemId }) => itemId === bill.itemId));
  if (!part) return [{ minor: bill.open, dueAt }];
  // The part's open amounts lie end to end, and bills that were posted earlier (`nth`) take the first ones. With
  // amounts of 60 and 40, and an earlier bill of 50, this bill gets 10 and 40. `end` then goes from -50 to 10 and 50.
  let end = -sumBy(part.bills, ({ nth, open }) => (nth < bill.nth ? open : 0));
  return part.amounts.flatMap((amount) => {
    // `by` is the payment or other credit that has settled the amount.
    if (amount.by) return [];
    end += amount.minor;
    const minor = clamp(end, 0, bill.open) - clamp(end - amount.minor, 0, bill.open);
    return minor > 0 ? { minor, dueAt: latest(dueAt, amount.dueAt) } : [];
  });
}
