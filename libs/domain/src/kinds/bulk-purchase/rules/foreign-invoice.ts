// An invoice can be in the currency of the awarded offer. It counts at the offer's rate, which members agreed to.
import type { Money } from '@jointly/kernel';
import type { InvoiceLine } from '../events/schemas';
import { atRate } from '../state/exchange';
import type { Purchase } from '../state/purchase';
import { awardedOffer } from './pool';
import { grossOfAll } from './tax';

interface Stated {
  readonly supplierId: string;
  readonly lines: readonly Pick<InvoiceLine, 'amount' | 'taxRate'>[];
  readonly total?: Money;
}

/** The currency in which all lines of an invoice are read: that of the offer if they name it, or else the purchase's. */
export function invoiceCurrency(purchase: Purchase, { supplierId, lines }: Stated): string {
  const offer = awardedOffer(purchase);
  const quoted = offer?.supplierId === supplierId ? offer.quotedCurrency : undefined;
  return quoted && lines.every(({ amount }) => amount.currency === quoted) ? quoted : purchase.currency;
}

/** The invoice in the purchase's currency. If it was in another one, `foreignAmount` is its total in that. */
export function convertedInvoice<Invoice extends Stated>(
  purchase: Purchase,
  invoice: Invoice,
): Invoice & { readonly foreignAmount?: Money } {
  const currency = invoiceCurrency(purchase, invoice);
  if (currency === purchase.currency) return invoice;
  const { rate } = awardedOffer(purchase)!.exchange!;
  const { total: foreignAmount = grossOfAll(invoice.lines, currency), ...rest } = invoice;
  const lines = invoice.lines.map((line) => ({ ...line, amount: atRate(line.amount, rate, purchase.currency) }));
  return { ...(rest as Invoice), lines, foreignAmount };
}
