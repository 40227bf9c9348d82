// The events of an order round from its opening until its order is placed and shared among the members, or until it is
// called off. A member's "basket" lists what that member wants to order.
import { Type, type Static } from '@sinclair/typebox';
import { defineEvent, described, enumSchema, named, optional, personal, quantityValueSchema } from '@jointly/kernel';
import {
  amountSchema,
  clusterIdSchema,
  currencySchema,
  enterpriseIdSchema,
  idSchema,
  instantSchema,
  integerBetween,
  listSchema,
  nameSchema,
  objectSchema,
  optionalFlag,
  personIdSchema,
  reasonSchema,
  shareSchema,
} from '../../../framework/schemas';
import { waiverField } from '../../../accounts/rules/waiver';
import { frozenDisclosure } from '../../../party-states/association/rules';
import { baselineBasisSchema } from '../../../joint-action/baseline';
import { consentSchema } from '../../../parts/evidence';
import { unitPriceSchema } from '../../../framework/price';
import { supplyTermsSchema, unprovenField, versionNumberSchema } from '../agreement/events';
import { articleCodeSchema } from '../price-list/article';
import { severalPlacesField } from './places';

export const ofRound = { roundId: idSchema };
export const ofMember = { ...ofRound, enterpriseId: enterpriseIdSchema };

/**
 * A large change is written to the log in several appends. This flag is on an append's last event if another follows.
 */
export const goesOn = optionalFlag();

export const collectionFields = {
  deliveryAt: optional(instantSchema, 'When the goods are expected.'),
  pickUp: optional(nameSchema, 'Where and when members collect their goods.'),
  deliveryAddress: optional(nameSchema, 'Where the supplier delivers, if that is not the place in `pickUp`.'),
};

export const roundFields = {
  agreementId: described(idSchema, 'The agreement, as `supplyAgreements` lists it.'),
  number: described(integerBetween(1, 1_000_000), 'Its number within the agreement, from 1.'),
  clusterId: described(clusterIdSchema, 'The cluster in whose figures it counts.'),
  closesAt: described(instantSchema, 'The deadline for baskets.'),
  ...collectionFields,
};

/**
 * The values that a round copies from its agreement and from the association's rules when it opens. Later changes there
 * don't affect the round, unless it takes newer prices.
 */
export const frozenFields = {
  reference: described(
    nameSchema,
    'The agreement’s code and the round’s number, such as MILL-17. The order has it too.',
  ),
  supplierId: described(idSchema, 'The supplier, as the register lists it.'),
  version: described(versionNumberSchema, 'The version of the agreement.'),
  priceListId: described(idSchema, 'The price list.'),
  terms: described(supplyTermsSchema, 'The terms of that version.'),
  basis: described(baselineBasisSchema, 'What its savings count as.'),
  ...unprovenField,
  currency: described(currencySchema, 'The currency of all its amounts, ISO 4217.'),
  disclosure: frozenDisclosure,
  fee: described(shareSchema, 'The association’s fee on goods and freight: "0.02" is 2 %.'),
  salesTax: optional(shareSchema, 'The tax on the fee, if the association is registered for tax.'),
};

export const OrderRoundOpened = defineEvent('OrderRoundOpened', 'An order round was opened.', {
  ...ofRound,
  title: nameSchema,
  ...roundFields,
  ...frozenFields,
  ...severalPlacesField,
  roundsAlike: optionalFlag('A withdrawn basket has no effect on which member gets an odd cent or unit.'),
});

export const RoundDeadlineChanged = defineEvent('RoundDeadlineChanged', 'The deadline for baskets was moved.', {
  ...ofRound,
  closesAt: instantSchema,
});

export const RoundCollectionChanged = defineEvent(
  'RoundCollectionChanged',
  'The day or the place for the goods of a round was changed.',
  { ...ofRound, ...collectionFields },
);

export const basketLineSchema = named(
  'BasketLine',
  'What a member wants of one article.',
  objectSchema({
    article: articleCodeSchema,
    quantity: described(quantityValueSchema, 'The quantity that it wants, in whole steps. It may be zero.'),
    most: optional(quantityValueSchema, 'The most that it accepts, to help fill a case. Absent for the quantity.'),
  }),
);
export type BasketLine = Static<typeof basketLineSchema>;

