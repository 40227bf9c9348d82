// Finds the rows of a bank statement in which the bank may have taken back a payment, such as a cheque that bounced.
// Such a row has to be entered as a reversal of that payment. As a refund or an expense, it would leave the payer's
// bills marked as paid.
import { sortBy } from 'es-toolkit';
import { createReturnFinder } from '@jointly/bank-statements';
import { groupBy, indexBy, sumMinor } from '@jointly/kernel';
import type { ComparedList } from './compare-list';

/**
 * Lists the incoming payments in the books that are not reversed. Payments with the same day and reference may be the
 * parts of one transfer, which the bank would return as a whole. So their sum is listed too, with the id of the part
 * that has to be reversed next.
 */
function listEnteredPayments({ entries, lines }: ComparedList) {
  const entriesById = indexBy(entries, 'id');
  // `isExact` marks an entry of another account than the statement's, such as the cash box.
  const received = lines.filter(({ itemId, isExact }) => {
    const kind = entriesById.get(itemId)?.kind;
    return !isExact && (kind === 'PAYMENT_IN' || kind === 'DEPOSIT');
  });
  const idsWithWaitingReversal = new Set(entries.map(({ status, undoesId }) => status === 'ENTERED' && undoesId));
  const groups = groupBy(received, ({ day, reference }) => `${day} ${reference}`).values();
  const transfers = [...received.map((line) => [line]), ...[...groups].filter(({ length }) => length > 1)];
  return transfers.flatMap((parts) => {
    // The amount of a reversed entry is zero.
    const unreversed = parts.filter(({ itemId }) => entriesById.get(itemId)?.amount.minor !== 0);
    const next = unreversed.find(({ itemId }) => !idsWithWaitingReversal.has(itemId)) ?? unreversed[0];
    const partyIds = parts.flatMap((part) => part.partyIds);
    return next ? { id: next.itemId, day: next.day, minor: sumMinor(parts), partyIds } : [];
  });
}

/**
 * Maps each row that may return a payment to the id of that payment. The id is null if the payment is itself a row of
 * this statement, and has not been entered yet.
 */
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
