import { ifSet, money, partId, type Instant } from '@jointly/kernel';
import type { Action } from '../../accounts/events';
import {
  memberParty,
  noteWaiver,
  postCancellation,
  postCredit,
  postDebt,
  postTransfer,
  supplierParty,
} from '../../accounts/settlement/postings';
import { defineProcessManager, type Reaction } from '../../framework/process-manager';
import { postOwnShare } from '../../accounts/settlement/own-share';
import type { RoundEvent } from './events';
import type { Owed } from './events/billing';

/**
 * Connects rounds with their agreements and with accounts, as a table of reactions without state: orders count towards
 * the ceiling, the invoice is owed to the supplier, and members owe their bills.
 */
export const roundSettlementProcess = defineProcessManager<RoundEvent>('round-settlement', {
  BasketSet: ({ data }) => (data.waiver ? noteWaiver(data.enterpriseId, actionOf(data)) : []),
  BasketRepriced: ({ data }) => continueIfUnfinished(data),
  BasketDropped: ({ data }) => noteWaiver(data.enterpriseId, actionOf(data)),
  BasketMoved: ({ data }) => noteWaiver(data.fromEnterpriseId, actionOf(data)),
  BasketLeftOut: ({ data }) => noteWaiver(data.enterpriseId, actionOf(data)),
  RoundOrderPlaced: ({ data }) => countOrder(data),
  RoundOrderCorrected: ({ data }) => countOrder(data),
  OrderRoundCancelled: ({ data }) => countOrder(data),
  ArticleAllotted: ({ data }) => continueIfUnfinished(data),
  RoundInvoiceRecorded: ({ data }) => [...(data.grounds.length > 0 ? [] : postInvoice(data)), ...countOrder(data)],
  RoundInvoiceApproved: ({ data }) => postInvoice(data),
  RoundInvoiceVoided: ({ data }) => {
    const { supplierId, invoiceId: undoes, recovered, wasOwed, invoicedAt: datedAt } = data;
    if (!wasOwed) return countOrder(data);
    return [
      ...postCancellation(supplierParty(supplierId), {
        itemId: `${undoes}_void`,
        action: actionOf(data),
        undoes,
        datedAt,
      }),
      ...postRecoveredTax(data, `${undoes}_tax_void`, -recovered.minor, datedAt),
      ...countOrder(data),
    ];
  },
  RoundBilled: ({ data }) => postOwnShare(actionOf(data), data.billingId, data.change),
  RoundMemberBilled: ({ data }) => {
    const { billingId, corrects, total: amount, dueAt, lines } = data.memberInvoice;
    const { unsigned = 0 } = data;
    // The debt and the invoice are two things, so each has an id of its own.
    const debtItemId = (billing: string): string => partId('item', billing, data.enterpriseId);
    const debt = {
      itemId: debtItemId(billingId),
      action: actionOf(data),
      amount,
      dueAt,
      ...(unsigned > 0 && { unsigned }),
    };
    const undoes = corrects !== undefined && amount.minor < 0 ? debtItemId(corrects) : undefined;
    const correction = { undoes, corrects: true as const, ...(corrects !== undefined && { revises: true as const }) };
    // Empties correct no bill, so what a dispute took off the bill does not use them up.
    const isForEmpties =
      data.isForEmpties ??
      (lines.some(({ kind }) => kind === 'EMPTIES') &&
        lines.every(({ kind }) => kind === 'EMPTIES' || kind === 'SUPPLIER_TAX'));
    const posting = postDebt(memberParty(data.enterpriseId), isForEmpties ? debt : { ...debt, ...correction });
    return [...posting, ...continueIfUnfinished(data)];
  },
});

interface OfRound {
  readonly roundId: string;
}

const actionOf = ({ roundId }: OfRound): Action => ({ kind: 'orderRound', id: roundId });

const countOrder = ({ roundId, agreementId }: OfRound & { readonly agreementId?: string }): Reaction[] =>
  agreementId === undefined ? [] : [{ type: 'CountRoundOrder', data: { agreementId, roundId } }];

const continueIfUnfinished = ({ roundId, goesOn }: OfRound & { readonly goesOn?: true }): Reaction[] =>
  goesOn ? [{ type: 'ContinueRound', data: { roundId } }] : [];

/** A credit note is posted as the opposite of an invoice. */
function postInvoice(owed: Owed): Reaction[] {
  const { invoiceId: itemId, number: document, total: amount, credits: undoes, dueAt, invoicedAt: datedAt } = owed;
  const item = { itemId, action: actionOf(owed), amount, dueAt, undoes, document, datedAt };
  return [
    ...postCredit(supplierParty(owed.supplierId), item),
    ...postRecoveredTax(owed, `${itemId}_tax`, owed.recovered.minor, datedAt),
  ];
}

/** Tax that the association gets back is no cost of the round. */
const postRecoveredTax = (owed: Owed, itemId: string, minor: number, datedAt?: Instant): Reaction[] =>
  postTransfer({
    itemId,
    action: actionOf(owed),
    amount: money(minor, owed.total.currency),
    against: 'action',
    to: 'tax',
    ...ifSet({ datedAt }),
  });
