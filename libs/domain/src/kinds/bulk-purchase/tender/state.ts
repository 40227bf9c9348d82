import type { EventOf } from '@jointly/kernel';
import type { FoldTable } from '../../../framework/fold-table';
import type { BulkPurchaseState, Purchase } from '../state/purchase';
import type * as tenderEvents from './events';
import type { Tender } from './tender';

const withTenderChange = (purchase: Purchase, change: (tender: Tender) => Partial<Tender>): Purchase =>
  purchase.tender ? { ...purchase, tender: { ...purchase.tender, ...change(purchase.tender) } } : purchase;

/**
 * Notes that the log contains this supplier's bid, or that the supplier sent none. The bids count as sealed until this
 * is so for every invited supplier.
 */
export const withBidOnRecord = (purchase: Purchase, supplierId: string): Purchase =>
  withTenderChange(purchase, ({ opened }) => ({ opened: [...opened, supplierId] }));

export const tenderFolds: FoldTable<BulkPurchaseState, EventOf<typeof tenderEvents>> = {
  SuppliersInvited: (purchase, { data: { purchaseId: _, ...invitation }, metadata }) => {
    const tender = {
      ...invitation,
      preparedBy: metadata.actor,
      answers: [],
      linksSentByIds: [],
      reminded: [],
      openedByIds: [], // the people who agreed to open the bids
      opened: [], // the suppliers whose bid, or the lack of one, is in the log
    };
    return { ...purchase, tender };
  },
  InvitationApproved: (purchase, { metadata, recordedAt: approvedAt }) =>
    withTenderChange(purchase, () => ({ approvedById: metadata.actor, approvedAt })),
  InvitationWithdrawn: ({ tender: _, ...purchase }) => purchase,
  // Suppliers learn the new deadline when their links are sent again.
  BidDeadlineMoved: (purchase, { data: { closesAt } }) =>
    withTenderChange(purchase, () => ({ closesAt, linksSentByIds: [], reminded: [] })),
  BidderAnswered: (purchase, { data: { question, answer } }) =>
    withTenderChange(purchase, ({ answers }) => ({ answers: [...answers, { question, answer }] })),
  BidLinksSent: (purchase, { metadata }) =>
    withTenderChange(purchase, ({ linksSentByIds }) => ({ linksSentByIds: [...linksSentByIds, metadata.actor] })),
  SuppliersReminded: (purchase, { data: { supplierIds } }) =>
    withTenderChange(purchase, ({ reminded }) => ({ reminded: [...reminded, ...supplierIds] })),
  BidOpeningAgreed: (purchase, { metadata }) =>
    withTenderChange(purchase, ({ openedByIds }) => ({ openedByIds: [...openedByIds, metadata.actor] })),
  NoBidReceived: (purchase, { data }) => withBidOnRecord(purchase, data.supplierId),
};
