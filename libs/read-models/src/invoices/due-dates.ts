// When something is billed again, the member's account keeps the earlier due date. If the new bill is higher, the
// account posts the increase as a further part with a date of its own. The new invoice has to state both dates.
import { wholeBillId, type Posting } from '@jointly/domain';
import type { InvoiceTables } from './tables';

/** The account may post a bill before or after its invoice gets a number, so the dates are kept for both cases. */
export function noteDueDate({ itemId, undoes, continues, amount, dueAt }: Posting, tables: InvoiceTables): void {
  const billId = wholeBillId(itemId);
  const isFirstPart = billId === itemId;
  // `continues` names the earlier item whose due date this part keeps.
  const isKeptDate = isFirstPart && continues !== undefined;
  const isIncrease = !isFirstPart && !continues && tables.dueDates.get(billId) !== undefined;
  if (undoes !== undefined || !dueAt) return;
  if (!isKeptDate && !isIncrease) return;

  const dates = isKeptDate ? { dueAt } : { ...tables.dueDates.get(billId), increase: { amount, dueAt } };
  tables.dueDates.put(billId, dates);
  const issued = tables.items.get(billId);
  if (issued) tables.invoices.update(issued.invoiceId, dates);
}
