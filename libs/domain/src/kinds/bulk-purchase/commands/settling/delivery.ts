// Goods arrive, are inspected by another person, and are shared among the members.
import {
  accept,
  Decimal,
  newIdOf,
  optional,
  quantityOf,
  quantitySchema,
  quantityToDecimal,
  described,
  type Quantity,
} from '@jointly/kernel';
import { requiresRole, coordinatorsOnly } from '../../../../authority';
import { secondPersonRefusal } from '../../../../framework/approval';
import { updateOrThrow, getOrThrow } from '../../../../framework/get-or-throw';
import { noSuch } from '../../../../framework/refusals';
import { idSchema, nameSchema, reasonSchema } from '../../../../framework/schemas';
import { maxMembersPerAppend, appendCount } from '../../../../parts/appends';
import { evidenceSchema } from '../../../../parts/evidence';
import { isNotBefore } from '../../../../parts/in-order';
import { quantityRefusal } from '../../../../parts/item';
import { inspectionFields, type BulkPurchaseEvent } from '../../events';
import { refusal } from '../../refusals';
import { changesWhoPays } from '../../rules/allocation';
import { closingEvents } from '../../rules/closing';
import { sumQuantities } from '../../rules/pricing';
import { everyMemberIsRecorded, isNotCalledOff, isOrdered, type PurchaseRule } from '../../rules/purchase';
import { totalAccepted, deliveryEvents, surplusGoods } from '../../rules/sharing';
import { withoutAcceptedGoods } from '../../state/evolve/settlement';
import type { Delivery, Purchase } from '../../state/purchase';
import { purchaseCommand } from '../purchase-command';

export const newDeliveryId = newIdOf('delivery');

/** Rejected goods can be replaced, so they do not count against the ordered quantity. */
const fitsTheOrder: PurchaseRule<{ readonly quantity: Quantity }> = (purchase, { data }) => {
  const invalidQuantity = quantityRefusal(purchase, data.quantity, 'quantity');
  if (invalidQuantity) return invalidQuantity;
  const most = quantityToDecimal(purchase.confirmation!.quantity).times(
    new Decimal(1).plus(purchase.terms.deliveryTolerance),
  );
  // The accepted quantity of each inspected delivery, and the whole quantity of the others.
  const counted = [...purchase.deliveries.values()].map(({ quantity, inspection }) => inspection?.accepted ?? quantity);
  return sumQuantities(counted).plus(data.quantity.value).lte(most) ? undefined : refusal('ABOVE_TOLERANCE');
};

export const RecordDelivery = purchaseCommand({
  type: 'RecordDelivery',
  mayBeRecordedLater: true,
  description:
    'A coordinator or a cluster development agent records that goods arrived: all of them, a part, or replacements for rejected ones. It takes two people.',
  fields: {
    quantity: described(quantitySchema, 'The quantity that arrived.'),
    reference: optional(nameSchema, 'The number of the delivery note.'),
    collection: optional(nameSchema, 'Where and when members collect it. They can read this.'),
    evidence: optional(evidenceSchema, 'The delivery note.'),
  },
  allowed: [requiresRole('COORDINATOR', 'CDA')],
  rules: [
    isNotCalledOff,
    isOrdered,
    isNotBefore(({ confirmation }: Purchase) => confirmation!.orderedAt),
    everyMemberIsRecorded,
    fitsTheOrder,
  ],
  allowedWhenClosed: true,
  decide: ({ id, data }, purchase) => {
    const delivery = { ...data, deliveryId: newDeliveryId(id), supplierId: purchase.confirmation!.supplierId };
    // `closingEvents` opens a closed purchase again, since these goods have to be inspected.
    return accept<BulkPurchaseEvent>(
      { type: 'DeliveryRecorded', data: delivery },
      ...closingEvents(withoutAcceptedGoods(purchase)),
    );
  },
});

interface InspectionInput {
  readonly deliveryId: string;
  readonly accepted: Quantity;
  readonly rejected: Quantity;
  readonly rejectionReason?: string;
}

/** The delivery must not be inspected yet, and the actor must not have recorded it. */
const mayBeInspectedByActor: PurchaseRule<InspectionInput> = ({ deliveries, delegates }, { data, actor }) => {
  const delivery = deliveries.get(data.deliveryId);
  if (!delivery) return noSuch('delivery', 'deliveryId');
  if (delivery.inspection) return refusal('ALREADY_INSPECTED');
  return secondPersonRefusal(actor, { by: delivery.recordedBy, delegates });
};

