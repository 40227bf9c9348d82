// The terms of a sale, and schemas that its events share.
import { Type, type Static } from '@sinclair/typebox';
import { named, optional, quantitySchema, described, enumSchema } from '@jointly/kernel';
import { taxNoteSchema } from '../../../invoices/billing-details';
import { exchangeSchema, type Exchange } from '../../../parts/exchange';
import { unitPriceSchema } from '../../../framework/price';
import {
  enterpriseIdSchema,
  idSchema,
  instantSchema,
  listSchema,
  personIdSchema,
  objectSchema,
  shareSchema,
  textSchema,
} from '../../../framework/schemas';

export const saleIdField = { saleId: idSchema };
export const saleMemberFields = { ...saleIdField, enterpriseId: enterpriseIdSchema };

export const promisesDueAt = described(instantSchema, 'The deadline for promises, which proposes the contract.');

export const mostInterested = 50;
export const interestedIds = optional(
  listSchema(personIdSchema, mostInterested),
  'The people who noted or checked the traders’ prices, and act for a selling member.',
);

/**
 * A record that waits for confirmation leaves out free text, which has the format `visible`. Such a record needs its
 * grade, so this schema has a pattern instead of that format.
 */
export const gradeSchema = Type.String({
  says: 'A class of quality, by the name that the sale’s terms give it.',
  // The pattern allows 1 to 40 characters, without control characters or a leading space.
  // The server compiles patterns without the flag u, so they can't name a class of Unicode.
  pattern: '^[^\\s\\x00-\\x1f\\x7f][^\\x00-\\x1f\\x7f]{0,39}$',
  must: 'have 1 to 40 characters and not begin with a space',
});

const gradePriceSchema = named(
  'GradePrice',
  'The price of one grade.',
  objectSchema({ grade: gradeSchema, unitPrice: described(unitPriceSchema, 'The price per unit.') }),
);
export const pricesSchema = listSchema(gradePriceSchema, 20);
type Prices = Static<typeof pricesSchema>;

export const exchange = optional(exchangeSchema, 'The rate, if the prices are in another currency than the sale.');

/** The prices of one buyer, or what traders pay at the farm gate to members that sell alone. */
export interface PriceList {
  readonly prices: Prices;
  readonly exchange?: Exchange;
}

export const rejectBearer = enumSchema('RejectBearer', 'Who bears what a buyer rejects or deducts for quality.', {
  DELIVERERS: 'The members whose deliveries are in the lot.',
  GRADE: 'All members that handed over that grade.',
});

export const countedWeight = enumSchema(
  'CountedWeight',
  'Which weight counts for a member if its delivery is weighed twice.',
  {
    FIRST: 'The first weight. All members in the lot bear a loss since then.',
    SECOND: 'The second weight. The member bears a loss since the first one.',
  },
);

export const advanceSource = enumSchema('AdvanceSource', 'Who pays the advances until the buyer has paid.', {
  BUYER: 'The buyer.',
  LENDER: 'A lender, to whom the association owes them.',
  RESERVE: 'The association’s reserve.',
});

export const overpaidAdvance = enumSchema(
  'OverpaidAdvance',
  'What happens to an advance that exceeds the final amount.',
  {
    OWED: 'The member pays the difference back.',
    KEPT: 'The member keeps the difference. The party that paid the advances bears the loss.',
  },
);

export const saleTermsSchema = named(
  'SaleTerms',
  'What members consent to when they promise.',
  objectSchema({
    target: described(quantitySchema, 'The target quantity, against which progress is measured.'),
    grades: described(
      Type.Array(gradeSchema, { minItems: 1, maxItems: 20, uniqueItems: true }),
      'The names of the classes of quality in which members deliver.',
    ),
    priceAlone: described(
      textSchema(1000),
      'The rule for the price of selling alone: whose prices, where and when. A person who sells nothing in this sale records them.',
    ),
    advance: optional(shareSchema, 'The share of the price that members receive when they hand over, such as "0.6".'),
    taxRate: optional(
      shareSchema,
      'The tax that is added to the buyer’s prices, such as "0.1". With a rate, even "0", the buyer gets a numbered invoice for each lot. Members share the amount without tax.',
    ),
    taxNote: optional(
      taxNoteSchema,
      'Why no tax is added, such as an exempt export or reverse charge. The buyer’s invoices state it while the rate is "0".',
    ),
    advancesFrom: { ...advanceSource, default: 'BUYER' },
    overpaid: { ...overpaidAdvance, default: 'OWED' },
    rejectsBorneBy: { ...rejectBearer, default: 'DELIVERERS' },
    countedWeight: { ...countedWeight, default: 'FIRST' },
  }),
);
export type SaleTerms = Static<typeof saleTermsSchema>;
