// An invoice and the documents that correct or replace it form a chain. A credit note that leaves nothing of the
// chain's sum cancels its invoices.
import type { InvoiceTables } from './tables';

/** Adds an issued document to the chain of the earlier one that it corrects or replaces. */
export function addToChain(id: string, earlierId: string, { invoices, chains }: InvoiceTables): void {
  const earlier = invoices.get(earlierId);
  if (!earlier) return;
  const { chainId = earlierId } = earlier;
  const { total, number, itemId } = invoices.getOrThrow(id);
  const chain = chains.get(chainId) ?? { minor: earlier.total.minor, invoiceIds: [earlierId] };
  const minor = chain.minor + total.minor;
  invoices.update(id, { chainId });
  chains.put(chainId, { minor, invoiceIds: [...chain.invoiceIds, id] });

  // A note without an item only makes way for an invoice with other details.
  if (!number || !itemId || total.minor >= 0 || minor > 0) return;
  for (const invoiceId of chain.invoiceIds) {
    const { kind, replacedByNumber, cancelledByNumber } = invoices.getOrThrow(invoiceId);
    if (kind === 'INVOICE' && !replacedByNumber && !cancelledByNumber)
      invoices.update(invoiceId, { cancelledByNumber: number });
  }
}
