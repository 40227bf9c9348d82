// The bill for a use of a shared asset can be raised after its monthly invoice. The increase then gets an invoice of
// its own, which is paid, disputed or written off by itself. So a credit has to go to the invoice that charged the
// amount. If a use of 100 was raised to 160 and is then withdrawn, the second invoice gets a credit note of 60, and the
// first one a credit note of 100.
//
// A use lists its `increases`, the latest first. Each has the id of its invoice (`billingId`), and the use's bill
// before that increase (`base`). A bill states the use's whole new `amount`, and the bill that it `replaces`.
import { dropWhile, omit, pick, takeWhile } from 'es-toolkit';
import { ifSet, partId, type Money } from '@jointly/kernel';
import type { Booking, Increase, UninvoicedUse } from './asset';

type Bill = Omit<UninvoicedUse, 'start' | 'end'>;

/**
 * Names the invoices that get a credit note if the use is lowered to this amount. `cancelledIncreases` are taken back
 * in full, and the invoice that `credits` names takes the rest.
 */
export function findCreditedInvoices(
  { billingId, increases = [] }: Booking,
  amount: Money,
): Pick<Bill, 'credits' | 'cancelledIncreases'> {
  const cancelledIncreases = takeWhile(increases, ({ base }) => base.amount.minor > amount.minor);
  const credits = increases[cancelledIncreases.length]?.billingId ?? billingId;
  return { ...ifSet({ credits }), ...(cancelledIncreases.length > 0 && { cancelledIncreases }) };
}

/** Divides a bill into one step for each invoice that it lowers. Most bills are a single step. */
export function divideByInvoice<Billed extends Bill>(bill: Billed): Billed[] {
  const [increase, ...cancelledIncreases] = bill.cancelledIncreases ?? [];
  if (!increase) return [bill];
  const { billingId: credits, base } = increase;
  const backToBase = {
    ...omit(bill, ['tax', 'taxRate']),
    ...pick(base, ['amount', 'tax', 'taxRate']),
    ...(bill.owner && { owner: { ...bill.owner, amount: base.ownersAmount } }),
    chargeId: partId('charge', bill.chargeId, credits),
    credits,
  } as Billed;
  return [backToBase, ...divideByInvoice({ ...bill, replaces: base, cancelledIncreases })];
}

/** Notes on a use that the invoice `billingId` has this bill. The use's own `billingId` names its first invoice. */
export function withInvoice(use: Booking, { amount, replaces: base, credits }: Bill, billingId: string): Booking {
  if (!use.billingId) return { ...use, billingId };
  const { increases: earlierIncreases = [], ...rest } = use;
  const isFurtherInvoice = !credits && billingId !== use.billingId && billingId !== earlierIncreases[0]?.billingId;
  const all: readonly Increase[] =
    base && isFurtherInvoice ? [{ billingId, base }, ...earlierIncreases] : earlierIncreases;
  // An increase is forgotten once the use costs no more than before it.
  const increases = dropWhile(all, (increase) => increase.base.amount.minor >= amount.minor);
  return increases.length > 0 ? { ...rest, increases } : rest;
}
