// A corrected inspection shares the same invoices among other quantities. Members pay at most their maximum prices.
import { Map } from 'immutable';
import type { JsonObject } from '@jointly/kernel';
import type { Values } from '../../../framework/changes';
import { afterHandOut } from '../hand-out/rules';
import { withInspection } from '../state/evolve/settlement';
import type { Purchase } from '../state/purchase';
import { allocateInvoices, invoicesToShareAgain } from './allocation';
import { totalAccepted } from './sharing';

/** Shows the approver what the association bears in addition. */
export function inspectionEffects(input: JsonObject, purchase: Purchase): Values {
  const inspection = input as unknown as Parameters<typeof withInspection>[1];
  if (!purchase.accepted || purchase.sharing || !purchase.deliveries.has(inspection.deliveryId)) return {};
  const inspected = withInspection(purchase, inspection);
  if (totalAccepted(inspected).gte(totalAccepted(purchase))) return {};
  // Another total ends the hand-out, so every member gets its planned part.
  const shared = afterHandOut(inspected, Map());
  const { borneByAssociation } = allocateInvoices(shared, invoicesToShareAgain(shared));
  return borneByAssociation.minor > 0 ? { aboveMaximum: borneByAssociation } : {};
}
