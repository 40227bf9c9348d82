// When a bill is taken back and issued again, the new bill continues the old one. A dispute about a bill also applies
// to the bills that continue it.
import type { AccountTables } from './tables';

/**
 * Marks a bill as disputed or, with null, as undisputed. The bills that continue it get the same mark, unless they were
 * disputed themselves.
 */
export function setDispute(billId: string, disputeId: string | null, tables: AccountTables): void {
  tables.items.update(billId, { disputeId });
  const { continuedBy = [] } = tables.items.getOrThrow(billId);
  for (const laterId of continuedBy) {
    if (!tables.items.getOrThrow(laterId).hasOwnDispute) setDispute(laterId, disputeId, tables);
  }
}

/**
 * Links a posted item with the earlier bill that it continues, and gives it that bill's dispute. If the item is a
 * reversal that restores a bill, the restored bill is linked in its place.
 */
export function continueBill(itemId: string, earlierId: string, tables: AccountTables): void {
  const { undoesId } = tables.items.getOrThrow(itemId);
  if (undoesId !== null) return continueBill(undoesId, earlierId, tables);
  const { disputeId, continuedBy = [] } = tables.items.getOrThrow(earlierId);
  tables.items.update(earlierId, { continuedBy: [...continuedBy, itemId] });
  tables.items.update(itemId, { disputeId });
}
