// Another person inspects what arrived, and can correct or withdraw the inspection.
import { Type } from '@sinclair/typebox';
import { accept, optional, quantityToDecimal, described, type Quantity } from '@jointly/kernel';
import { requiresRole } from '../../../../authority';
import { secondPersonRefusal, replacedReason } from '../../../../framework/approval';
import { getOrThrow } from '../../../../framework/get-or-throw';
import { noSuch } from '../../../../framework/refusals';
import { idSchema, reasonSchema } from '../../../../framework/schemas';
import { quantityRefusal } from '../../../../parts/item';
import { inspectionFields, type BulkPurchaseEvent } from '../../events';
import { refusal } from '../../refusals';
import { closingEvents } from '../../rules/closing';
import { sumQuantities } from '../../rules/pricing';
import { everyMemberIsRecorded, isNotCalledOff, isOrdered, type PurchaseRule, isUnderway } from '../../rules/purchase';
import { totalAccepted } from '../../rules/sharing';
import { withoutAcceptedGoods, withInspection } from '../../state/evolve/settlement';
import type { Purchase } from '../../state/purchase';
import { requireConfirmation } from '../../state/required-parts';
import { purchaseCommand } from '../purchase-command';
import { deliveryCompletedEvents, isAllInspected, isUninspected } from './delivery';
import { enclosedInvoiceSchema, hasValidInvoice, withEnclosedInvoice } from './enclosed-invoice';
import { belowReturnedRefusal } from '../../rules/returns';

interface InspectionInput {
  readonly deliveryId: string;
  readonly accepted: Quantity;
  readonly rejected: Quantity;
  readonly rejectionReason?: string;
  readonly isCorrection?: boolean;
  readonly isLast?: boolean;
}

/**
 * Whether the command corrects an inspection. To find out which actions to offer, the server also runs rules with an
 * empty input, which throws when a field is read. `{ ...data }` copies the input, so that a missing field is undefined.
 */
const isCorrecting = ({ ...data }: InspectionInput): boolean => data.isCorrection === true;

/** A first inspection needs a purchase that is underway. A correction is also possible in a closed purchase. */
const isStillOpen: PurchaseRule<InspectionInput> = (purchase, command, known) =>
  isCorrecting(command.data)
    ? (isNotCalledOff(purchase, command, known) ?? everyMemberIsRecorded(purchase, command, known))
    : isUnderway(purchase, command, known);

/**
 * A first inspection needs an uninspected delivery, and a correction needs an inspected one. The inspector must not be
 * the person who recorded the delivery.
 */
const mayBeInspectedByActor: PurchaseRule<InspectionInput> = ({ deliveries, delegates }, { data, actor }) => {
  const delivery = deliveries.get(data.deliveryId);
  if (!delivery) return noSuch('delivery', 'deliveryId');
  if (delivery.inspection && !isCorrecting(data)) return refusal('ALREADY_INSPECTED');
  if (!delivery.inspection && isCorrecting(data)) return refusal('NOT_INSPECTED');
  return secondPersonRefusal(actor, { by: delivery.recordedBy, delegates });
};

const isPossibleInspection: PurchaseRule<InspectionInput> = (purchase, { data }) => {
  const { accepted, rejected, rejectionReason } = data;
  const invalidQuantity =
    quantityRefusal(purchase, accepted, 'accepted', { zero: true }) ??
    quantityRefusal(purchase, rejected, 'rejected', { zero: true });
  if (invalidQuantity) return invalidQuantity;
  const deliveredQuantity = getOrThrow(purchase.deliveries, data.deliveryId).quantity;
  if (sumQuantities([accepted, rejected]).gt(deliveredQuantity.value)) return refusal('MORE_THAN_DELIVERED');
  if (quantityToDecimal(rejected).isZero() || rejectionReason) return undefined;
  return refusal('REASON_NEEDED');
};

/**
 * Whether this inspection is the last one that is missing after a "recount": a delivery with accepted goods was
 * corrected (`wasAccepted`) when members had been billed already (`acceptedBefore`).
 */
const endsRecount = ({ acceptedBefore, deliveries }: Purchase, deliveryId: string): boolean =>
  acceptedBefore !== undefined &&
  getOrThrow(deliveries, deliveryId).wasAccepted === true &&
  !deliveries.delete(deliveryId).some(isUninspected);

const canBeLast: PurchaseRule<InspectionInput> = ({ deliveries }, { data }) =>
  data.isLast && deliveries.delete(data.deliveryId).some(isUninspected) ? refusal('UNINSPECTED_DELIVERY') : undefined;

const coversReturns: PurchaseRule<InspectionInput> = (purchase, { data }) => {
  const inspected = withInspection(purchase, data);
  return inspected.deliveries.some(isUninspected) ? undefined : belowReturnedRefusal(inspected);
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
    isCorrection: optional(Type.Boolean(), 'True to replace the delivery’s inspection. Members’ parts follow.'),
    isLast: optional(Type.Boolean(), 'True if missing goods will not come. What was accepted is then shared.'),
    invoice: optional(
      enclosedInvoiceSchema,
      'The invoice, if the inspector is a treasurer. It counts as by `recordInvoice`.',
    ),
  },
  allowed: [requiresRole('INSPECTOR')],
  rules: [
    isStillOpen,
    isOrdered,
    mayBeInspectedByActor,
    isPossibleInspection,
    canBeLast,
    coversReturns,
    hasValidInvoice,
  ],
  allowedWhenClosed: true,
  decide: (command, purchase, known) => {
    const { isCorrection, isLast, invoice: _, ...data } = command.data;
    const { purchaseId, deliveryId } = data;
    const inspection = { ...data, supplierId: requireConfirmation(purchase).supplierId };
    const purchaseAfter = withInspection(purchase, inspection);
    // A correction completes a delivery again that was complete before.
    const completesDelivery =
      isLast === true ||
      purchase.accepted !== undefined ||
      isAllInspected(purchaseAfter) ||
      endsRecount(purchase, deliveryId);
    const correctsQuantity = isCorrection === true && !totalAccepted(purchaseAfter).eq(totalAccepted(purchase));
    const events: BulkPurchaseEvent[] = [
      ...(isCorrection ? withdrawalEvents(purchase, { purchaseId, deliveryId, reason: replacedReason }) : []),
      { type: 'DeliveryInspected', data: inspection },
      ...(completesDelivery ? deliveryCompletedEvents(purchaseAfter, 'LAST_INSPECTION', { correctsQuantity }) : []),
    ];
    return accept(...withEnclosedInvoice(events, purchase, command, known));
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
  decide: ({ data }, purchase) => accept(...withdrawalEvents(purchase, data)),
});

/** Builds the events that withdraw an inspection. A closed purchase reopens, since the goods need a new inspection. */
const withdrawalEvents = (
  purchase: Purchase,
  data: Record<'purchaseId' | 'deliveryId' | 'reason', string>,
): BulkPurchaseEvent[] => [
  { type: 'InspectionWithdrawn', data: { ...data, supplierId: requireConfirmation(purchase).supplierId } },
  ...closingEvents(withoutAcceptedGoods(purchase)),
];
