import { pick } from 'es-toolkit';
import { addMoney, subtractMoney } from '@jointly/kernel';
import { postSupplierInvoice, postVoidedInvoice } from '../../billing/supplier-invoice';
import { defineSettlement, onlyMovesDays } from '../../accounts/settlement/trade-day';
import type { AccountEvent, Action } from '../../accounts/events';
import { memberParty, noteWaiver, itemsWithNewStatus, postDebt } from '../../accounts/settlement/postings';
import type { ByEnterprise } from '../../framework/lookups';
import type { Reaction } from '../../framework/process-manager';
import { postOwnShare } from '../../accounts/settlement/own-share';
import type { BulkPurchaseEvent, RecordedBulkPurchaseEvent } from './events';

/**
 * Reacts to the events of purchases with commands, mostly on accounts. An invoice becomes a debt to its supplier, and a
 * member's part of the costs becomes a debt of that member. After many events it also sends `ContinuePurchase`, which
 * takes the purchase's next automatic step. In a posting, `undoes` names the earlier item that is reduced or reversed.
 */
export const settlementProcess = defineSettlement<BulkPurchaseEvent | AccountEvent>(
  'settlement',
  {
    InvoiceRecorded: ({ data }) => (data.awaitsApproval ? [] : postInvoice(data)),
    InvoiceApproved: ({ data }) => postInvoice(data),
    // An invoice that still awaited approval was never posted, so there is nothing to reverse.
    InvoiceVoided: ({ data }) => [
      ...(data.awaitsApproval ? [] : postVoidedInvoice(purchaseAction(data.purchaseId), data)),
      ...continuePurchase(data),
    ],
    // `goesOn` is set if more members get money back than fit in one append.
    PrepaymentChanged: ({ data }) => {
      const { purchaseId, enterpriseId, itemId, amount, dueAt, goesOn } = data;
      // With `corrects`, a decrease comes off earlier bills, and an increase first bills again what was taken off.
      const change = { itemId, action: purchaseAction(purchaseId), amount, dueAt, corrects: true as const };
      return [...postDebt(memberParty(enterpriseId), change), ...(goesOn ? continuePurchase({ purchaseId }) : [])];
    },
    CommitmentMade: (event) => (event.data.waiver ? updateWaiver(event) : []),
    CommitmentCorrected: (event) => (Number(event.data.quantity.value) === 0 ? updateWaiver(event) : []),
    CommitmentWithdrawn: updateWaiver,
    CommitmentReleased: updateWaiver,
    PurchasePartLapsed: updateWaiver,
    PurchaseConfirmed: continueAfter,
    PurchaseFailed: continueAfter,
    BulkPurchaseCancelled: continueAfter,
    BulkPurchaseClosed: continueAfter,
    // For each event in this table, `defineSettlement` also moves the postings whose day the event corrects.
    DeliveryRecorded: onlyMovesDays,
    DeliveryCompleted: continueAfter,
    HandOutApproved: continueAfter,
    HandOutRejected: continueAfter,
    CostsAllocated: ({ data }) => {
      const { purchaseId, allocationId, borneByAssociation: borne } = data;
      return [...postOwnShare(purchaseAction(purchaseId), allocationId, { ...data, borne }), ...continuePurchase(data)];
    },
    MemberCostAllocated: ({ data }) => {
      const { purchaseId, enterpriseId, chargeId: itemId, amount: net, tax, prepaid, dueAt, undoes } = data;
      const gross = tax ? addMoney(net, tax) : net;
      const amount = prepaid ? subtractMoney(gross, prepaid) : gross;
      const documents = pick(data, ['document', 'formerDocuments', 'replacedBy', 'revises']);
      const charge = {
        itemId,
        action: purchaseAction(purchaseId),
        amount,
        dueAt,
        undoes,
        ...documents,
        corrects: true as const,
      };
      const party = memberParty(enterpriseId);
      // The prepayment covers the whole bill, so no debt is left to post.
      if (prepaid && amount.minor === 0) return [{ type: 'NotePrepaidBill', data: { party, action: charge.action } }];
      return postDebt(party, charge);
    },
  },
  // This function reacts to the events of accounts. It tells the purchase when one of its invoices or charges is paid
  // in full, or is open again. `open` is the unpaid amount.
  (event) =>
    itemsWithNewStatus(event, kind).map(({ action, itemId, open }) => ({
      type: 'RecordSettlement',
      data: { purchaseId: action.id, itemId, settled: open === 0 },
    })),
);

const kind = 'bulkPurchase';
interface OfPurchase {
  readonly purchaseId: string;
  readonly parts?: number;
}

const purchaseAction = (id: string): Action => ({ kind, id });

/** Updates the member's account with its "waiver": the part of its cost for which it need not prepay. */
function updateWaiver({ data }: { readonly data: OfPurchase & ByEnterprise }): Reaction[] {
  return noteWaiver(data.enterpriseId, purchaseAction(data.purchaseId));
}

const postInvoice = (invoice: RecordedBulkPurchaseEvent<'InvoiceApproved' | 'InvoiceRecorded'>['data']) => [
  ...postSupplierInvoice(purchaseAction(invoice.purchaseId), invoice),
  ...continuePurchase(invoice),
];

/**
 * Sends `ContinuePurchase` once for each of the `parts`, the appends that the members' events of a decision need. The
 * decision itself has made the first append. So all commands but the last record one further append each, and the last
 * command takes the purchase's next step.
 */
const continuePurchase = ({ purchaseId, parts = 1 }: OfPurchase): Reaction[] =>
  Array.from({ length: parts }, () => ({ type: 'ContinuePurchase', data: { purchaseId } }));

function continueAfter({ data }: { readonly data: OfPurchase }): Reaction[] {
  return continuePurchase(data);
}
