// Keeps the history of what is unpaid ("open") of each account item. A bill of 100 on 1 March with a payment of 60 on 9
// March has the changes +100 and -60. The domain computes and dates the changes, and this file stores them.
// A change in a closed year counts on the first open day (`datedAt`), and keeps its own date in `belongsAt`.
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

/** Gives the domain access to the stored items. The changes that it adds are collected in `changes`. */
const createLedger = (book: string | null, changes: NewChanges, tables: AccountTables): OpenLedger => ({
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
  const ledger = createLedger(book, changes, tables);
  if (event.type === 'ItemRedated') redateOpenAmounts(event, ledger);
  else dateOpenAmounts(event, ledger);
  const changedItems = event.type === 'ItemRedated' ? [] : event.data.standing;
  const dueDates = new Map(changedItems.map(({ itemId, dueAt }) => [itemId, dueAt]));
  for (const [item, minorByDate] of changes) {
    const dueAt = dueDates.has(item) ? (dueDates.get(item) ?? null) : tables.items.getOrThrow(item).dueAt;
    for (const [date, minor] of minorByDate) {
      const { datedAt, belongsAt } = moveToOpenYear(date, event, tables);
      tables.openChanges.append({ book, item, at: event.occurredAt, datedAt, belongsAt, minor, dueAt });
    }
  }
}
