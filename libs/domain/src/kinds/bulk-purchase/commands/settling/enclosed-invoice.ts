// The invoice that comes with the goods is recorded with their inspection, by all the rules of `RecordInvoice`.
import type { Static } from '@sinclair/typebox';
import { pick } from 'es-toolkit';
import { firstRefusal, lookUpFurther, named, type Command } from '@jointly/kernel';
import type { AssociationLookups } from '../../../../authority';
import { objectSchema } from '../../../../framework/schemas';
import type { BulkPurchaseEvent } from '../../events';
import type { PurchaseRule } from '../../rules/purchase';
import { withEvents } from '../../state/evolve';
import type { Purchase } from '../../state/purchase';
import { requireConfirmation } from '../../state/required-parts';
import { RecordInvoice } from './invoice';
import { purchaseInvoiceFields } from './invoice-input';

const enclosedFields = pick(purchaseInvoiceFields, ['number', 'lines', 'total', 'invoicedAt', 'dueAt', 'evidence']);

export const enclosedInvoiceSchema = named(
  'EnclosedInvoice',
  'The invoice of the awarded supplier, which came with the goods.',
  objectSchema(enclosedFields),
);

interface Enclosing {
  readonly invoice?: Static<typeof enclosedInvoiceSchema>;
}
type Recording = Parameters<typeof RecordInvoice.decide>;

/** The arguments with which `RecordInvoice` would be decided. Undefined without an invoice. */
function toRecording(
  purchase: Purchase,
  command: Command<Enclosing>,
  known: AssociationLookups,
): Recording | undefined {
  const { invoice } = command.data;
  if (!invoice) return undefined;
  const ids = { purchaseId: purchase.purchaseId, supplierId: requireConfirmation(purchase).supplierId };
  const recording = { ...command, data: { ...invoice, ...ids } };
  return [recording, purchase, lookUpFurther(known, RecordInvoice.lookups?.(recording) ?? {}) as Recording[2]];
}

export const hasValidInvoice: PurchaseRule<Enclosing, AssociationLookups> = (purchase, command, known) => {
  const recording = toRecording(purchase, command, known);
  const refusal = recording && firstRefusal(RecordInvoice.policies, ...recording);
  return refusal && { ...refusal, field: refusal.field ? `invoice.${refusal.field}` : 'invoice' };
};

/** Adds the invoice to the events of the inspection. It is compared with the goods that these events accept. */
export function withEnclosedInvoice(
  events: readonly BulkPurchaseEvent[],
  purchase: Purchase,
  command: Command<Enclosing>,
  known: AssociationLookups,
) {
  const recording = command.data.invoice && toRecording(withEvents(purchase, events, command), command, known);
  return recording ? [...events, ...RecordInvoice.decide(...recording).events] : events;
}
