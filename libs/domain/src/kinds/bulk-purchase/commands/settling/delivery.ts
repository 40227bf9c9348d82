// Records deliveries of the ordered goods. Once all goods have arrived and are inspected, the delivery is complete, and
// the accepted goods are shared among the members. `purchase.accepted` then has each member's quantity.
import {
  accept,
  Decimal,
  defineIdKind,
  earliest,
  optional,
  quantityFromDecimal,
  quantitySchema,
  quantityToDecimal,
  described,
  type Command,
  sumDecimalsBy,
  ifSet,
} from '@jointly/kernel';
import { requiresRole, coordinatorsOnly } from '../../../../authority';
import { noSuch } from '../../../../framework/refusals';
import { idSchema, nameSchema } from '../../../../framework/schemas';
import { maxMembersPerAppend, appendCount } from '../../../../parts/appends';
import { evidenceSchema } from '../../../../parts/evidence';
import { isNotBefore } from '../../../../joint-action/in-order';
import { quantityRefusal } from '../../../../parts/item';
import { type BulkPurchaseEvent } from '../../events';
import { refusal } from '../../refusals';
import { changesWhoPays } from '../../rules/allocation';
import { closingEvents } from '../../rules/closing';
import { sumQuantities } from '../../rules/pricing';
import {
  deliveryIsIncomplete,
  everyMemberIsRecorded,
  isNotCalledOff,
  isOrdered,
  type PurchaseRule,
  correctedId,
  type Correcting,
} from '../../rules/purchase';
import { totalAccepted, deliveryEvents, calculateSurplusGoods } from '../../rules/sharing';
import { hasAcceptedGoods, withDelivery } from '../../state/evolve/settlement';
import type { Delivery, Purchase } from '../../state/purchase';
import { requireConfirmation } from '../../state/required-parts';
import { purchaseCommand } from '../purchase-command';
import { freeQuantityField } from '../../events/schemas';
import { changesFreeGoods, countPayable, fillsOrdersField } from '../../rules/free-goods';
import { belowReturnedRefusal } from '../../rules/returns';
import { followArrival } from '../../rules/trade-day';

export const newDeliveryId = defineIdKind('delivery');

type DeliveryInput = Correcting & Pick<Delivery, 'quantity' | 'freeQuantity'>;

/** An inspection still holds after a correction if the quantity stays the same, or becomes the inspected quantity. */
function inspectionHolds({ quantity, freeQuantity, inspection }: Delivery, correction: DeliveryInput): boolean {
  if (!inspection || freeQuantity?.value !== correction.freeQuantity?.value) return false;
  const { value } = correction.quantity;
  const inspectedQuantity = sumQuantities([inspection.accepted, inspection.rejected]);
  return value === quantity.value || (inspectedQuantity.gt(0) && inspectedQuantity.eq(value));
}

/**
 * All deliveries together must not exceed the order plus its tolerance. Rejected goods can be replaced, so they do not
 * count. Nor do free goods.
 */
const fitsTheOrder: PurchaseRule<DeliveryInput> = (purchase, { data }) => {
  const isCorrection = data.corrects !== undefined;
  const invalidQuantity = quantityRefusal(purchase, data.quantity, 'quantity', { zero: isCorrection });
  if (invalidQuantity) return invalidQuantity;
  const orderedQuantity = quantityToDecimal(requireConfirmation(purchase).quantity);
  const maximum = orderedQuantity.times(new Decimal(1).plus(purchase.terms.deliveryTolerance));
  // An inspected delivery counts with its accepted quantity, and any other with its whole quantity.
  const otherDeliveries = [...purchase.deliveries.delete(data.corrects ?? '').values()];
  const correctedDelivery = purchase.deliveries.get(data.corrects ?? '');
  const keptInspection =
    correctedDelivery && inspectionHolds(correctedDelivery, data) ? correctedDelivery.inspection : undefined;
  const total = sumDecimalsBy(
    [...otherDeliveries, { ...data, ...ifSet({ inspection: keptInspection }) }],
    countPayable,
  );
  return total.lte(maximum) ? undefined : refusal('ABOVE_TOLERANCE');
};

const hasValidFreePart: PurchaseRule<DeliveryInput> = (purchase, { data: { quantity, freeQuantity } }) => {
  if (!freeQuantity) return undefined;
  if (quantityToDecimal(freeQuantity).gt(quantity.value))
    return refusal('FREE_ABOVE_DELIVERED', { field: 'freeQuantity' });
  return quantityRefusal(purchase, freeQuantity, 'freeQuantity', { zero: true });
};

/**
 * A correction must name an existing delivery. It can't set the quantity to zero if goods were accepted, since one
 * person alone could then make them disappear.
 */
const canBeCorrected: PurchaseRule<DeliveryInput> = ({ deliveries }, { data }) => {
  const corrects = correctedId(data);
  if (corrects === undefined) return undefined;
  const delivery = deliveries.get(corrects);
  if (!delivery) return noSuch('delivery', 'corrects');
  return data.quantity.value === '0' && hasAcceptedGoods(delivery) ? refusal('DELIVERY_ACCEPTED') : undefined;
};

/**
 * Returns what a correction keeps of the corrected delivery. The time of arrival stays unless the command names one.
 * The inspection stays if it still holds.
 */
function keptFields(correctedDelivery: Delivery, { data, now, occurredAt }: Command<DeliveryInput>) {
  const namesNoTime = occurredAt === now;
  const keepsInspection = inspectionHolds(correctedDelivery, data);
  return {
    ...(namesNoTime && { arrivedAt: correctedDelivery.arrivedAt }),
    ...(keepsInspection && { keepsInspection: true as const }),
  };
}

