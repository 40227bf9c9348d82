import { pick } from 'es-toolkit';
import { addMoney, money, subtractMoney, type Money } from '@jointly/kernel';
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
import { defineProcessManager, type Reaction } from '../../framework/process-manager';
import { associationBook } from '../../framework/streams';
import { postOwnShare } from '../../accounts/settlement/own-share';
import type { BulkPurchaseEvent, RecordedBulkPurchaseEvent } from './events';

/**
 * Connects purchases with accounts, as a table of reactions without state: invoices are owed to suppliers, and shared
 * costs by members. The purchase learns which items were settled or opened again, and continues by itself as far as it
 * can.
 */
export const settlementProcess = defineProcessManager<BulkPurchaseEvent | AccountEvent>(
  'settlement',
  {
    InvoiceRecorded: ({ data }) => {
      const { credits: undoes, awaitsApproval } = data;
      return awaitsApproval ? [] : [...postInvoice(data, undoes), ...continuePurchase(data)];
    },
    InvoiceApproved: ({ data }) => [...postInvoice(data, data.credits), ...continuePurchase(data)],
    InvoiceVoided: ({ data }) => {
      const { purchaseId, supplierId, invoiceId: undoes, awaitsApproval } = data;
      const cancellation = {
        itemId: `${undoes}_void`,
        action: purchaseAction(purchaseId),
        undoes,
        datedAt: data.invoicedAt,
      };
      const posted = awaitsApproval
        ? []
        : [...postCancellation(supplierParty(supplierId), cancellation), ...postInternalTransfers(data, -1)];
      return [...posted, ...continuePurchase(data)];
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
      const { purchaseId, allocationId, borneByAssociation: borne, fromReserve, tax, fee } = data;
      return [
        ...postOwnShare(purchaseAction(purchaseId), allocationId, { borne, fromReserve, tax, fee }),
        ...continuePurchase(data),
      ];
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
  // An account's event may settle invoices or charges of a purchase, or open them again.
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

function updateWaiver({ data }: { readonly data: OfPurchase & ByEnterprise }): Reaction[] {
  return noteWaiver(data.enterpriseId, purchaseAction(data.purchaseId));
}

/** Posts what is owed to the supplier. A credit note has a negative total, and `undoes` names its invoice. */
const postInvoice = (invoice: OwedInvoice, undoes?: string): Reaction[] => {
  const { purchaseId, supplierId, invoiceId: itemId, number: document, total: amount, dueAt } = invoice;
  const foreign = invoice.foreignAmount && amount.minor > 0 && { foreignAmount: invoice.foreignAmount };
  const owed = {
    itemId,
    action: purchaseAction(purchaseId),
    amount,
    dueAt,
    undoes,
    document,
    datedAt: invoice.invoicedAt,
  };
  return [
    ...(supplierId === associationBook ? [] : postCredit(supplierParty(supplierId), { ...owed, ...foreign })),
    ...postInternalTransfers(invoice),
  ];
};

/**
 * Transfers within the book. An invoice that names the association itself as the supplier is for its fee, which goes to
 * its reserve. Refundable tax is no cost of the members. The `sign` is -1 to reverse the transfers of a voided invoice.
 */
function postInternalTransfers(invoice: OwedInvoice | VoidedInvoice, sign: 1 | -1 = 1): Reaction[] {
  const { purchaseId, supplierId, invoiceId: id, total, recovered, invoicedAt: datedAt } = invoice;
  const suffix = sign > 0 ? '' : '_void';
  const signed = ({ minor, currency }: Money) => ({
    action: purchaseAction(purchaseId),
    amount: money(sign * minor, currency),
    datedAt,
  });
  const fee = { itemId: `${id}_fee${suffix}`, ...signed(total), against: 'reserve', to: 'action' };
  const refund = recovered && { itemId: `${id}_tax${suffix}`, ...signed(recovered), against: 'action', to: 'tax' };
  return [...(supplierId === associationBook ? postTransfer(fee) : []), ...(refund ? postTransfer(refund) : [])];
}

type VoidedInvoice = RecordedBulkPurchaseEvent<'InvoiceVoided'>['data'];
type OwedInvoice = RecordedBulkPurchaseEvent<'InvoiceApproved' | 'InvoiceRecorded'>['data'];

/**
 * The members' events of a decision are recorded in `parts`, the first one with the decision itself. Each command
 * records the next part, and the last command continues the purchase.
 */
const continuePurchase = ({ purchaseId, parts = 1 }: OfPurchase): Reaction[] =>
  Array.from({ length: parts }, () => ({ type: 'ContinuePurchase', data: { purchaseId } }));

function continueAfter({ data }: { readonly data: OfPurchase }): Reaction[] {
  return continuePurchase(data);
}
