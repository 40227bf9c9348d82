// What holds for a supplier's invoice in every kind of purchase.
import type { Refusal } from '@jointly/kernel';
import { hasDocument } from '../accounts/balances';
import type { AccountLookups } from '../authority';
import { refusal } from '../framework/refusals';

/**
 * A supplier uses each invoice number once, over all purchases. The number of a voided invoice can be used again.
 * @param recorded the supplier's invoices in this joint action, which its account may not have yet
 */
export function usedNumberRefusal(
  number: string,
  recorded: Iterable<{ readonly number: string; readonly voided?: boolean }>,
  { account }: AccountLookups,
): Refusal | undefined {
  const isRecorded = [...recorded].some((other) => !other.voided && other.number === number);
  return isRecorded || hasDocument(account.state, number) ? refusal('INVOICE_RECORDED') : undefined;
}
