// Keeps what is open of each item by accounting date. A payment of 31 December that settles a bill of 2 January is the
// member's credit at the end of the year, although it was never open in the order of the log.
import { getAccountingDate, type AccountEvent } from '@jointly/domain';
import { earliest, latest, addTo, type Instant } from '@jointly/kernel';
import type { Recorded } from '@jointly/projections';
import { isWriteOff, type ItemDocument } from './documents';
import type { AccountTables } from './tables';
import { moveToOpenYear } from './years/closings';

type MatchingEvent = Recorded<Extract<AccountEvent, { data: { standing: unknown } }>>;

/**
 * Dates each change of an open amount. A match is an amount by which a debit and a credit settle each other; it is
 * negative if they no longer do. Call this while the items still have their open amounts from before the event.
 */
export function dateOpenAmounts(event: MatchingEvent, tables: AccountTables): void {
  const { book = null, matches, standing } = event.data;
  const eventDate = event.type === 'ItemPosted' ? getAccountingDate(event) : event.occurredAt;
  const dueDates = new Map(standing.map(({ itemId, dueAt }) => [itemId, dueAt]));
  const addToOpen = (id: string, minor: number, datedAt: Instant): void => {
    const item = tables.items.getOrThrow(id);
    // Nobody owes a write-off.
    if (isWriteOff(item)) return;
    const dueAt = dueDates.get(id) ?? null;
    tables.openChanges.append({
      book,
      item: id,
      at: event.occurredAt,
      minor,
      dueAt,
      ...moveToOpenYear(datedAt, event, tables),
    });
    // A payment for next year's dues has been open all along if they are taken back before they count.
    const openedAt = earliest(datedAt, event.occurredAt);
    if (minor > 0 && openedAt > item.openedAt) tables.items.update(id, { openedAt });
  };
  const matched = new Map<string, number>();
  for (const { debit, credit, minor } of matches) {
    addTo(matched, debit, minor);
    addTo(matched, credit, minor);
  }
  // What no match explains is the posting itself: a new item, or a reversal of one.
  for (const { itemId, open } of standing) {
    const change = open - tables.items.getOrThrow(itemId).open.minor;
    addToOpen(itemId, change + (matched.get(itemId) ?? 0), eventDate);
  }
  for (const { debit, credit, minor } of matches) {
    const pair = [tables.items.getOrThrow(debit), tables.items.getOrThrow(credit)];
    const date = findMatchDate(pair, minor, eventDate);
    addToOpen(debit, -minor, date);
    addToOpen(credit, -minor, date);
  }
}

/** Returns the accounting date from which a match of two items counts. */
function findMatchDate(pair: readonly ItemDocument[], minor: number, eventDate: Instant): Instant {
  // What is written off, or no longer, is a line of this posting, and so has its date.
  if (pair.some(isWriteOff)) return eventDate;
  // Two items settle each other from the date on which both are open. Undoing a match counts from their own dates.
  const dates = minor > 0 ? pair.map((item) => item.openedAt) : pair.map((item) => item.belongsAt ?? item.datedAt);
  return dates.reduce(latest, eventDate);
}
