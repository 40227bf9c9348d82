// The bills of which a member is not reminded for now. They stay among its tasks.
import type { ReadModels } from '@jointly/installation';
import { areRemindersPaused, type ItemDocument } from '@jointly/read-models';

const waitingPayments = { kinds: ['PAYMENT_IN', 'DEPOSIT'], status: 'ENTERED' } as const;

/** A payment that names no bill may be for any bill in its book. */
const mayBeForBill = ({ bookId, settlesId, furtherBillIds }: ItemDocument, bill: ItemDocument): boolean =>
  bookId === bill.bookId && (settlesId === null || [settlesId, ...furtherBillIds].includes(bill.id));

/** Whether no message reminds of this bill now, because the member reported a payment, or one waits for confirmation. */
export async function isReminderHeldBack(bill: ItemDocument, models: ReadModels): Promise<boolean> {
  if (areRemindersPaused(bill, models.clock.now())) return true;
  const { entries } = await models.accounts.items({ first: 50 }, { party: bill.partyId, ...waitingPayments });
  return entries.some((payment) => mayBeForBill(payment, bill));
}
