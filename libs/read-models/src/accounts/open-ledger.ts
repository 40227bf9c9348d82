import type { MatchingEvent, OpenLedger } from '@jointly/domain';
import { isWriteOff } from './documents';
import type { AccountTables } from './tables';
import { moveToOpenYear } from './years/closings';

/** Stores in `openChanges` how the event changes open amounts, so that they can be read for any past date. */
export function createOpenLedger(event: MatchingEvent, tables: AccountTables): OpenLedger {
  const { book = null, standing } = event.data;
  const dueDates = new Map(standing.map(({ itemId, dueAt }) => [itemId, dueAt]));
  return {
    getItem(id) {
      const item = tables.items.getOrThrow(id);
      const { actionId, open, openedAt, matchDates } = item;
      const dates = { ownDate: item.belongsAt ?? item.datedAt, openedAt, ...(matchDates && { matchDates }) };
      return { id, actionId, isWriteOff: isWriteOff(item), openMinor: open.minor, ...dates };
    },
    updateItem: (id, dates) => tables.items.update(id, dates),
    addChange(item, minor, datedAt) {
      const dates = { at: event.occurredAt, dueAt: dueDates.get(item) ?? null };
      tables.openChanges.append({ book, item, minor, ...dates, ...moveToOpenYear(datedAt, event, tables) });
    },
  };
}