const isPossibleInspection: PurchaseRule<InspectionInput> = (purchase, { data }) => {
  const { accepted, rejected, rejectionReason } = data;
  const invalidQuantity =
    quantityRefusal(purchase, accepted, 'accepted', { zero: true }) ??
    quantityRefusal(purchase, rejected, 'rejected', { zero: true });
  if (invalidQuantity) return invalidQuantity;
  if (sumQuantities([accepted, rejected]).gt(getOrThrow(purchase.deliveries, data.deliveryId).quantity.value))
    return refusal('MORE_THAN_DELIVERED');
  if (quantityToDecimal(rejected).isZero() || rejectionReason) return undefined;
  return refusal('REASON_NEEDED');
};

/** Completes the delivery if everything that was ordered has arrived and no goods wait for inspection. */
export const InspectDelivery = purchaseCommand({
  type: 'InspectDelivery',
  description:
    'An inspector who did not record the delivery accepts and rejects quantities of it. When everything that was ordered has arrived, the last inspection completes the delivery. It takes two people.',
  fields: {
    deliveryId: described(idSchema, 'The delivery, by the id that it got when it was recorded.'),
    ...inspectionFields,
    remark: optional(reasonSchema, 'The inspector’s remark.'),
  },
  allowed: [requiresRole('INSPECTOR')],
  rules: [isOrdered, mayBeInspectedByActor, isPossibleInspection],
  decide: ({ data }, purchase) => {
    const { quantity, supplierId } = purchase.confirmation!;
    const deliveries = updateOrThrow(purchase.deliveries, data.deliveryId, { inspection: data });
    const arrived = sumQuantities([...deliveries.values()].map((delivery) => delivery.quantity));
    const isLast = !deliveries.some(isUninspected) && arrived.gte(quantity.value);
    return accept<BulkPurchaseEvent>(
      { type: 'DeliveryInspected', data: { ...data, supplierId } },
      ...(isLast ? deliveryCompletedEvents({ ...purchase, deliveries }, 'LAST_INSPECTION') : []),
    );
  },
});

const isInspected: PurchaseRule<{ readonly deliveryId: string }> = ({ deliveries }, { data }) => {
  const delivery = deliveries.get(data.deliveryId);
  if (!delivery) return noSuch('delivery', 'deliveryId');
  return delivery.inspection ? undefined : refusal('NOT_INSPECTED');
};

export const WithdrawInspection = purchaseCommand({
  type: 'WithdrawInspection',
  description:
    'An inspector takes back a wrong inspection. The goods have to be inspected again. One person is enough: a new inspection is needed before anything counts.',
  fields: {
    deliveryId: described(idSchema, 'The delivery, by the id that it got when it was recorded.'),
    reason: described(reasonSchema, 'What was wrong with the inspection.'),
  },
  allowed: [requiresRole('INSPECTOR')],
  rules: [isNotCalledOff, isInspected, everyMemberIsRecorded],
  allowedWhenClosed: true,
  decide: ({ data }, purchase) => {
    const { supplierId } = purchase.confirmation!;
    // `closingEvents` opens a closed purchase again, since the goods have to be inspected again.
    return accept<BulkPurchaseEvent>(
      { type: 'InspectionWithdrawn', data: { ...data, supplierId } },
      ...closingEvents(withoutAcceptedGoods(purchase)),
    );
  },
});

const isUninspected = ({ inspection }: Delivery): boolean => inspection === undefined;

/** `accepted` contains the members' quantities. It exists once the delivery is complete. */
const isIncomplete: PurchaseRule = ({ accepted }) => (accepted ? refusal('DELIVERY_COMPLETE') : undefined);

const nothingWaitsForInspection: PurchaseRule = ({ deliveries }) =>
  deliveries.some(isUninspected) ? refusal('UNINSPECTED_DELIVERY') : undefined;

export const DeclareDeliveryComplete = purchaseCommand({
  type: 'DeclareDeliveryComplete',
  description:
    'A coordinator completes a delivery although some goods are missing. What arrived is shared by the shortage rule. One person is enough: only inspected goods are billed.',
  allowed: coordinatorsOnly,
  rules: [isOrdered, isIncomplete, nothingWaitsForInspection],
  decide: (_command, purchase) => accept(...deliveryCompletedEvents(purchase, 'COORDINATOR')),
});

/**
 * Shares the accepted goods among the members, with one event for each. An append has a limited size, so
 * `ContinuePurchase` records the events that do not fit; `parts` is the number of appends.
 */
function deliveryCompletedEvents(purchase: Purchase, by: 'LAST_INSPECTION' | 'COORDINATOR'): BulkPurchaseEvent[] {
  const { purchaseId, item } = purchase;
  const accepted = totalAccepted(purchase);
  const members = deliveryEvents(purchase, accepted);
  const quantities = { accepted: quantityOf(accepted, item.unit), surplus: surplusGoods(purchase, accepted) };
  const again = changesWhoPays(purchase, accepted) && { sharesAgain: true as const };
  const data = { purchaseId, by, ...quantities, ...again, members: members.length, parts: appendCount(members) };
  return [{ type: 'DeliveryCompleted', data }, ...members.slice(0, maxMembersPerAppend())];
}
