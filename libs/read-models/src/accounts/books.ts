// Enters postings in the books of the association and of its consortia.
import { getAccountingDate } from '@jointly/domain';
import { accountingDay } from './days';
import { classifyItem } from './item-kind';
import { addToTotals } from './month-totals';
import type { AccountTables, EventOfType } from './tables';
import { moveToOpenYear } from './years/closings';

/** Enters each side of a posting. All balances and statements are sums of these entries. */
export function enterIntoBooks(event: EventOfType<'ItemPosted' | 'ItemRedated'>, tables: AccountTables): void {
  const { occurredAt: at, data } = event;
  // `book` is null for the association's own book.
  const { book = null, itemId, action, lines } = data;
  const { kind, undoesId, amount } = describeItem(event, tables);
  // A date in a closed year moves to the first open day. `belongsAt` then keeps the original date.
  const { datedAt, belongsAt } = moveToOpenYear(getAccountingDate(event), event, tables);
  const day = accountingDay(datedAt, tables);
  const originalId = undoesId === null ? null : findOriginalId(undoesId, tables);
  const correctsDay = event.type === 'ItemRedated' ? 1 : 0;
  const ofItem = {
    kind,
    itemId,
    originalId,
    actionId: action && action.kind !== 'book' ? action.id : null,
    currency: amount.currency,
    correctsDay,
  } as const;
  const isOfAction = lines.some(({ account }) => account.startsWith('action:'));
  for (const { account, minor } of lines) {
    // Money that a joint action puts into the reserve is the fee for that joint action.
    const fee = isOfAction && account === 'reserve' ? minor : 0;
    const row = { book, account, at, datedAt, belongsAt, day, minor, fee, ...ofItem };
    tables.entries.append(row);
    addToTotals(row, tables);
  }
  const recovery = event.type === 'ItemPosted' && findRecovery(event.data);
  if (recovery) tables.recoveries.append({ book, at, datedAt, belongsAt, day, ...ofItem, ...recovery });
}

/** If a payment or a credit note of 170 lowers a member's balance by only 120, the other 50 had been written off. */
function findRecovery({ kind, party, amount, lines }: EventOfType<'ItemPosted'>['data']) {
  if (kind === 'WRITE_OFF' || kind === 'TRANSFER' || party.kind !== 'MEMBER') return undefined;
  const account = `party:${party.id}`;
  const minor = lines.find((line) => line.account === account)?.minor ?? 0;
  return minor === amount.minor ? undefined : { account, minor, recovered: minor - amount.minor };
}

/**
 * A corrected day has two events. The step OFF reverses the item on the wrong day, and ON enters it on the right one.
 */
function describeItem({ type, data }: EventOfType<'ItemPosted' | 'ItemRedated'>, tables: AccountTables) {
  if (type === 'ItemPosted') return { kind: classifyItem(data), undoesId: data.undoes ?? null, amount: data.amount };
  const item = tables.items.getOrThrow(data.itemId);
  return data.step === 'ON' ? item : { ...item, kind: 'CORRECTION' as const };
}

/** Follows a chain of reversals back to the item that was posted first. */
function findOriginalId(itemId: string, tables: AccountTables): string {
  const { undoesId } = tables.items.getOrThrow(itemId);
  return undoesId === null ? itemId : findOriginalId(undoesId, tables);
}
