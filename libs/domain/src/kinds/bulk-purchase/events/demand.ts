// Events about invitations and demands. A demand is the quantity that a member intends to buy, and binds nobody.
import { defineEvent, optional, quantitySchema, described } from '@jointly/kernel';
import { consentSchema } from '../../../parts/evidence';
import { unitPriceSchema } from '../../../framework/price';
import { countSchema, idSchema, oneOfSchema } from '../../../framework/schemas';
import { declineReasonSchema } from '../../../parts/decline-reason';
import { termsVersionSchema, withdrawalFromPurchase, memberInPurchase } from './schemas';

export const EnterpriseInvited = defineEvent(
  'EnterpriseInvited',
  'A member was invited to take part in the purchase.',
  memberInPurchase,
);

export const InvitationDeclined = defineEvent('InvitationDeclined', 'An invited member declined, with a reason.', {
  ...memberInPurchase,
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

const demand = { ...memberInPurchase, ...demandFields, consent: consentSchema };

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

export const DemandWithdrawn = defineEvent('DemandWithdrawn', 'A member withdrew its demand.', withdrawalFromPurchase);

export const DemandClosed = defineEvent('DemandClosed', 'A coordinator closed the demand, or its deadline passed.', {
  purchaseId: idSchema,
  by: oneOfSchema(['COORDINATOR', 'DEADLINE']),
  quantity: quantitySchema,
  members: countSchema,
});
