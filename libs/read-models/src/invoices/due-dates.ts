// When something is billed again, the member's account keeps the earlier due date. If the new bill is higher, the
// account posts the increase as a further part with a date of its own. The new invoice has to state both dates.
import { wholeBillId, type Posting } from '@jointly/domain';
import type { InvoiceTables } from './tables';

/**
 * Stores the kept due date or the increase that a posting has. If the invoice has its number already, the invoice is
 * updated too. Otherwise it takes the stored dates when it gets its number.
 */
export function noteDueDate({ itemId, undoes, continues, amount, dueAt }: Posting, tables: InvoiceTables): void {
  if (undoes !== undefined || !dueAt) return;
  const billId = wholeBillId(itemId);
  const isFirstPart = billId === itemId;
  // `continues` names the earlier item whose due date this part keeps.
  const isKeptDate = isFirstPart && continues !== undefined;
  const isIncrease = !isFirstPart && !continues && tables.dueDates.get(billId) !== undefined;
  if (!isKeptDate && !isIncrease) return;

  const dates = isKeptDate ? { dueAt } : { ...tables.dueDates.get(billId), increase: { amount, dueAt } };
  tables.dueDates.put(billId, dates);
  const invoicedItem = tables.items.get(billId);
  if (invoicedItem) tables.invoices.update(invoicedItem.invoiceId, dates);
}
