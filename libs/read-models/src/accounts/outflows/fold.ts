// Stores the outflows for the auditor's review: each posting by which money left or a claim was given up, with its
// reversals, and each notice of payment that was dismissed.
import { absoluteAmount } from '@jointly/domain';
import type { Recorded } from '@jointly/projections';
import type { ItemDocument } from '../documents';
import type { AccountTables, EventOfType } from '../tables';
import { classifyPosting } from './classify';
import type { Outflow } from './documents';

/** Call this once the item is posted. */
export function noteOutflow(event: EventOfType<'ItemPosted'>, tables: AccountTables): void {
  const { data: posting, sequence } = event;
  const find = (id: string) => tables.items.getOrThrow(id);
  const item = find(posting.itemId);
  const amount = absoluteAmount(posting.amount);
  const reversal = { sequence, datedAt: item.datedAt, minor: amount.minor };
  const changesOutflow = addReversal(item.undoesId, reversal, tables);
  const leaving = classifyPosting(posting, { item, find });
  if (!leaving) return;
  tables.outflows.put(item.id, {
    ...leaving,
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
    isPayment: posting.kind === 'PAYMENT' && leaving.moneyOut > 0,
    isToCapital: posting.to === 'equity' && leaving.moneyOut > 0,
    reversals: [],
  });
}

type Reversal = Outflow['reversals'][number];

/** Reversing a reversal restores what that had taken back. Returns whether any of these items is an outflow. */
function addReversal(undoneId: string | null, reversal: Reversal, tables: AccountTables): boolean {
  if (undoneId === null) return false;
  const outflow = tables.outflows.get(undoneId);
  if (outflow) tables.outflows.update(undoneId, { reversals: [...outflow.reversals, reversal] });
  const { undoesId } = tables.items.getOrThrow(undoneId);
  const changesEarlierOutflow = addReversal(undoesId, { ...reversal, minor: -reversal.minor }, tables);
  return changesEarlierOutflow || outflow !== undefined;
}

/** Call this once the bill's notice is dismissed. */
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
