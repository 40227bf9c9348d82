// Stores the outflows for the auditor's review: each posting by which money left or a claim was given up, with its
// reversals, and each notice of payment that was dismissed.
import { absoluteAmount } from '@jointly/domain';
import type { Recorded } from '@jointly/projections';
import type { ItemDocument } from '../documents';
import type { AccountTables, EventOfType } from '../tables';
import { classifyPosting } from './classify';
import type { Outflow } from './documents';

/** Stores a posting if it is an outflow, and adds it to any outflow that it reverses. Post the item first. */
export function noteOutflow(event: EventOfType<'ItemPosted'>, tables: AccountTables): void {
  const { data: posting, sequence } = event;
  const findItem = (id: string) => tables.items.getOrThrow(id);
  const item = findItem(posting.itemId);
  const amount = absoluteAmount(posting.amount);
  const reversal = { sequence, datedAt: item.datedAt, minor: amount.minor };
  const changesOutflow = addReversal(item.undoesId, reversal, tables);
  const classification = classifyPosting(posting, { item, find: findItem });
  if (!classification) return;
  tables.outflows.put(item.id, {
    ...classification,
    // A reversal changes the figures of the outflow that it undoes or restores, so it must not count itself too.
    ...(changesOutflow && { givenUp: 0 }),
    id: item.id,
    since: item.since,
    book: item.bookId,
    amount,
    at: event.recordedAt,
    datedAt: item.datedAt,
    purpose: item.reason ?? posting.purpose ?? null,
    paper: item.evidence,
    isPayment: posting.kind === 'PAYMENT' && classification.moneyOut > 0,
    isToCapital: posting.to === 'equity' && classification.moneyOut > 0,
    reversals: [],
  });
}

type Reversal = Outflow['reversals'][number];

/**
 * Adds a reversal to the outflow of the undone item. If the undone item is itself a reversal, the item that it had
 * undone counts again, and gets the reversal with the opposite sign. Returns whether any outflow was changed.
 */
function addReversal(undoneId: string | null, reversal: Reversal, tables: AccountTables): boolean {
  if (undoneId === null) return false;
  const outflow = tables.outflows.get(undoneId);
  if (outflow) tables.outflows.update(undoneId, { reversals: [...outflow.reversals, reversal] });
  const { undoesId } = tables.items.getOrThrow(undoneId);
  const changesEarlierOutflow = addReversal(undoesId, { ...reversal, minor: -reversal.minor }, tables);
  return changesEarlierOutflow || outflow !== undefined;
}

/** Stores a member's notice of payment for the review. Call this when an officer dismisses the notice on the bill. */
export function noteDismissal(event: Recorded, bill: ItemDocument, { outflows }: AccountTables): void {
  if (!bill.paymentNotice) return;
  const { amount, reason, evidence, paidAt } = bill.paymentNotice;
  outflows.put(event.eventId, {
    group: 'DISMISSED_NOTICE',
    moneyOut: 0,
    givenUp: 0,
    id: event.eventId,
    since: event.sequence,
    book: bill.bookId,
    amount,
    at: event.recordedAt,
    datedAt: paidAt,
    purpose: reason,
    paper: evidence,
    reversals: [],
  });
}
