import { difference, union } from 'es-toolkit';
import type { EventOf } from '@jointly/kernel';
import type { FoldTable } from '../../../framework/fold-table';
import type { BulkPurchaseState, Purchase } from '../state/purchase';
import type * as tenderEvents from './events';
import { isLastDay, type Tender } from './tender';

// How the events about sealed bids change a purchase's `tender`, which is its latest invitation to suppliers.

const withTenderChange = (purchase: Purchase, change: (tender: Tender) => Partial<Tender>): Purchase =>
  purchase.tender ? { ...purchase, tender: { ...purchase.tender, ...change(purchase.tender) } } : purchase;

/**
 * Notes that the log contains this supplier's bid, or that the supplier sent none. The bids count as sealed until this
 * is so for every invited supplier.
 */
export const withBidOnRecord = (purchase: Purchase, supplierId: string): Purchase =>
  withTenderChange(purchase, ({ opened }) => ({ opened: [...opened, supplierId] }));

/**
 * Removes these suppliers from those that have not been told of a moved deadline (`move.untold`). Reminders and links
 * name the deadline too, so they count as telling.
 */
const markTold = ({ move }: Tender, supplierIds: readonly string[]): Partial<Tender> =>
  move ? { move: { ...move, untold: difference(move.untold, supplierIds) } } : {};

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
  BidDeadlineMoved: (purchase, { data: { closesAt }, occurredAt: at }) =>
    withTenderChange(purchase, ({ supplierIds: untold, linksSentByIds, move }) => {
      const wereLinksSent = linksSentByIds.length > 1 || move?.wereLinksSent === true;
      return { closesAt, linksSentByIds: [], reminded: [], move: { at, wereLinksSent, untold } };
    }),
  // On the last day, this also serves as the reminder.
  NewBidDeadlineTold: (purchase, { data: { supplierIds }, occurredAt }) =>
    withTenderChange(purchase, (tender) => ({
      ...markTold(tender, supplierIds),
      ...(isLastDay(tender, occurredAt) && { reminded: [...tender.reminded, ...supplierIds] }),
    })),
  BidDeadlineMessageLost: (purchase, { data: { supplierIds } }) =>
    withTenderChange(purchase, ({ move }) =>
      move ? { move: { ...move, untold: union(move.untold, supplierIds) } } : {},
    ),
  BidderAnswered: (purchase, { data: { question, answer } }) =>
    withTenderChange(purchase, ({ answers }) => ({ answers: [...answers, { question, answer }] })),
  BidLinksSent: (purchase, { metadata }) =>
    withTenderChange(purchase, (tender) => ({
      linksSentByIds: [...tender.linksSentByIds, metadata.actor],
      // With the second half, suppliers have the whole link, which names the deadline.
      ...(tender.linksSentByIds.length > 0 && markTold(tender, tender.supplierIds)),
    })),
  SuppliersReminded: (purchase, { data: { supplierIds } }) =>
    withTenderChange(purchase, (tender) => ({
      reminded: [...tender.reminded, ...supplierIds],
      ...markTold(tender, supplierIds),
    })),
  BidOpeningAgreed: (purchase, { metadata }) =>
    withTenderChange(purchase, ({ openedByIds }) => ({ openedByIds: [...openedByIds, metadata.actor] })),
  NoBidReceived: (purchase, { data }) => withBidOnRecord(purchase, data.supplierId),
};
