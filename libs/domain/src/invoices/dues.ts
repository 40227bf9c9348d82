// Invoices for dues. Each posting of a run gets one document, so a member's documents add up to what it owes after any
// correction, withdrawal or dispute.
import { accept, ifSet, moneySchema, optional, orThrow, partId, type StreamState } from '@jointly/kernel';
import { duesKind, incomeAccount } from '../accounts/chart';
import { batchStream, type Batches } from '../accounts/dues-and-opening-lists/state';
import type { Posting } from '../accounts/state/account';
import type { Reaction } from '../framework/process-manager';
import { idSchema, instantSchema } from '../framework/schemas';
import { bookOf } from '../framework/streams';
import { systemOnly } from '../framework/system-only';
import { billedLineSchema } from './content';
import { ofMember, type InvoiceBookEvent } from './events';
import { buildNumberingEvent, numbersCommand, withLog, type LogLookups } from './numbers';

type DuesLookups = LogLookups & { readonly runs: StreamState<Batches> };

/** It does nothing if the posting has a document already, or if the run was proposed without invoices. */
export const InvoiceDues = numbersCommand({
  type: 'InvoiceDues',
  description: 'The system issues an invoice for a member’s dues, or a credit note for what is taken off them.',
  fields: {
    ...ofMember,
    itemId: idSchema,
    undoes: optional(idSchema),
    kind: billedLineSchema.properties.kind,
    amount: moneySchema,
    dueAt: optional(instantSchema),
  },
  lookups: (command) => ({
    ...withLog(command),
    runs: batchStream(command.association, bookOf(command.data.action.id)),
  }),
  rules: [systemOnly],
  decide: ({ now, data: { kind, amount: total, dueAt = now, ...data } }, numbers, known: DuesLookups) => {
    const billingId = partId('billing', data.itemId, data.enterpriseId);
    const run = known.runs.state.batches.get(data.action.id);
    if (!run?.isInvoiced || numbers.billings.has(billingId)) return accept();
    const deliveredAt = orThrow(run.period, 'the period of a run of dues').periodStartsAt;
    const memberInvoice = { billingId, deliveredAt, dueAt, lines: [{ kind, minor: total.minor }], taxes: [], total };
    return accept<InvoiceBookEvent>(
      { type: 'DuesInvoiced', data: { ...data, memberInvoice } },
      buildNumberingEvent({ action: data.action, billingId, count: 1 }, numbers, known),
    );
  },
});

function chooseLineKind({ byDispute, against }: Posting) {
  if (byDispute) return 'DECISION';
  return against === incomeAccount('JOINING_FEES') ? 'JOINING_FEE' : 'DUES';
}

/** Builds the command that issues a document, if the posting charges dues or changes them. */
export function invoiceDues(posting: Posting): Reaction[] {
  const { kind, party, action, itemId, undoes, amount, dueAt } = posting;
  if (kind !== 'OBLIGATION' || action?.kind !== duesKind || amount.minor === 0) return [];
  const item = { itemId, kind: chooseLineKind(posting), amount, ...ifSet({ undoes, dueAt }) };
  return [{ type: InvoiceDues.type, data: { action, enterpriseId: party.id, ...item } }];
}
