// Compares a supplier's invoices with what was agreed.
import { Decimal, money, quantityToDecimal, sumDecimalsBy } from '@jointly/kernel';
import { exactAmount } from '../../../framework/price';
import { atRate } from '../state/exchange';
import type { Purchase } from '../state/purchase';
import { awardedOffer } from './pool';
import { unitPriceAt } from '../../../parts/tiers';
import { totalAccepted } from './sharing';
import { netOfAll } from './tax';

/**
 * What was agreed with the awarded supplier, and what it invoiced, in minor units. The agreed amount is the price of the
 * accepted goods, or of the ordered ones while more are expected, with the charges in the offer.
 */
export function agreedAndInvoiced(purchase: Purchase): { readonly agreed: Decimal; readonly invoiced: Decimal } {
  const { confirmation, accepted, invoices, item } = purchase;
  const { supplierId, tiers, charges } = awardedOffer(purchase)!;
  const ordered = quantityToDecimal(confirmation!.quantity);
  const value = (accepted ? totalAccepted(purchase) : ordered).toFixed();
  const goods = exactAmount(unitPriceAt(tiers, ordered)!, { value, unit: item.unit });
  const valid = [...invoices.values()].filter((invoice) => !invoice.voided && invoice.supplierId === supplierId);
  return {
    agreed: Decimal.sum(goods, ...charges.map(({ amount }) => amount.minor)),
    invoiced: sumDecimalsBy(valid, ({ lines }) => netOfAll(lines, purchase.currency).minor),
  };
}

/**
 * Whether the awarded supplier asks for more than was agreed, beyond the association's tolerance. `more` is an
 * additional amount in minor units.
 */
export function isAboveContract(purchase: Purchase, tolerance: string, more = new Decimal(0)): boolean {
  const { agreed, invoiced } = agreedAndInvoiced(purchase);
  return invoiced.plus(more).gt(agreed.times(new Decimal(1).plus(tolerance)));
}

/** Whether the awarded supplier has invoiced all that was agreed, so that no more invoices are expected from it. */
export function isInvoicedInFull(purchase: Purchase): boolean {
  const { agreed, invoiced } = agreedAndInvoiced(purchase);
  // The agreed amount can have a fraction of a minor unit, also of the offer's currency, which an invoice can't have.
  const { quotedCurrency, exchange } = awardedOffer(purchase)!;
  const rounding = quotedCurrency ? atRate(money(1, quotedCurrency), exchange!.rate, purchase.currency).minor : 0;
  return invoiced.plus(rounding).gte(agreed.floor());
}
