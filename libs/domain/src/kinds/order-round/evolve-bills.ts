// How a round changes with a member's invoice or credit note.
import { Map } from 'immutable';
import { ifSet, orThrow, partId } from '@jointly/kernel';
import { calculateGrossAmounts, type GrossAmounts } from '../../invoices/decision-lines';
import type { RoundData } from './events';
import { afterCorrection } from './rules/correction';
import { isApartFromBill } from './rules/refunds';
import type { Round } from './state';

/** Adds an invoice or a credit note to what its member was billed so far. */
export function withBill(round: Round, data: RoundData<'RoundMemberBilled'>): Round {
  const { enterpriseId, memberInvoice, sums } = data;
  const earlierBill = round.bills.get(enterpriseId);
  const unsigned = (earlierBill?.unsigned ?? 0) + (data.unsigned ?? 0);
  const isRefund = isApartFromBill(data) && memberInvoice.total.minor < 0;
  const bill = {
    billingId: earlierBill?.billingId ?? memberInvoice.billingId,
    lines: afterCorrection(earlierBill?.lines ?? [], memberInvoice.lines),
    sums,
    ...(unsigned > 0 && { unsigned }),
    ...ifSet({ refundedIn: isRefund ? memberInvoice.billingId : earlierBill?.refundedIn }),
  };
  const billing = orThrow(round.billing, 'the billing of a member’s invoice');
  const billedRound = {
    ...round,
    billing: { ...billing, done: billing.done + 1 },
    bills: round.bills.set(enterpriseId, bill),
  };
  if (memberInvoice.taxes.length === 0) return billedRound;
  const itemId = partId('item', memberInvoice.billingId, enterpriseId);
  const amounts = chooseTaxedAmounts(round, data);
  const taxedRound: Round = { ...billedRound, taxedItems: (round.taxedItems ?? Map()).set(itemId, amounts) };
  const isIncrease = memberInvoice.corrects !== undefined && memberInvoice.total.minor > 0;
  if (!isIncrease || amounts.length === 1) return taxedRound;
  const ownAmounts = calculateGrossAmounts(memberInvoice);
  return { ...taxedRound, taxedIncreases: (round.taxedIncreases ?? Map()).set(itemId, ownAmounts) };
}

/**
 * Chooses the amounts by which a mediators' reduction of this document is split among tax rates. A reduction moves
 * between a bill and its corrections, and must keep its tax. So they all go by the bill, unless they add a rate.
 */
function chooseTaxedAmounts({ taxedItems }: Round, data: RoundData<'RoundMemberBilled'>): GrossAmounts {
  const { enterpriseId, memberInvoice } = data;
  const ownAmounts = calculateGrossAmounts(memberInvoice);
  if (memberInvoice.corrects === undefined || isApartFromBill(data)) return ownAmounts;
  const billAmounts = taxedItems?.get(partId('item', memberInvoice.corrects, enterpriseId)) ?? [];
  const billRates = billAmounts.map(({ taxRate }) => taxRate);
  return ownAmounts.every(({ taxRate }) => billRates.includes(taxRate)) ? billAmounts : ownAmounts;
}