export const basketLinesSchema = listSchema(basketLineSchema, 200);

export const basketFields = {
  ...ofMember,
  lines: basketLinesSchema,
  /** The quantities at list prices. */
  goods: amountSchema,
  /** The most that the basket can cost without tax. */
  limit: amountSchema,
};

export const BasketSet = defineEvent('BasketSet', 'A member filled, changed or emptied its basket.', {
  ...basketFields,
  waiver: waiverField,
  consent: consentSchema,
  /** Set for an order by phone. If the member was told and did not object, the event's actor is the system. */
  byPhone: optionalFlag(),
});

export const PhoneOrderRecorded = defineEvent(
  'PhoneOrderRecorded',
  'An officer entered a basket that a member ordered by phone. It does not bind yet.',
  { wordId: idSchema, ...basketFields },
);

export const PhoneOrderTold = defineEvent(
  'PhoneOrderTold',
  'A member was sent a message about its order by phone, which binds a day later unless somebody rejects it.',
  {
    wordId: idSchema,
    ...ofRound,
    personId: personIdSchema,
    /** When the day to object began, if a delivery report was awaited first. */
    toldAt: optional(instantSchema),
  },
);

export const PhoneOrderMessageLost = defineEvent(
  'PhoneOrderMessageLost',
  'The message about an order by phone was reported as undelivered, so it does not make the order binding.',
  { wordId: idSchema, ...ofRound, personId: personIdSchema },
);

export const BasketDropped = defineEvent(
  'BasketDropped',
  'A basket was emptied, because its member left the association before the deadline.',
  ofMember,
);

export const BasketMoved = defineEvent(
  'BasketMoved',
  'A basket that was entered for another member was moved to this one, with its goods and its part of the freight.',
  {
    ...ofMember,
    fromEnterpriseId: enterpriseIdSchema,
    consent: consentSchema,
    /** The returned empties that follow. Absent up to 0.6, when they stayed, as did goods that awaited an answer. */
    empties: optional(Type.Array(objectSchema({ article: articleCodeSchema, quantity: quantityValueSchema }))),
  },
);

export const BasketsClosed = defineEvent('BasketsClosed', 'The deadline passed, and the baskets are binding.', ofRound);

export const BasketLeftOut = defineEvent('BasketLeftOut', 'A basket was left out of the order.', {
  ...ofMember,
  reason: personal(nameSchema, 'enterpriseId'),
});

const orderLineSchema = objectSchema({
  article: articleCodeSchema,
  quantity: quantityValueSchema,
  unitPrice: unitPriceSchema,
  /** The part of the quantity that no member accepts. */
  rest: quantityValueSchema,
});
export type OrderLine = Static<typeof orderLineSchema>;

export const orderFields = {
  ...ofRound,
  agreementId: idSchema,
  lines: Type.Array(orderLineSchema, { minItems: 1 }),
  goods: amountSchema,
  freight: amountSchema,
  total: amountSchema,
};

export const RoundOrderPlaced = defineEvent(
  'RoundOrderPlaced',
  'The order of a round was placed with the supplier.',
  orderFields,
);

export const ArticleAllotted = defineEvent('ArticleAllotted', 'One article was shared among the baskets.', {
  ...ofRound,
  article: articleCodeSchema,
  of: enumSchema('Allotted', 'What is shared.', { ORDER: 'What was ordered.', RECEIPT: 'What arrived.' }),
  shares: Type.Array(objectSchema({ enterpriseId: enterpriseIdSchema, quantity: quantityValueSchema })),
  /**
   * Set if members that are not in `shares` keep their earlier share. They left goods uncollected, and so get no late
   * goods.
   */
  othersStay: optionalFlag(),
  goesOn,
});

export const OrderRoundCancelled = defineEvent('OrderRoundCancelled', 'An order round was cancelled.', {
  ...ofRound,
  agreementId: idSchema,
  supplierId: idSchema,
  reason: personal(reasonSchema, 'supplierId'),
});

export const OrderRoundFailed = defineEvent(
  'OrderRoundFailed',
  'A round was not ordered within 14 days after its deadline, so its baskets bind nobody.',
  ofRound,
);
