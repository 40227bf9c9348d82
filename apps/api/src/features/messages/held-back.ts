// The bills of which a member is not reminded for now. They stay among its tasks.
import type { ReadModels } from '@jointly/installation';
import { areRemindersPaused, type ItemDocument } from '@jointly/read-models';
import { findChargesAfterLeaving } from '../dues-and-opening-lists/leavers';

const waitingPayments = { kinds: ['PAYMENT_IN', 'DEPOSIT'], status: 'ENTERED' } as const;

/** A payment that names no bill may be for any bill in its book. */
const mayBeForBill = ({ bookId, settlesId, furtherBillIds }: ItemDocument, bill: ItemDocument): boolean =>
  bookId === bill.bookId && (settlesId === null || [settlesId, ...furtherBillIds].includes(bill.id));

/**
 * Whether no message reminds of this bill now: the member reported a payment, one waits for confirmation, or the member
 * left before the period of the bill began.
 */
export async function isReminderHeldBack(bill: ItemDocument, models: ReadModels): Promise<boolean> {
  if (areRemindersPaused(bill, models.clock.now())) return true;
  const afterLeaving = bill.batchId ? await findChargesAfterLeaving(models, bill.partyId) : [];
  if (afterLeaving.some(({ itemId }) => itemId === bill.id)) return true;
  const { entries } = await models.accounts.items({ first: 50 }, { party: bill.partyId, ...waitingPayments });
  return entries.some((payment) => mayBeForBill(payment, bill));
}
