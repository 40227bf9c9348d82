// Events from the arrival of a purchase's goods until they are shared among the members.
import { defineEvent, optional, personal, quantitySchema, described } from '@jointly/kernel';
import { evidenceAbout } from '../../../parts/evidence';
import {
  idSchema,
  instantSchema,
  nameSchema,
  oneOfSchema,
  optionalFlag,
  positiveIntegerSchema,
  reasonSchema,
} from '../../../framework/schemas';
import { partsSchema } from '../../../parts/appends';
import { rejectionReasonSchema, memberInPurchase, deliveredGoodsFields, freeQuantityField } from './schemas';
import { movedDaysField } from '../../../accounts/settlement/moved-days';

/** The fields of an inspection, in the command, the event and the purchase. */
export const inspectionFields = {
  accepted: described(quantitySchema, 'The accepted quantity.'),
  rejected: described(quantitySchema, 'The rejected quantity.'),
  rejectionReason: optional(rejectionReasonSchema, 'Why goods are rejected. Required if any are.'),
};

export const DeliveryRecorded = defineEvent(
  'DeliveryRecorded',
  'Goods arrived, all or a part of them. A delivery that was complete is open again.',
  {
    purchaseId: idSchema,
    deliveryId: idSchema,
    ...deliveredGoodsFields,
    reference: optional(nameSchema),
    collection: optional(nameSchema, 'Where and when members collect it.'),
    corrects: optional(idSchema, 'The delivery that it replaces. With a quantity of zero, that one is withdrawn.'),
    arrivedAt: optional(instantSchema, 'For a correction that keeps the time of the corrected delivery: that time.'),
    correctsTime: optionalFlag('Savings and participation move to the time of this correction.'),
    ...movedDaysField,
    keepsInspection: optionalFlag('The inspection of the corrected delivery still holds, so members’ parts stay.'),
    supplierId: idSchema,
    evidence: optional(evidenceAbout('supplierId')),
  },
);

export const DeliveryInspected = defineEvent(
  'DeliveryInspected',
  'An inspector who did not record the delivery accepted and rejected quantities of it.',
  {
    purchaseId: idSchema,
    deliveryId: idSchema,
    supplierId: idSchema,
    ...inspectionFields,
    remark: optional(personal(reasonSchema, 'supplierId')),
  },
);

export const InspectionWithdrawn = defineEvent(
  'InspectionWithdrawn',
  'An inspection was taken back. The goods have to be inspected again.',
  {
    purchaseId: idSchema,
    deliveryId: idSchema,
    supplierId: idSchema,
    reason: personal(reasonSchema, 'supplierId'),
  },
);

export const DeliveryCompleted = defineEvent(
  'DeliveryCompleted',
  'The delivery is complete, and the accepted goods are shared among the members by the shortage rule. A MemberDeliveryShared follows for each member.',
  {
    purchaseId: idSchema,
    by: oneOfSchema(['LAST_INSPECTION', 'COORDINATOR']),
    accepted: quantitySchema,
    /** The accepted quantity above all commitments, which is taken by the surplus rule. */
    surplus: quantitySchema,
    sharesAgain: optionalFlag('Invoices that were shared by other quantities are shared again by these.'),
    members: positiveIntegerSchema,
    parts: partsSchema,
  },
);

export const MemberDeliveryShared = defineEvent(
  'MemberDeliveryShared',
  'What a member receives of the accepted goods: its part by the shortage rule, or what a hand-out states.',
  { ...memberInPurchase, quantity: quantitySchema, freeQuantity: freeQuantityField },
);
