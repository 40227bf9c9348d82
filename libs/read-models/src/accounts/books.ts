// Enters postings in the books of the association and of its consortia.
import { getAccountingDate, type AccountEvent } from '@jointly/domain';
import type { Recorded } from '@jointly/projections';
import { localDay } from './days';
import { classifyItem } from './item-kind';
import type { AccountTables } from './tables';
import { moveToOpenYear } from './years/closings';

type Posted = Recorded<Extract<AccountEvent, { type: 'ItemPosted' }>>;

/** Enters each side of a posting. All balances and statements are sums of these entries. */
export function enterIntoBooks(event: Posted, tables: AccountTables): void {
  const { occurredAt: at, data } = event;
  // `book` is null for the association's own book.
  const { book = null, itemId, action, lines, amount } = data;
  const { datedAt, belongsAt } = moveToOpenYear(getAccountingDate(event), event, tables);
  const times = { at, datedAt, belongsAt, day: localDay(datedAt, tables) };
  const entry = {
    book,
    ...times,
    kind: classifyItem(data),
    itemId,
    actionId: action?.id ?? null,
    currency: amount.currency,
  };
  for (const { account, minor } of lines) tables.entries.append({ ...entry, account, minor });
}
