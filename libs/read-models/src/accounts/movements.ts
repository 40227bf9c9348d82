// Notes how much money an item moves in the bank, in the cash box and in mobile money. The cash book has only posted
// items, whereas this is known as soon as an item is entered.
import { getAccountingDate, isMoneyAccount } from '@jointly/domain';
import { accountingDay } from './days';
import type { ItemDocument } from './documents';
import type { AccountTables, EventOfType } from './tables';

export interface MovingItem extends ItemDocument {
  /** Its own day, even if that is in a closed year. */
  readonly day: string;
  /** In minor units, by the name of the account. Above zero if money came in. Empty for an unpaid bill or claim. */
  readonly moved: Readonly<Record<string, number>>;
  /** The entry that it corrects. */
  readonly replacesId?: string | undefined;
}

/**
 * Returns the `day` and `moved` of an item. It returns undefined for an item that moves no money, except for a bill or
 * claim of the book itself.
 */
export function describeMovement(event: EventOfType<'ItemEntered' | 'ItemPosted'>, tables: AccountTables) {
  const { kind, amount, action, undoes, against, to: targetAccount = '' } = event.data;
  // A positive amount leaves the account `against`, and goes to the account `to` if there is one. A payment that names
  // no account goes through the bank.
  const sourceAccount = against ?? (kind === 'PAYMENT' ? 'bank' : '');
  const moved: Record<string, number> = {};
  if (isMoneyAccount(sourceAccount)) moved[sourceAccount] = -amount.minor;
  if (isMoneyAccount(targetAccount)) moved[targetAccount] = amount.minor;
  const isOwnBill = kind === 'OBLIGATION' && !action && !undoes;
  if (Object.keys(moved).length === 0 && !isOwnBill) return undefined;
  return { day: accountingDay(getAccountingDate(event), tables), moved };
}
