import { listOpenAmounts, type AccountEvent, type OpenAccount } from '@jointly/domain';
import { daysAfter } from '@jointly/kernel';
import type { Recorded } from '@jointly/projections';
import { listChangedBills } from '../../accounts/debts';
import { readTimeZone } from '../observe/periods';
import type { Tables } from '../tables';

/** The extra week lasts until the end of a day, so it is over within this many days. */
const mostExtraDays = 9;

/** A reopened bill is overdue only after its extra week. A later date that officers chose must not put off a mark. */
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
