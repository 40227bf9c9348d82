// How a round changes with a member's invoice or credit note.
import { orThrow, partId } from '@jointly/kernel';
import { noteTaxedItem } from '../../invoices/decision-lines';
import type { RoundData } from './events';
import { afterCorrection } from '../../billing/correction';
import { followRefunds, isApartFromBill } from './rules/refunds';
import type { Round } from './state';

/** Adds an invoice or a credit note to what its member was billed so far. */
export function withBill(round: Round, data: RoundData<'RoundMemberBilled'>): Round {
  const { enterpriseId, memberInvoice, sums } = data;
  const earlierBill = round.bills.get(enterpriseId);
  // This is the amount for goods that the member neither ordered nor signed for.
  const unsigned = (earlierBill?.unsigned ?? 0) + (data.unsigned ?? 0);
  const bill = {
    billingId: earlierBill?.billingId ?? memberInvoice.billingId,
    lines: afterCorrection(earlierBill?.lines ?? [], memberInvoice.lines),
    sums,
    ...(unsigned > 0 && { unsigned }),
    ...followRefunds(round, data),
  };
  const billing = orThrow(round.billing, 'the billing of a member’s invoice');
  const toItemId = (billingId: string) => partId('item', billingId, enterpriseId);
  // The document may cancel earlier refunds for empty crates, each by an account item of its own. `postingIds` keeps
  // these items, so that they move with the bills if the day of arrival is corrected.
  const cancellationIds = data.cancelsRefunds?.map(({ billingId }) =>
    partId('item', memberInvoice.billingId, toItemId(billingId)),
  );
  return {
    ...round,
    ...(round.postingIds && cancellationIds && { postingIds: [...round.postingIds, ...cancellationIds] }),
    ...noteTaxedItem(round, memberInvoice, toItemId, isApartFromBill(data)),
    // `done` counts the members that have their document.
    billing: { ...billing, done: billing.done + 1 },
    bills: round.bills.set(enterpriseId, bill),
  };
}
