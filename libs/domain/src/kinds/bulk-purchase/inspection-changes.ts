// What the approver of an inspection sees beside its quantities.
import { sumBy } from 'es-toolkit';
import { Map } from 'immutable';
import { money, type JsonObject, type Money } from '@jointly/kernel';
import type { Values } from '../../framework/changes';
import { isAllInspected } from './commands/settling/delivery';
import { agreedAndInvoiced } from './rules/contract';
import { inspectionEffects } from './rules/corrected-inspection';
import { withInspection } from './state/evolve/settlement';
import type { Purchase } from './state/purchase';

type Inspection = Parameters<typeof withInspection>[1] & {
  readonly isLast?: boolean;
  readonly invoice?: { readonly lines: readonly { readonly amount: Money }[] };
};

/** Compares an enclosed invoice with the agreed sum. Once the delivery is complete, only accepted goods count. */
function compareInvoice(inspection: Inspection, purchase: Purchase): Values {
  const { invoice, deliveryId, isLast } = inspection;
  if (!invoice || !purchase.confirmation || !purchase.deliveries.has(deliveryId)) return {};
  if (invoice.lines.some(({ amount }) => amount.currency !== purchase.currency)) return {};
  const inspected = withInspection(purchase, inspection);
  const isComplete = isLast === true || isAllInspected(inspected);
  // `accepted` marks a complete delivery. The members’ parts in it do not affect the sums.
  const sums = agreedAndInvoiced(isComplete ? { ...inspected, accepted: Map() } : inspected);
  const agreed = sums.agreed.round().toNumber();
  const invoiced = sums.invoiced.toNumber() + sumBy(invoice.lines, ({ amount }) => amount.minor);
  const toMoney = (minor: number) => money(minor, purchase.currency);
  return { agreed: toMoney(agreed), invoiced: toMoney(invoiced), difference: toMoney(invoiced - agreed) };
}

export const describeInspection = (input: JsonObject, purchase: Purchase): Values => ({
  ...inspectionEffects(input, purchase),
  ...compareInvoice(input as unknown as Inspection, purchase),
});
