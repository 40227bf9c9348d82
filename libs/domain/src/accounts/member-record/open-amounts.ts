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
  const parts = bill.shown ? listParts(account, billsOfDebt(account.items, bill), getCounting(timeZone)) : [];
  const part = parts.find(({ bills }) => bills.some(({ itemId }) => itemId === bill.itemId));
  if (!part) return [{ minor: bill.open, dueAt }];
  // Earlier bills with the same due date take the first amounts. `end` counts from the start of this bill's share.
  let end = -sumBy(part.bills, ({ nth, open }) => (nth < bill.nth ? open : 0));
  return part.amounts.flatMap((amount) => {
    if (amount.by) return [];
    end += amount.minor;
    const minor = clamp(end, 0, bill.open) - clamp(end - amount.minor, 0, bill.open);
    return minor > 0 ? { minor, dueAt: latest(dueAt, amount.dueAt) } : [];
  });
}
