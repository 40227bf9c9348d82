// Tracks the items that a sale posts to accounts, and counts the open ones of each purpose.
import type { Money } from '@jointly/kernel';
import type { Sale } from './state';

/** Notes an item that was posted to an account and is open. Items of zero are not posted. */
export function withOpenItem(sale: Sale, itemId: string, purpose: string, { minor }: Money): Sale {
  if (minor === 0) return sale;
  const settled = false;
  return withItemStatus(sale, itemId, purpose, settled);
}

export function withItemStatus(sale: Sale, itemId: string, purpose: string, settled: boolean): Sale {
  const wasOpen = sale.items.get(itemId)?.settled === false;
  let openCount = sale.open.get(purpose, 0);
  if (wasOpen) openCount -= 1;
  if (!settled) openCount += 1;
  const isReopened = !settled && sale.items.get(itemId)?.settled === true;
  const item = { of: purpose, settled, ...(isReopened && { isReopened }) };
  return { ...sale, items: sale.items.set(itemId, item), open: sale.open.set(purpose, openCount) };
}
