import type { EventOf } from '@jointly/kernel';
import type { FoldTable } from '../../../framework/fold-table';
import type { BulkPurchaseState, Purchase } from '../state/purchase';
import type * as tenderEvents from './events';
import type { Tender } from './tender';

const withTenderChange =
  (change: (tender: Tender) => Partial<Tender>) =>
  (purchase: Purchase): Purchase =>
    purchase.tender ? { ...purchase, tender: { ...purchase.tender, ...change(purchase.tender) } } : purchase;

/**
 * Notes that the log contains this supplier's bid, or that the supplier sent none. The bids count as sealed until this
 * is so for every invited supplier.
 */
export const withBidOnRecord = (supplierId: string) =>
  withTenderChange(({ opened }) => ({ opened: [...opened, supplierId] }));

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
    withTenderChange(() => ({ approvedById: metadata.actor, approvedAt }))(purchase),
  InvitationWithdrawn: ({ tender: _, ...purchase }) => purchase,
  BidderAnswered: (purchase, { data: { question, answer } }) =>
    withTenderChange(({ answers }) => ({ answers: [...answers, { question, answer }] }))(purchase),
  BidLinksSent: (purchase, { metadata }) =>
    withTenderChange(({ linksSentByIds }) => ({ linksSentByIds: [...linksSentByIds, metadata.actor] }))(purchase),
  SuppliersReminded: (purchase, { data: { supplierIds } }) =>
    withTenderChange(({ reminded }) => ({ reminded: [...reminded, ...supplierIds] }))(purchase),
  BidOpeningAgreed: (purchase, { metadata }) =>
    withTenderChange(({ openedByIds }) => ({ openedByIds: [...openedByIds, metadata.actor] }))(purchase),
  NoBidReceived: (purchase, { data }) => withBidOnRecord(data.supplierId)(purchase),
};
