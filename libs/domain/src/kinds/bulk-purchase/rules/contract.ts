// Compares a supplier's invoices with what was agreed.
import { Decimal, groupBy, money, orThrow, quantityToDecimal, sumDecimalsBy, type Money } from '@jointly/kernel';
import { exactAmount } from '../../../framework/price';
import { atRate } from '../state/exchange';
import type { Invoice, Purchase } from '../state/purchase';
import { requireConfirmation } from '../state/required-parts';
import { requireAwardedOffer } from './pool';
import { estimatedUnitPrice } from './pricing';
import { totalAccepted } from './sharing';
import { findStandingOriginal, isWaiting } from './waiting-invoices';
import { type CostKind, type InvoiceLine } from '../events/schemas';
import { totalFree } from './free-goods';

/** The price of the accepted goods, or of the ordered ones while more are expected, and the charges in the offer. */
function agreedLines(purchase: Purchase): { readonly kind: CostKind; readonly minor: Decimal }[] {
  const { accepted, item } = purchase;
  const { tiers, charges } = requireAwardedOffer(purchase);
  const ordered = quantityToDecimal(requireConfirmation(purchase).quantity);
  const value = (accepted ? totalAccepted(purchase).minus(totalFree(purchase)) : ordered).toFixed();
  const goods = exactAmount(estimatedUnitPrice(tiers, ordered), { value, unit: item.unit });
  return [
    { kind: 'GOODS', minor: goods },
    ...charges.map(({ kind, amount }) => ({ kind, minor: new Decimal(amount.minor) })),
  ];
}

/** A correction or a credit note does not count while it waits for approval and the invoice that it changes stands. */
function changesNothingYet(purchase: Purchase, invoice: Invoice, invoiceId: string): boolean {
  if (!isWaiting(invoice)) return false;
  const creditsStandingInvoice = invoice.credits !== undefined && !isWaiting(purchase.invoices.get(invoice.credits));
  return creditsStandingInvoice || findStandingOriginal(purchase, invoice.credits ?? invoiceId) !== undefined;
}

/** A credit note for goods that went back is left out, since the supplier can't invoice those goods again. */
function invoicedLines(purchase: Purchase): InvoiceLine[] {
  const counted = purchase.invoices
    .filter(
      ({ voided, supplierId, returned }) => !voided && !returned && supplierId === purchase.confirmation?.supplierId,
    )
    .filterNot((invoice, invoiceId) => changesNothingYet(purchase, invoice, invoiceId));
  return [...counted.values()].flatMap(({ lines }) => lines);
}

/** What was agreed with the awarded supplier, and what it invoiced, in minor units without tax. */
export const agreedAndInvoiced = (purchase: Purchase): { readonly agreed: Decimal; readonly invoiced: Decimal } => ({
  agreed: sumDecimalsBy(agreedLines(purchase), ({ minor }) => minor),
  invoiced: sumDecimalsBy(invoicedLines(purchase), ({ amount }) => amount.minor),
});

/** What goods that went back were invoiced at on average, without tax. */
export function valueReturnedGoods(purchase: Purchase, returned: Invoice['returned']): Money | undefined {
  if (!returned) return undefined;
  const paidQuantity = totalAccepted(purchase).minus(totalFree(purchase));
  if (paidQuantity.isZero()) return undefined;
  const goods = sumDecimalsBy(invoicedLines(purchase), ({ kind, amount }) => (kind === 'GOODS' ? amount.minor : 0));
  const share = sumDecimalsBy(returned, ({ quantity }) => quantity.value).div(paidQuantity);
  return money(goods.times(Decimal.min(1, share)).round().toNumber(), purchase.currency);
}

/** What the awarded supplier has still to invoice, for each kind of cost, without tax. */
export function uninvoicedLines(purchase: Purchase): { readonly kind: CostKind; readonly amount: Money }[] {
  if (!purchase.confirmation || isInvoicedInFull(purchase)) return [];
  const invoiced = invoicedLines(purchase).map(({ kind, amount }) => ({ kind, minor: new Decimal(-amount.minor) }));
  // The invoiced lines are negated, so the sum for each kind is what is left to invoice.
  const linesByKind = groupBy([...agreedLines(purchase), ...invoiced], ({ kind }) => kind);
  return [...linesByKind]
    .map(([kind, lines]) => {
      const remaining = sumDecimalsBy(lines, ({ minor }) => minor);
      return { kind, amount: money(remaining.round().toNumber(), purchase.currency) };
    })
    .filter(({ amount }) => amount.minor > 0);
}

/**
 * Whether the awarded supplier asks for more than was agreed, beyond the association's tolerance. `newAmount` is
 * the amount of an invoice that is not recorded yet, in minor units.
 */
export function isAboveContract(purchase: Purchase, tolerance: string, newAmount = new Decimal(0)): boolean {
  const { agreed, invoiced } = agreedAndInvoiced(purchase);
  return invoiced.plus(newAmount).gt(agreed.times(new Decimal(1).plus(tolerance)));
}

/** Whether the awarded supplier has invoiced all that was agreed, so that no more invoices are expected from it. */
export function isInvoicedInFull(purchase: Purchase): boolean {
  const { agreed, invoiced } = agreedAndInvoiced(purchase);
  // The agreed amount can have a fraction of a minor unit, also of the offer's currency, which an invoice can't have.
  return invoiced.plus(calculateExchangeRounding(purchase)).gte(agreed.floor());
}

/** One minor unit of the awarded offer's foreign currency, in minor units of the purchase. It is zero without one. */
function calculateExchangeRounding(purchase: Purchase): number {
  const { quotedCurrency, exchange } = requireAwardedOffer(purchase);
  if (!quotedCurrency) return 0;
  const { rate } = orThrow(exchange, 'the exchange rate of the awarded offer');
  return atRate(money(1, quotedCurrency), rate, purchase.currency).minor;
}
