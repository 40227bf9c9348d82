// What an item moves in the bank, in the cash box and on the phone. Unlike the cash book, it is known before approval.
import { getAccountingDate, isMoneyAccount } from '@jointly/domain';
import { localDay } from './days';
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

/** Undefined if the item moves no money, and is no bill or claim of the book itself. */
export function describeMovement(event: EventOfType<'ItemEntered' | 'ItemPosted'>, tables: AccountTables) {
  const { kind, amount, action, undoes, against = kind === 'PAYMENT' ? 'bank' : '', to = '' } = event.data;
  const sides = Object.entries({ [against]: -amount.minor, [to]: amount.minor }).filter(([name]) =>
    isMoneyAccount(name),
  );
  const isOwnBill = kind === 'OBLIGATION' && !action && !undoes;
  return (
    (sides[0] ?? isOwnBill) && { day: localDay(getAccountingDate(event), tables), moved: Object.fromEntries(sides) }
  );
}
