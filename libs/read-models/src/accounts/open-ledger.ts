import {
  dateOpenAmounts,
  redateOpenAmounts,
  type DatedItem,
  type MatchingEvent,
  type OpenLedger,
} from '@jointly/domain';
import { addTo, getOrAdd, type Instant } from '@jointly/kernel';
import { isWriteOff, type ItemDocument } from './documents';
import type { AccountTables, EventOfType } from './tables';
import { getOwnDate, moveToOpenYear } from './years/closings';

function toDatedItem(item: ItemDocument): DatedItem {
  const { id, actionId, open, openedAt, matchDates } = item;
  const ownDate = getOwnDate(item);
  const datedItem = { id, actionId, isWriteOff: isWriteOff(item), openMinor: open.minor, ownDate, openedAt };
  return matchDates ? { matchDates, ...datedItem } : datedItem;
}

/** The changes of one event, by item and date. */
type NewChanges = Map<string, Map<Instant, number>>;

const openLedger = (book: string | null, changes: NewChanges, tables: AccountTables): OpenLedger => ({
  getItem: (id) => toDatedItem(tables.items.getOrThrow(id)),
  updateItem: (id, dates) => tables.items.update(id, dates),
  addChange(item, minor, date) {
    const minorByDate = getOrAdd(changes, item, () => new Map<Instant, number>());
    addTo(minorByDate, date, minor);
  },
  listChanges: (item) => [
    ...tables.openChanges.find({ book, item }).map((row) => ({ date: row.belongsAt ?? row.datedAt, minor: row.minor })),
    ...[...(changes.get(item) ?? [])].map(([date, minor]) => ({ date, minor })),
  ],
});

/**
 * Stores in `openChanges` how the event changes open amounts, so that they can be read for any past date. The changes
 * of one item on one date share a row.
 */
export function noteOpenChanges(event: MatchingEvent | EventOfType<'ItemRedated'>, tables: AccountTables): void {
  const { book = null } = event.data;
  const changes: NewChanges = new Map();
  const ledger = openLedger(book, changes, tables);
  if (event.type === 'ItemRedated') redateOpenAmounts(event, ledger);
  else dateOpenAmounts(event, ledger);
  const standing = event.type === 'ItemRedated' ? [] : event.data.standing;
  const dueDates = new Map(standing.map(({ itemId, dueAt }) => [itemId, dueAt]));
  for (const [item, minorByDate] of changes) {
    const dueAt = dueDates.has(item) ? (dueDates.get(item) ?? null) : tables.items.getOrThrow(item).dueAt;
    for (const [date, minor] of minorByDate) {
      const { datedAt, belongsAt } = moveToOpenYear(date, event, tables);
      tables.openChanges.append({ book, item, at: event.occurredAt, datedAt, belongsAt, minor, dueAt });
    }
  }
}
