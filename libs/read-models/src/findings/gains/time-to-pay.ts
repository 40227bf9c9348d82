// The auditor's review marks a credit to an officer's firm if the bills that should pay for it are long overdue. A
// member gets an extra week for a bill that is reopened, for example after a reversed payment.
import { listOpenAmounts, type AccountEvent, type OpenAccount } from '@jointly/domain';
import { daysAfter } from '@jointly/kernel';
import type { Recorded } from '@jointly/projections';
import { listChangedBills } from '../../accounts/debts';
import { readTimeZone } from '../observe/periods';
import type { Tables } from '../tables';

/** The extra week lasts until the end of a day, so it is over within this many days. */
const mostExtraDays = 9;

/**
 * Moves the due date of a reopened bill to the end of its extra week. A date beyond that was chosen by officers, and is
 * ignored, so that they can't put off a mark.
 */
export function followTimeToPay(
  { data, recordedAt }: Recorded<AccountEvent>,
  account: OpenAccount,
  tables: Tables,
): void {
  for (const bill of listChangedBills(data, account)) {
    const dueAt = listOpenAmounts(account, bill, readTimeZone(tables))[0]?.dueAt;
    if (dueAt && dueAt < daysAfter(recordedAt, mostExtraDays)) tables.postings.update(bill.itemId, { dueAt });
  }
}
