import {
  AwardDirectly,
  BuyAtKnownPrice,
  DeclareBaseline,
  InspectDelivery,
  newBaselineId,
  newDeliveryId,
  newHandOutId,
  newInvoiceId,
  newOfferId,
  OpenBulkPurchase,
  OpenBulkPurchaseAgain,
  RecordDelivery,
  RecordHandOut,
  RecordInvoice,
  RecordOffer,
  VoidInvoice,
  WithdrawInspection,
} from '@jointly/domain';
import { bulkPurchaseShape } from '@jointly/read-models';
import { idOfStream, mutation } from '../../core/commands/mutation';
import { mutationInCluster } from '../parties/first-cluster.mutations';
import type { Part } from '../../core/commands/parts';
import { changedEntity } from '../../core/commands/payload';
import { openAndInvite } from './open-again';
import { unlessCounted } from '../recorded-action/repeats/refusing';
import { withSupplyingMember } from './known-price';

export const returns = [changedEntity(bulkPurchaseShape)];

// The input names only the offer, delivery or invoice. The server looks up the purchase's id, and adds it to the
// command as the field that `follows` names.
const offerPart: Part = { field: 'offerId', follows: ['purchaseId'] };
const deliveryPart: Part = { field: 'deliveryId', follows: ['purchaseId'] };
const invoicePart: Part = { field: 'invoiceId', follows: ['purchaseId'] };

/** The mutations that need options. The other commands of a purchase get theirs from `@RegisterCommands`. */
export const purchaseMutations = [
  mutationInCluster(OpenBulkPurchase, { returns, creates: ['purchaseId', idOfStream] }),
  mutationInCluster(BuyAtKnownPrice, {
    returns,
    creates: ['purchaseId', idOfStream],
    omit: [],
    normalize: withSupplyingMember,
  }),
  mutation(OpenBulkPurchaseAgain, { returns, creates: ['purchaseId', idOfStream], handle: openAndInvite }),

  mutation(DeclareBaseline, { returns, creates: ['baselineId', newBaselineId] }),

  mutation(RecordOffer, { returns, creates: ['offerId', newOfferId] }),
  mutation(AwardDirectly, { returns, part: offerPart }),

  mutation(RecordDelivery, { returns, creates: ['deliveryId', newDeliveryId] }),
  mutation(InspectDelivery, { returns, part: deliveryPart, handle: unlessCounted(InspectDelivery) }),
  mutation(WithdrawInspection, { returns, part: deliveryPart }),
  mutation(RecordHandOut, { returns, creates: ['handOutId', newHandOutId] }),

  mutation(RecordInvoice, { returns, creates: ['invoiceId', newInvoiceId], handle: unlessCounted(RecordInvoice) }),
  mutation(VoidInvoice, { returns, part: invoicePart }),
];
