// Events from members' commitments to the order, and later corrections of both. A "landed" price or cost includes
// freight and all other charges.
import { Type } from '@sinclair/typebox';
import { defineEvent, moneySchema, optional, quantitySchema, described } from '@jointly/kernel';
import { waiverField } from '../../../accounts/rules/waiver';
import { consentSchema } from '../../../parts/evidence';
import { unitPriceSchema } from '../../../framework/price';
import {
  countSchema,
  enterpriseIdSchema,
  idSchema,
  instantSchema,
  listSchema,
  nameSchema,
  objectSchema,
  oneOfSchema,
  optionalFlag,
  positiveIntegerSchema,
} from '../../../framework/schemas';
import { partsSchema } from '../../../parts/appends';
import { frozenBaselineSchema, termsVersionSchema, withdrawalFromPurchase, memberInPurchase } from './schemas';

/** The fields of a commitment, in the command, the event and the member's part of the purchase. */
export const commitmentFields = {
  quantity: described(quantitySchema, 'The quantity that it will buy.'),
  maximumLandedUnitPrice: described(
    unitPriceSchema,
    'The maximum that it will pay per unit, with all costs. If the price is higher, the member is released from its commitment.',
  ),
  termsVersion: described(termsVersionSchema, 'The version of the terms it consents to.'),
};

export const CommitmentMade = defineEvent(
  'CommitmentMade',
  'A member committed to a quantity, up to a maximum landed price per unit.',
  {
    ...memberInPurchase,
    ...commitmentFields,
    consent: consentSchema,
    /** What the member would pay alone for this quantity, by each verified baseline. */
    baselines: listSchema(frozenBaselineSchema, 10),
    /** The most that the member would pay with all costs, as things were when it committed. */
    estimatedCost: moneySchema,
    waiver: waiverField,
  },
);

export const CommitmentWithdrawn = defineEvent(
  'CommitmentWithdrawn',
  'A member withdrew its commitment before the deadline. This has no effect on its reliability.',
  withdrawalFromPurchase,
);

export const PurchasePartLapsed = defineEvent(
  'PurchasePartLapsed',
  'A member left the association before commitments closed. Its demand and its commitment no longer count.',
  memberInPurchase,
);

export const CommitmentsClosed = defineEvent(
  'CommitmentsClosed',
  'The commitment deadline passed. Members can no longer commit or withdraw.',
  { purchaseId: idSchema, thresholdMet: Type.Boolean() },
);

export const CommitmentReleased = defineEvent(
  'CommitmentReleased',
  'A member was released from its commitment: the landed price exceeded its maximum, or it had not paid what was asked before the order.',
  {
    ...memberInPurchase,
    maximumLandedUnitPrice: unitPriceSchema,
    reason: oneOfSchema(['ABOVE_MAXIMUM_PRICE', 'NOT_PREPAID']),
  },
);

export const PrepaymentChanged = defineEvent(
  'PrepaymentChanged',
  'What a member has to pay before the goods are ordered was changed. If less is asked than the member paid, it is owed the difference.',
  {
    ...memberInPurchase,
    itemId: idSchema,
    /** The change: above zero if the member has to pay more, below zero if less. */
    amount: moneySchema,
    dueAt: optional(instantSchema),
    /** Set if money has to be returned to further members, which the next decision does. */
    goesOn: optionalFlag(),
  },
);

export const PurchaseConfirmed = defineEvent(
  'PurchaseConfirmed',
  'The threshold was met and the goods were ordered, at the price tier that the commitments reach. For each commitment, a MemberShareConfirmed or CommitmentReleased follows.',
  {
    purchaseId: idSchema,
    offerId: idSchema,
    supplierId: idSchema,
    /** The number of the order. */
    reference: optional(nameSchema),
    quantity: quantitySchema,
    /** The numbers of members that are committed and released. */
    members: positiveIntegerSchema,
    released: countSchema,
    /** The number of appends in which the members' events are written. */
    parts: partsSchema,
    unitPrice: unitPriceSchema,
    /** Goods and charges together. */
    landedCost: moneySchema,
  },
);

export const MemberShareConfirmed = defineEvent(
  'MemberShareConfirmed',
  'A member’s part of the confirmed purchase, with its landed cost. The costs of all members add up to that of the purchase.',
  {
    ...memberInPurchase,
    quantity: quantitySchema,
    cost: moneySchema,
  },
);

export const CommitmentCorrected = defineEvent(
  'CommitmentCorrected',
  'A member’s quantity was corrected from a signed paper. Its maximum price stays. With zero, it has no order any more.',
  {
    ...memberInPurchase,
    was: quantitySchema,
    quantity: quantitySchema,
    consent: consentSchema,
    baselines: listSchema(frozenBaselineSchema, 10),
    estimatedCost: moneySchema,
  },
);

export const PurchasePartMoved = defineEvent(
  'PurchasePartMoved',
  'A demand or an order that was entered for another member was moved to this one. A hand-out moves with the whole order, and costs are shared again. Events of their own state both members’ new quantities.',
  { ...memberInPurchase, fromEnterpriseId: enterpriseIdSchema, quantity: quantitySchema, consent: consentSchema },
);

export const LeftoverGoodsGiven = defineEvent(
  'LeftoverGoodsGiven',
  'A member without an order takes accepted goods that nobody has ordered. A CommitmentMade follows, and costs are shared again.',
  { ...memberInPurchase, quantity: quantitySchema, consent: consentSchema },
);

export const PurchaseOrderCorrected = defineEvent(
  'PurchaseOrderCorrected',
  'The order followed a corrected commitment, at the price tier that it now reaches.',
  {
    purchaseId: idSchema,
    quantity: quantitySchema,
    unitPrice: unitPriceSchema,
    landedCost: moneySchema,
    /** The landed cost of each member's part, in minor units. */
    costs: listSchema(objectSchema({ enterpriseId: enterpriseIdSchema, minor: countSchema }), 2000),
  },
);

export const PurchaseFailed = defineEvent('PurchaseFailed', 'The purchase failed and binds nobody.', {
  purchaseId: idSchema,
  reason: oneOfSchema([
    'THRESHOLD_NOT_MET',
    'NO_AWARD',
    'MINIMUM_ORDER_NOT_REACHED',
    'DIRECT_AWARD_LIMIT_EXCEEDED',
    'NOT_CONFIRMED_IN_TIME',
  ]),
  committedQuantity: quantitySchema,
  committedMembers: countSchema,
});