/** Officers may call the supplier first, and confirm the purchase when the goods have arrived. */
function findEarliestArrival(purchase: Purchase) {
  const { knownPrice, openedAt, terms } = purchase;
  return knownPrice ? openedAt : earliest(requireConfirmation(purchase).orderedAt, terms.commitmentsCloseAt);
}

export const RecordDelivery = purchaseCommand({
  type: 'RecordDelivery',
  mayBeRecordedLater: true,
  description:
    'A coordinator or a cluster development agent records that goods arrived: all of them, a part, or replacements for rejected ones. A delivery that is corrected to another quantity is inspected again. It takes two people.',
  fields: {
    quantity: described(quantitySchema, 'The quantity that arrived.'),
    freeQuantity: freeQuantityField,
    reference: optional(nameSchema, 'The number of the delivery note.'),
    collection: optional(nameSchema, 'Where and when members collect it. They can read this.'),
    evidence: optional(evidenceSchema, 'The delivery note.'),
    corrects: optional(
      idSchema,
      'A delivery that was entered wrongly. A quantity of zero withdraws it. Without `occurredAt`, its time stays.',
    ),
  },
  allowed: [requiresRole('COORDINATOR', 'CDA')],
  rules: [
    isNotCalledOff,
    isOrdered,
    isNotBefore(findEarliestArrival),
    everyMemberIsRecorded,
    canBeCorrected,
    fitsTheOrder,
    hasValidFreePart,
  ],
  allowedWhenClosed: true,
  decide: (command, purchase) => {
    const { id, data, actor, occurredAt } = command;
    const correctedDelivery = purchase.deliveries.get(data.corrects ?? '');
    const delivery = {
      ...data,
      ...(correctedDelivery && keptFields(correctedDelivery, command)),
      // If the time of arrival is corrected, the bills that were dated by it move too.
      ...(data.corrects && occurredAt !== command.now && followArrival(purchase, data.corrects, occurredAt)),
      // Marks free goods that first make up for what is missing of members' orders.
      ...fillsOrdersField(purchase, data),
      deliveryId: newDeliveryId(id),
      supplierId: requireConfirmation(purchase).supplierId,
    };
    const purchaseAfter = withDelivery(purchase, delivery, actor, occurredAt);
    // `closingEvents` opens a closed purchase again, since these goods have to be inspected.
    const events: BulkPurchaseEvent[] = [{ type: 'DeliveryRecorded', data: delivery }, ...closingEvents(purchaseAfter)];
    const completesDelivery = !purchaseAfter.accepted && isAllInspected(purchaseAfter);
    if (completesDelivery) events.push(...deliveryCompletedEvents(purchaseAfter, 'LAST_INSPECTION'));
    return accept<BulkPurchaseEvent>(...events);
  },
});

export const isUninspected = ({ inspection }: Delivery): boolean => inspection === undefined;

/** Whether everything that was ordered has arrived, and no goods wait for inspection. */
export function isAllInspected({ deliveries, confirmation }: Purchase): boolean {
  const arrivedQuantity = sumDecimalsBy([...deliveries.values()], ({ quantity, freeQuantity }) =>
    countPayable({ quantity, freeQuantity }),
  );
  return (
    confirmation !== undefined && !deliveries.some(isUninspected) && arrivedQuantity.gte(confirmation.quantity.value)
  );
}

const nothingWaitsForInspection: PurchaseRule = ({ deliveries }) =>
  deliveries.some(isUninspected) ? refusal('UNINSPECTED_DELIVERY') : undefined;

export const DeclareDeliveryComplete = purchaseCommand({
  type: 'DeclareDeliveryComplete',
  description:
    'A coordinator completes a delivery although some goods are missing. What arrived is shared by the shortage rule. One person is enough: only inspected goods are billed.',
  allowed: coordinatorsOnly,
  rules: [isOrdered, deliveryIsIncomplete, nothingWaitsForInspection, belowReturnedRefusal],
  decide: (_command, purchase) => accept(...deliveryCompletedEvents(purchase, 'COORDINATOR')),
});

/**
 * Builds the events that complete the delivery and share the accepted goods, with one event for each member. One append
 * to the log has a limited size, so `ContinuePurchase` records the events that do not fit. `parts` is the number of
 * appends. `correctsQuantity` says that invoices were shared by a wrong quantity, and have to be shared again.
 */
export function deliveryCompletedEvents(
  purchase: Purchase,
  by: 'LAST_INSPECTION' | 'COORDINATOR',
  { correctsQuantity = false } = {},
): BulkPurchaseEvent[] {
  const { purchaseId, item, acceptedBefore } = purchase;
  const accepted = totalAccepted(purchase);
  const memberEvents = deliveryEvents(purchase, accepted);
  const quantities = {
    accepted: quantityFromDecimal(accepted, item.unit),
    surplus: calculateSurplusGoods(purchase, accepted),
  };
  // `acceptedBefore` is the quantity for which members were billed before a delivery or an inspection was corrected.
  const isRecounted = acceptedBefore !== undefined && !accepted.eq(acceptedBefore.value);
  const sharesAgain =
    correctsQuantity || isRecounted || changesWhoPays(purchase, accepted) || changesFreeGoods(purchase);
  const data = {
    purchaseId,
    by,
    ...quantities,
    ...(sharesAgain && { sharesAgain: true as const }),
    members: memberEvents.length,
    parts: appendCount(memberEvents),
  };
  return [{ type: 'DeliveryCompleted', data }, ...memberEvents.slice(0, maxMembersPerAppend())];
}
