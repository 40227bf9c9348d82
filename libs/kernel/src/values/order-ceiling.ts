// The most that a member pays for an order in a purchase. The API and the pages both state it.
//
// Example: an order is quoted at 100 without tax, the goods bear 7 %, and the member's maximum comes to 110.
// - If the association is not registered for tax, the maximum includes the tax. The member pays at most 110.
// - If it is registered at 19 %, it adds 7 on the quoted 100 and at most 1.90 on the other 10. That is 118.90.
import { Decimal } from './decimal';

interface Amount {
  readonly amount: string;
}
type Rate = string | null | undefined;

/**
 * `salesTax` is the rate of a registered association. `present.total` is the quoted cost with any tax that can't be
 * reclaimed, and `net` is that cost without tax.
 */
interface QuotedOrder {
  readonly purchase: {
    readonly salesTax: Rate;
    readonly terms: { readonly taxRate?: Rate; readonly freightTaxRate?: Rate };
  };
  readonly quote: {
    readonly quantity: { readonly value: string };
    readonly present: { readonly total: Amount };
    readonly net: Amount;
    readonly tax: Amount | null;
  } | null;
}

/**
 * What a member's maximum price is multiplied by, to give its bill (`withTax`) and that bill without tax. The maximum
 * includes the tax that the association can't reclaim. A registered association adds its tax on top.
 */
export function getTaxFactors({ purchase, quote }: QuotedOrder, maximum: Amount) {
  const { terms } = purchase;
  const salesTax = purchase.salesTax ?? 0;
  if (!quote?.tax) return { withTax: Decimal.sum(1, salesTax), withoutTax: new Decimal(1) };
  const maximumTotal = Decimal.max(Decimal.mul(maximum.amount, quote.quantity.value), quote.present.total.amount);
  const withoutTax = Decimal.div(quote.net.amount, quote.present.total.amount);
  // A quoted total above `net` contains the tax. The maximum then contains it too, and nothing is added.
  if (withoutTax.lt(1)) return { withTax: new Decimal(1), withoutTax };
  // Nobody knows yet which rate a further cost would have.
  const highestRate = Decimal.max(salesTax, terms.taxRate ?? 0, terms.freightTaxRate ?? 0);
  const tax = maximumTotal.minus(quote.net.amount).times(highestRate).plus(quote.tax.amount);
  return { withTax: tax.div(maximumTotal).plus(1), withoutTax };
}

/** The bill at the member's maximum price, with and without tax. Both are rounded up to whole units of the currency. */
export function calculateOrderCeiling(order: QuotedOrder, maximum: Amount, quantity: string) {
  const { withTax, withoutTax } = getTaxFactors(order, maximum);
  const totalAt = (factor: Decimal) => factor.times(maximum.amount).times(quantity).toDecimalPlaces(6);
  const total = totalAt(withTax);
  return { maximumTotal: total.ceil(), netTotal: totalAt(withoutTax).ceil(), isRounded: !total.isInteger() };
}
