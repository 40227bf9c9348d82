// The events about what a round did not plan. An "extra" is an article that is not on the price list, or has another
// price. A member may be asked to confirm goods that it took, and a second officer has to accept such prices before a
// billing.
import { Type, type Static } from '@sinclair/typebox';
import { defineEvent, described, enumSchema, moneySchema, optional, quantityValueSchema } from '@jointly/kernel';
import { unitPriceSchema } from '../../../framework/price';
import {
  enterpriseIdSchema,
  idSchema,
  listSchema,
  objectSchema,
  optionalFlag,
  personIdSchema,
} from '../../../framework/schemas';
import { consentSchema } from '../../../parts/evidence';
import { articleCodeSchema, articleSchema } from '../price-list/article';
import { articleQuantitySchema } from './billing';
import { ofMember, ofRound } from './ordering';

const extraSourceSchema = enumSchema('ExtraSource', 'Where goods at a price of their own come from.', {
  DELIVERY: 'The supplier delivered them with this round, and invoices them.',
  LEFTOVERS: 'They are leftovers of a listed article in this round.',
  SHELF: 'They were paid for earlier, such as the leftovers of an earlier round.',
});

const { name, unit, unitDecimals, taxRate, deposit, depositTaxRate } = articleSchema.properties;

export const extraFields = {
  code: described(articleCodeSchema, 'Its code, by which hand-outs, empties and invoices name it.'),
  source: extraSourceSchema,
  basedOn: optional(articleCodeSchema, 'The listed article that it is, at another price.'),
  name,
  unit,
  unitDecimals,
  unitPrice: optional(unitPriceSchema, 'The price without tax. Absent if it has only a deposit.'),
  taxRate,
  deposit,
  depositTaxRate,
};
const extraSchema = objectSchema(extraFields);
export type Extra = Static<typeof extraSchema>;

export const RoundExtraSet = defineEvent('RoundExtraSet', 'A round got an article of its own, or one was corrected.', {
  ...ofRound,
  ...extraFields,
  /** All that the supplier delivered of it. Only with the source DELIVERY. */
  received: optional(quantityValueSchema),
  /** Set if a correction makes the article cost more, and the members have signed no new slips for it. */
  isRaised: optionalFlag(),
  /** Set if members were billed for delivered goods at a wrong price. Freight and other charges are then shared again. */
  sharesAgain: optionalFlag(),
});

const askedLines = listSchema(articleQuantitySchema, 240);

export const RoundTakingAsked = defineEvent('RoundTakingAsked', 'A member was asked to confirm goods that it took.', {
  ...ofMember,
  /** The quantities that the member has to confirm. They come on top of what it is recorded to take. */
  lines: askedLines,
});

export const RoundTakingWithdrawn = defineEvent(
  'RoundTakingWithdrawn',
  'A member is no longer asked to confirm some goods.',
  { ...ofMember, articles: listSchema(articleCodeSchema, 240) },
);

export const RoundTakingAnswered = defineEvent('RoundTakingAnswered', 'A member said whether it took some goods.', {
  ...ofMember,
  lines: askedLines,
  total: moneySchema,
  isAccepted: Type.Boolean(),
  consent: consentSchema,
});

export const figureKindSchema = enumSchema('RoundFigureKind', 'What a second officer has to see before a billing.', {
  PRICE: 'A price or a deposit that is not on the approved list.',
  DIFFERENCE: 'Members take more of an article than arrived.',
});

export const RoundFigureAccepted = defineEvent(
  'RoundFigureAccepted',
  'A second officer accepted a price that is not on the list, or that members take more than arrived.',
  {
    ...ofRound,
    kind: figureKindSchema,
    article: articleCodeSchema,
    name,
    unit,
    /** A digest of everything that the officer saw. The acceptance lapses if any of that changes. */
    key: idSchema,
    /** What members take at that price, or beyond what arrived. */
    quantity: quantityValueSchema,
    /** That quantity at the members' price, without tax. */
    amount: moneySchema,
    listPrice: optional(unitPriceSchema),
    acceptedById: personIdSchema,
    /** The members that take the goods, and for which an officer who recorded the figure acts or has acted. */
    ownFirmIds: listSchema(enterpriseIdSchema, 20),
  },
);

export const RoundOrderSkipped = defineEvent(
  'RoundOrderSkipped',
  'A round goes on without an order, so that members can be billed for goods from the shelf.',
  ofRound,
);
