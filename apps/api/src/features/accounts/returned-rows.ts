// Finds the rows of a bank statement that may return a party's payment. Such a row needs a reversal of that payment.
// Entered as a refund or an expense, it would leave the party's bills paid.
import { sortBy } from 'es-toolkit';
import { createReturnFinder } from '@jointly/bank-statements';
import { groupBy, indexBy, sumMinor } from '@jointly/kernel';
import type { ComparedList } from './compare-list';

/**
 * Lists the payments that came in and are not reversed. Those with the same day and reference may be the parts of one
 * transfer. So they are also listed together, under the id of the next one to reverse.
 */
function listEnteredPayments({ entries, lines }: ComparedList) {
  const entriesById = indexBy(entries, 'id');
  const received = lines.filter(({ itemId, isExact }) => {
    const kind = entriesById.get(itemId)?.kind;
    return !isExact && (kind === 'PAYMENT_IN' || kind === 'DEPOSIT');
  });
  const idsWithWaitingReversal = new Set(entries.map(({ status, undoesId }) => status === 'ENTERED' && undoesId));
  const groups = groupBy(received, ({ day, reference }) => `${day} ${reference}`).values();
  const transfers = [...received.map((line) => [line]), ...[...groups].filter(({ length }) => length > 1)];
  return transfers.flatMap((parts) => {
    const standing = parts.filter(({ itemId }) => entriesById.get(itemId)?.amount.minor !== 0);
    const next = standing.find(({ itemId }) => !idsWithWaitingReversal.has(itemId)) ?? standing[0];
    const partyIds = parts.flatMap((part) => part.partyIds);
    return next ? { id: next.itemId, day: next.day, minor: sumMinor(parts), partyIds } : [];
  });
}

/** Maps each such row to the id of its payment, or to null if that is a row of the same list and is not entered yet. */
export function findReturnedRows(comparison: ComparedList) {
  const newRows = comparison.rows.filter((row) => !comparison.recorded.has(row));
  const listedPayments = newRows.filter(({ partyIds }) => partyIds.length > 0).map((row) => ({ ...row, id: null }));
  const findPayment = createReturnFinder(sortBy([...listEnteredPayments(comparison), ...listedPayments], ['day']));
  const paymentIds = new Map<ComparedList['rows'][number], string | null>();
  for (const row of newRows) {
    const payment = row.isFee ? undefined : findPayment(row);
    if (payment) paymentIds.set(row, payment.id);
  }
  return paymentIds;
}
