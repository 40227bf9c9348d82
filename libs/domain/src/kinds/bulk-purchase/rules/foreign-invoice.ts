// An invoice can be in the currency of the awarded offer. It counts at the offer's rate, which members agreed to.
import { orThrow, type Money } from '@jointly/kernel';
import type { InvoiceLine } from '../events/schemas';
import { atRate } from '../state/exchange';
import type { Purchase } from '../state/purchase';
import { awardedOffer, requireAwardedOffer } from './pool';
import { sumGrossOfLines } from './tax';

interface StatedInvoice {
  readonly supplierId: string;
  readonly lines: readonly Pick<InvoiceLine, 'amount' | 'taxRate'>[];
  readonly total?: Money;
}

/**
 * Returns the currency of an invoice. It is the foreign currency of the awarded offer if the invoice is from that
 * supplier and all its lines are in that currency. Otherwise it is the purchase's currency.
 */
export function invoiceCurrency(purchase: Purchase, { supplierId, lines }: StatedInvoice): string {
  const offer = awardedOffer(purchase);
  const quotedCurrency = offer?.supplierId === supplierId ? offer.quotedCurrency : undefined;
  return quotedCurrency && lines.every(({ amount }) => amount.currency === quotedCurrency)
    ? quotedCurrency
    : purchase.currency;
}

/** Converts an invoice into the purchase's currency. `foreignAmount` keeps its total in the foreign currency. */
export function convertToPurchaseCurrency<Invoice extends StatedInvoice>(
  purchase: Purchase,
  invoice: Invoice,
): Invoice & { readonly foreignAmount?: Money } {
  const currency = invoiceCurrency(purchase, invoice);
  if (currency === purchase.currency) return invoice;
  const { rate } = orThrow(requireAwardedOffer(purchase).exchange, 'the exchange rate of the awarded offer');
  const { total: foreignAmount = sumGrossOfLines(invoice.lines, currency), ...rest } = invoice;
  const lines = invoice.lines.map((line) => ({ ...line, amount: atRate(line.amount, rate, purchase.currency) }));
  return { ...(rest as Invoice), lines, foreignAmount };
}
