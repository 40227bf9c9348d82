import type { JsonObject, StoredEvent } from '@jointly/kernel';

/**
 * Splits and payers use event types of 0.6. A server of that version would fail on a split, and post a payer's outlay as
 * its share. So their proposals also wait for an event type that came with them.
 */
export function listImpliedTypes({ type, data }: Pick<StoredEvent, 'type' | 'data'>): string[] {
  if (type !== 'ChangeProposed') return [];
  const { paidBy } = data['said'] as JsonObject;
  const hasPayers = Array.isArray(paidBy) && paidBy.length > 0;
  return hasPayers || data['command'] === 'SplitExpense' ? ['RepaymentMarked.v1'] : [];
}
