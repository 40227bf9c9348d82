import type { Asset, UninvoicedUse } from './asset';

/** An invoice has no more lines than this. */
const mostLines = 1400;

/** The bills on the next monthly invoice: the oldest one that waits, and the others of its enterprise and month. */
export function usesOfNextInvoice({ uninvoiced = [] }: Asset): UninvoicedUse[] {
  const keyOf = ({ enterpriseId, invoiceAt, member }: UninvoicedUse) => [enterpriseId, invoiceAt, member].join();
  return uninvoiced.filter((use) => keyOf(use) === keyOf(uninvoiced[0]!)).slice(0, mostLines);
}
