// Decides whether messages leave out the reminder of an unpaid bill for now. The bill stays among the member's tasks.
import type { ReadModels } from '@jointly/installation';
import { areRemindersPaused, type ItemDocument } from '@jointly/read-models';
import { findChargesAfterLeaving } from '../dues-and-opening-lists/leavers';

/** The filter for incoming payments that were entered, and that nobody has confirmed yet. */
const unconfirmedPaymentsFilter = { kinds: ['PAYMENT_IN', 'DEPOSIT'], status: 'ENTERED' } as const;

/** Whether a payment may settle this bill. A payment that names no bill may be for any bill in its book. */
const mayBeForBill = ({ bookId, settlesId, furtherBillIds }: ItemDocument, bill: ItemDocument): boolean =>
  bookId === bill.bookId && (settlesId === null || [settlesId, ...furtherBillIds].includes(bill.id));

/**
 * Whether the reminder of this bill is held back. That is so in three cases:
 * - The member has reported that it paid.
 * - The member left the association before the period of the bill began.
 * - A payment that may be for this bill waits for confirmation.
 */
export async function isReminderHeldBack(bill: ItemDocument, models: ReadModels): Promise<boolean> {
  if (areRemindersPaused(bill, models.clock.now())) return true;
  const chargesAfterLeaving = bill.batchId ? await findChargesAfterLeaving(models, bill.partyId) : [];
  if (chargesAfterLeaving.some(({ itemId }) => itemId === bill.id)) return true;
  const { entries } = await models.accounts.items({ first: 50 }, { party: bill.partyId, ...unconfirmedPaymentsFilter });
  return entries.some((payment) => mayBeForBill(payment, bill));
}
