import { money, partId, sumMinor } from '@jointly/kernel';
import { postSupplierInvoice, postVoidedInvoice } from '../../billing/supplier-invoice';
import { defineSettlement, onlyMovesDays } from '../../accounts/settlement/trade-day';
import { memberParty, noteWaiver, postDebt } from '../../accounts/settlement/postings';
import type { Reaction } from '../../framework/process-manager';
import { postOwnShare } from '../../accounts/settlement/own-share';
import { actionOf } from './action';
import type { AgreementEvent } from './agreement/events';
import type { RoundData, RoundEvent } from './events';
import { isApartFromBill } from './rules/refunds';

/**
 * Turns the events of a round into commands on its supply agreement and on accounts. Orders count towards the
 * agreement's ceiling, the invoice is owed to the supplier, and members owe their bills. A "waiver" is an amount that a
 * member need not pay ahead, which its account has to know.
 */
export const roundSettlementProcess = defineSettlement<RoundEvent | AgreementEvent>('round-settlement', {
  BasketSet: ({ data }) => (data.waiver ? noteWaiver(data.enterpriseId, actionOf(data)) : []),
  BasketRepriced: ({ data }) => continueIfUnfinished(data),
  BasketDropped: ({ data }) => noteWaiver(data.enterpriseId, actionOf(data)),
  BasketMoved: ({ data }) => noteWaiver(data.fromEnterpriseId, actionOf(data)),
  BasketLeftOut: ({ data }) => noteWaiver(data.enterpriseId, actionOf(data)),
  RoundOrderPlaced: ({ data }) => countOrder(data),
  RoundOrderCorrected: ({ data }) => countOrder(data),
  OrderRoundCancelled: ({ data }) => countOrder(data),
  // This entry posts nothing. For each event listed here, `defineSettlement` redates the items in its `movedDays`.
  RoundReceiptRecorded: onlyMovesDays,
  ArticleAllotted: ({ data }) => continueIfUnfinished(data),
  // An invoice with `grounds` for approval is owed only once it is approved.
  RoundInvoiceRecorded: ({ data }) => [
    ...(data.grounds.length > 0 ? [] : postSupplierInvoice(actionOf(data), data)),
    ...countOrder(data),
  ],
  RoundInvoiceApproved: ({ data }) => postSupplierInvoice(actionOf(data), data),
  RoundInvoiceVoided: ({ data }) => [
    ...(data.wasOwed ? postVoidedInvoice(actionOf(data), data) : []),
    ...countOrder(data),
  ],
  RoundBilled: ({ data }) => postOwnShare(actionOf(data), data.billingId, data.change),
  RoundMemberBilled: ({ data }) => [
    ...postCancelledRefunds(data),
    ...postMemberDebt(data),
    ...continueIfUnfinished(data),
  ],
  PriceAloneCorrected: ({ data: { priceListIds, roundIds, article, wrongPrice, priceAlone, correction } }) => {
    const prices = { article, wrongPrice, priceAlone, correction };
    return [
      ...priceListIds.map((priceListId) => ({ type: 'ApplyPriceCorrection', data: { priceListId, ...prices } })),
      ...roundIds.map((roundId) => ({ type: 'CompareRoundAgain', data: { roundId, priceListIds, ...prices } })),
    ];
  },
});

interface OfRound {
  readonly roundId: string;
}

const countOrder = ({ roundId, agreementId }: OfRound & { readonly agreementId?: string }): Reaction[] =>
  agreementId === undefined ? [] : [{ type: 'CountRoundOrder', data: { agreementId, roundId } }];

/** A long job, such as billing all members, takes several appends. An event with `goesOn` asks for the next one. */
const continueIfUnfinished = ({ roundId, goesOn }: OfRound & { readonly goesOn?: true }): Reaction[] =>
  goesOn ? [{ type: 'ContinueRound', data: { roundId } }] : [];

/**
 * Posts a member's invoice or credit note to its account. `undoes` names the earlier item that it is taken off.
 * - A refund for empty crates stands apart from the bill. `lowersRefund` names a billing that refunded too much.
 * - All other documents of the round are one debt, so even the first has `corrects: true`. A later one `revises` it,
 *   which keeps a reduction that mediators have decided.
 *
 * `unsigned` is the amount for goods that the member neither ordered nor signed for.
 */
function postMemberDebt(data: RoundData<'RoundMemberBilled'>) {
  const { enterpriseId, memberInvoice, lowersRefund, cancelsRefunds = [], unsigned = 0 } = data;
  const { billingId, corrects: correctedBillingId, total, dueAt } = memberInvoice;
  // If a bill of 100 and a refund of 10 are cancelled, the total is -90. This item has -100, and the 10 get their own.
  const amount = money(total.minor - sumMinor(cancelsRefunds), total.currency);
  const member = memberParty(enterpriseId);
  // The debt and the invoice are two things, so each has an id of its own.
  const debtItemId = (billing: string): string => partId('item', billing, enterpriseId);
  const debt = {
    itemId: debtItemId(billingId),
    action: actionOf(data),
    amount,
    dueAt,
    ...(unsigned > 0 && { unsigned }),
  };
  if (lowersRefund !== undefined) return postDebt(member, { ...debt, undoes: debtItemId(lowersRefund) });
  if (isApartFromBill(data)) return postDebt(member, debt);
  const isRevision = correctedBillingId !== undefined;
  const undoes = isRevision && amount.minor < 0 ? debtItemId(correctedBillingId) : undefined;
  return postDebt(member, { ...debt, undoes, corrects: true, ...(isRevision && { revises: true }) });
}

/**
 * Takes refunds for empties back together with their bill. Otherwise a refund would settle a rest of that bill, and
 * this would count as a payment in the member's record.
 */
function postCancelledRefunds(data: RoundData<'RoundMemberBilled'>): Reaction[] {
  const { enterpriseId, memberInvoice, cancelsRefunds = [] } = data;
  return cancelsRefunds.flatMap(({ billingId, minor }) => {
    const undoes = partId('item', billingId, enterpriseId);
    const itemId = partId('item', memberInvoice.billingId, undoes);
    const amount = money(minor, memberInvoice.total.currency);
    return postDebt(memberParty(enterpriseId), {
      itemId,
      action: actionOf(data),
      amount,
      dueAt: memberInvoice.dueAt,
      undoes,
    });
  });
}
