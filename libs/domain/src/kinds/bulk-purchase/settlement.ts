import { pick } from 'es-toolkit';
import { addMoney, money, subtractMoney, type Money } from '@jointly/kernel';
import { defineSettlement } from '../../accounts/settlement/trade-day';
import type { AccountEvent, Action } from '../../accounts/events';
import {
  postCredit,
  memberParty,
  noteWaiver,
  itemsWithNewStatus,
  postDebt,
  supplierParty,
  postCancellation,
  postTransfer,
} from '../../accounts/settlement/postings';
import { wholeBillId } from '../../accounts/state/item-ids';
import type { ByEnterprise } from '../../framework/lookups';
import type { Reaction } from '../../framework/process-manager';
import { associationBook } from '../../framework/streams';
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
    InvoiceRecorded: ({ data }) => {
      const { credits: undoes, awaitsApproval } = data;
      return awaitsApproval ? [] : [...postInvoice(data, undoes), ...continuePurchase(data)];
    },
    InvoiceApproved: ({ data }) => [...postInvoice(data, data.credits), ...continuePurchase(data)],
    InvoiceVoided: ({ data }) => {
      const { purchaseId, supplierId, invoiceId: undoes, awaitsApproval } = data;
      const cancellation = { itemId: `${undoes}_void`, action: purchaseAction(purchaseId), undoes };
      // An invoice that still awaited approval was never posted, so there is nothing to reverse.
      if (awaitsApproval) return continuePurchase(data);
      return [
        ...postCancellation(supplierParty(supplierId), cancellation),
        ...postInternalTransfers(data, -1),
        ...continuePurchase(data),
      ];
    },
    // `goesOn` is set if more members get money back than fit in one append.
    PrepaymentChanged: ({ data }) => {
      const { purchaseId, enterpriseId, itemId, amount, dueAt, goesOn } = data;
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
      data: { purchaseId: action.id, itemId: wholeBillId(itemId), settled: open === 0 },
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

/** Posts what is owed to the supplier. A credit note has a negative total, and `undoes` names its invoice. */
const postInvoice = (invoice: OwedInvoice, undoes?: string): Reaction[] => {
  const { purchaseId, supplierId, invoiceId: itemId, number: document, total: amount, dueAt } = invoice;
  const foreignAmountField = invoice.foreignAmount && amount.minor > 0 && { foreignAmount: invoice.foreignAmount };
  const debt = {
    itemId,
    action: purchaseAction(purchaseId),
    amount,
    dueAt,
    undoes,
    document,
    ...pick(invoice, ['formerDocuments']),
  };
  const isFromAssociation = supplierId === associationBook;
  if (isFromAssociation) return postInternalTransfers(invoice);
  const supplierPostings = postCredit(supplierParty(supplierId), { ...debt, ...foreignAmountField });
  return [...supplierPostings, ...postInternalTransfers(invoice)];
};

/**
 * Posts an invoice's transfers between the buyer's own accounts, from the account `against` to the account `to`. If
 * the association itself is the supplier, the invoice is its fee, which is posted against its reserve. Tax that the
 * association gets back (`recovered`) is taken out of the purchase's costs. A `sign` of -1 reverses these transfers.
 */
function postInternalTransfers(invoice: OwedInvoice | VoidedInvoice, sign: 1 | -1 = 1): Reaction[] {
  const { purchaseId, supplierId, invoiceId: id, total, recovered } = invoice;
  const suffix = sign > 0 ? '' : '_void';
  const transferFields = ({ minor, currency }: Money) => ({
    action: purchaseAction(purchaseId),
    amount: money(sign * minor, currency),
  });
  const postings: Reaction[] = [];
  const isFromAssociation = supplierId === associationBook;
  if (isFromAssociation) {
    const fee = { itemId: `${id}_fee${suffix}`, ...transferFields(total), against: 'reserve', to: 'action' };
    postings.push(...postTransfer(fee));
  }
  if (recovered) {
    const taxRefund = { itemId: `${id}_tax${suffix}`, ...transferFields(recovered), against: 'action', to: 'tax' };
    postings.push(...postTransfer(taxRefund));
  }
  return postings;
}

type VoidedInvoice = RecordedBulkPurchaseEvent<'InvoiceVoided'>['data'];
type OwedInvoice = RecordedBulkPurchaseEvent<'InvoiceApproved' | 'InvoiceRecorded'>['data'];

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
