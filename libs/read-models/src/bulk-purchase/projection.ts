// Computes the read model of bulk purchases from their events. It stores three kinds of document:
// - `purchases`: the details that all members share, such as offers, deliveries and invoices (purchase.ts)
// - `participants`: one member's own part, such as its demand and its costs (participants.ts)
// - `actions`: the purchase's entry in the list of joint actions (action.ts)
import {
  bulkPurchase,
  isAboutConfirmation,
  derivePurchasePhase,
  type BulkPurchaseEvent,
  type BulkPurchaseState,
} from '@jointly/domain';
import { parseStreamId } from '@jointly/kernel';
import { defineProjection, type Recorded, type StreamStates } from '@jointly/projections';
import { documentsUnchanged, applyFold, type FoldsInto } from '../documents';
import { toAction } from './action';
import {
  changesPrepayment,
  participantFolds,
  updateHandOut,
  updatePrepayment,
  updateWrongMember,
  updateReturned,
} from './participants';
import { purchaseFolds } from './purchase';
import { tables, type BulkPurchaseTables } from './tables';

/** What each type of event changes directly. The compiler refuses this table if a type is missing. */
const folds: FoldsInto<BulkPurchaseTables, BulkPurchaseEvent> = {
  ...purchaseFolds,
  ...participantFolds,
  HandedOutAsPlanned: ({ data: { purchaseId, members } }, { purchases, participants }) => {
    if (members.length === 0) purchases.update(purchaseId, { isCollected: true });
    for (const { enterpriseId } of members) participants.update([purchaseId, enterpriseId], { isCollected: true });
  },
  // These events need no fold of their own. What the read model shows of them is stored by the later steps of `fold`.
  ClusterCorrected: documentsUnchanged,
  TitleCorrected: documentsUnchanged,
  TextEdited: documentsUnchanged,
  DemandClosed: documentsUnchanged,
  SuppliersInvited: documentsUnchanged,
  InvitationApproved: documentsUnchanged,
  InvitationWithdrawn: documentsUnchanged,
  BidDeadlineMoved: documentsUnchanged,
  BidDeadlineMessageLost: documentsUnchanged,
  NewBidDeadlineTold: documentsUnchanged,
  BidderAnswered: documentsUnchanged,
  BidLinksSent: documentsUnchanged,
  SuppliersReminded: documentsUnchanged,
  BidOpeningAgreed: documentsUnchanged,
  NoBidReceived: documentsUnchanged,
  PoolProgressTold: documentsUnchanged,
  CommitmentsClosed: documentsUnchanged,
  PrepaymentChanged: documentsUnchanged,
  HandOutRecorded: documentsUnchanged,
  HandOutApproved: documentsUnchanged,
  HandOutRejected: documentsUnchanged,
  BulkPurchaseClosed: documentsUnchanged,
  BulkPurchaseReopened: documentsUnchanged,
};

/** The read model of bulk purchases: as lists show them, in full, and each member's own part. */
export const bulkPurchases = defineProjection({
  // The database file has this name. With another name, every server would fold all purchases again.
  name: 'action-board',
  foldVersion: 16,
  categories: [bulkPurchase.category],
  aggregates: [bulkPurchase],
  tables,
  fold(event: Recorded<BulkPurchaseEvent>, tables, { before, after }: StreamStates<BulkPurchaseState>) {
    // A command from a signed paper waits for a second person. The events of that wait change no purchase.
    if (isAboutConfirmation(event)) return;
    applyFold(folds, event, tables);
    // `before` and `after` are the purchase's states before and after the event.
    const purchaseId = parseStreamId(event.stream).id;
    const phase = derivePurchasePhase(after);
    if (derivePurchasePhase(before) !== phase) tables.purchases.update(purchaseId, { phaseSince: event.occurredAt });
    const isQualityEdited = event.type === 'TextEdited' && event.data.edited === 'SPECIFICATION';
    if (isQualityEdited && phase !== 'DRAFT')
      tables.purchases.update(purchaseId, { qualityEditedAt: event.occurredAt });
    const purchase = tables.purchases.getOrThrow(purchaseId);
    tables.actions.putLazily(purchaseId, () => toAction(event.association, after, purchase));
    if (event.type === 'MemberDeliveryShared') updateHandOut(event, tables, after);
    if (event.type === 'MemberCostAllocated') updateReturned(event, tables, after);
    if (event.type === 'PurchasePartMoved') updateWrongMember(event, tables);
    if (changesPrepayment(event)) updatePrepayment(event, tables, after);
  },
});
