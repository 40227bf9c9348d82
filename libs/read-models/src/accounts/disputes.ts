// When a bill is taken back and issued again, the new bill continues the old one. A dispute about a bill also applies
// to the bills that continue it.
import type { AccountTables } from './tables';

/** Puts a bill and its successors on hold. Null releases them. */
export function setDispute(billId: string, disputeId: string | null, tables: AccountTables): void {
  tables.items.update(billId, { disputeId });
  const { continuedBy = [] } = tables.items.getOrThrow(billId);
  for (const laterId of continuedBy) {
    if (!tables.items.getOrThrow(laterId).hasOwnDispute) setDispute(laterId, disputeId, tables);
  }
}

/** Links a posted item with the bill that it continues. A reversal stands for the bill that it restores. */
export function continueBill(itemId: string, earlierId: string, tables: AccountTables): void {
  const { undoesId } = tables.items.getOrThrow(itemId);
  if (undoesId !== null) return continueBill(undoesId, earlierId, tables);
  const { disputeId, continuedBy = [] } = tables.items.getOrThrow(earlierId);
  tables.items.update(earlierId, { continuedBy: [...continuedBy, itemId] });
  tables.items.update(itemId, { disputeId });
}
