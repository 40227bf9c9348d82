// Events of a hand-out: what members really took, where that differs from their part by the shortage rule.
import { defineEvent, defineInertEvent, described, named, optional, personal, quantitySchema } from '@jointly/kernel';
import {
  idSchema,
  listSchema,
  memberIdSchema,
  objectSchema,
  positiveIntegerSchema,
  reasonSchema,
} from '../../../framework/schemas';
import { evidenceAbout } from '../../../parts/evidence';
import { partsSchema } from '../../../parts/appends';

export const takenSchema = listSchema(
  named(
    'QuantityTaken',
    'What one member took.',
    objectSchema({
      enterpriseId: memberIdSchema,
      quantity: described(quantitySchema, 'All that it took. It can be zero.'),
    }),
  ),
  2_000,
);

export const HandOutRecorded = defineEvent(
  'HandOutRecorded',
  'Somebody recorded what members really took. Members that it does not name take their planned part. It counts once another person approves it.',
  { purchaseId: idSchema, handOutId: idSchema, members: takenSchema, evidence: optional(evidenceAbout('purchaseId')) },
);

export const HandOutApproved = defineEvent(
  'HandOutApproved',
  'Another person approved a hand-out, which replaces the earlier one. A MemberDeliveryShared follows for each member, and costs that were shared already are shared again.',
  {
    purchaseId: idSchema,
    handOutId: idSchema,
    accepted: described(quantitySchema, 'The accepted quantity. The hand-out holds as long as this stays the same.'),
    surplus: described(quantitySchema, 'The part of it that no member took.'),
    members: positiveIntegerSchema,
    parts: partsSchema,
  },
);

export const HandOutRejected = defineEvent('HandOutRejected', 'A hand-out was rejected. Nothing changes.', {
  purchaseId: idSchema,
  handOutId: idSchema,
  reason: personal(reasonSchema, 'purchaseId'),
});

export const HandedOutAsPlanned = defineInertEvent(
  'HandedOutAsPlanned',
  'Members took their planned parts. No bill changes, so nobody approves it.',
  {
    purchaseId: idSchema,
    handOutId: idSchema,
    members: described(takenSchema, 'Those who took their parts. Empty if all did.'),
    evidence: optional(evidenceAbout('purchaseId')),
  },
);
