// Values the "surplus" of a purchase: goods that were accepted, but that no member took. The association pays for them.
// If 110 kg cost 220.00 and members took 100 kg, the surplus cost 20.00.
import { sumBy } from 'es-toolkit';
import { Decimal, money } from '@jointly/kernel';
import { associationBook } from '../../../framework/streams';
import type { Purchase } from '../state/purchase';
import { weighHolders } from '../state/returns';
import { sharedCost } from './tax';

/** What the association paid for accepted goods that no member took, in minor units. */
export function calculateSurplusCost(purchase: Purchase): number {
  return sumBy([...purchase.invoices.values()], (invoice) => {
    // Only invoices that are billed to members count. `sharedBy` has the quantities by which they were divided.
    if (invoice.allocationId === undefined || !invoice.sharedBy?.accepted) return 0;
    // The weights are the quantities that each member and the association pay for.
    const weights = weighHolders(purchase, invoice, invoice.sharedBy);
    const surplus = weights.get(associationBook, 0);
    const quantity = Decimal.sum(0, ...weights.values());
    const cost = sumBy(invoice.lines, (line) => (line.kind === 'GOODS' ? sharedCost(invoice, line).minor : 0));
    return quantity.isZero() ? 0 : new Decimal(cost).times(surplus).divToInt(quantity).toNumber();
  });
}

/**
 * Says by how much a billing changes the write-off for the surplus. Of all that the association bears (`borne`), it
 * writes off what its reserve does not pay. If it bears 50 with a surplus of 20, and the reserve pays 35, that is 15.
 * @param purchase the purchase after the billing
 */
export function leftoversField(purchase: Purchase) {
  const { borne, fromReserve, leftovers = 0, currency } = purchase;
  const writtenOff = borne > fromReserve ? Math.min(calculateSurplusCost(purchase), borne - fromReserve) : 0;
  // The purchase's `leftovers` is what earlier billings have written off.
  const change = Math.max(0, writtenOff) - leftovers;
  return change !== 0 && { leftovers: money(change, currency) };
}
