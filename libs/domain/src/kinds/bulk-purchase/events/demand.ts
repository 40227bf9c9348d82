import { Type } from '@sinclair/typebox';
import { defineEvent, optional, personal, quantitySchema, described } from '@jointly/kernel';
import { consentSchema } from '../../../parts/evidence';
import { unitPriceSchema } from '../../../framework/price';
import { enterpriseIdSchema, idSchema, oneOfSchema, reasonSchema } from '../../../framework/schemas';
import { declineReasonSchema } from '../../../parts/decline-reason';
import { termsVersionSchema } from './schemas';

export const EnterpriseInvited = defineEvent(
  'EnterpriseInvited',
  'A member was invited to take part in the purchase.',
  { purchaseId: idSchema, enterpriseId: enterpriseIdSchema },
);

export const InvitationDeclined = defineEvent('InvitationDeclined', 'An invited member declined, with a reason.', {
  purchaseId: idSchema,
  enterpriseId: enterpriseIdSchema,
  reason: declineReasonSchema,
  consent: consentSchema,
});

/** The fields of a demand, in the command, the event and the member's part of the purchase. */
export const demandFields = {
  quantity: described(quantitySchema, 'The quantity that it intends to buy.'),
  flexibleMaximum: optional(
    quantitySchema,
    'The quantity up to which it would buy more if that reaches a better price.',
  ),
  maximumUnitPrice: optional(unitPriceSchema, 'The maximum landed price per unit that it would pay. Not binding.'),
  termsVersion: described(termsVersionSchema, 'The version of the terms it consents to.'),
};

const demand = { purchaseId: idSchema, enterpriseId: enterpriseIdSchema, ...demandFields, consent: consentSchema };

export const DemandRegistered = defineEvent(
  'DemandRegistered',
  'A member stated what it intends to buy. This is not a commitment.',
  demand,
);

export const DemandRevised = defineEvent(
  'DemandRevised',
  'A member changed its demand, or renewed it under new terms.',
  demand,
);

export const DemandWithdrawn = defineEvent('DemandWithdrawn', 'A member withdrew its demand.', {
  purchaseId: idSchema,
  enterpriseId: enterpriseIdSchema,
  reason: personal(reasonSchema, 'enterpriseId'),
  consent: consentSchema,
});

export const DemandClosed = defineEvent('DemandClosed', 'A coordinator closed the demand, or its deadline passed.', {
  purchaseId: idSchema,
  by: oneOfSchema(['COORDINATOR', 'DEADLINE']),
  quantity: quantitySchema,
  members: Type.Integer({ minimum: 0 }),
});
