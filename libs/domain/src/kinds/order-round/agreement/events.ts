// The events and the terms of a supply agreement. A "price alone" is what a member would pay for an article without the
// association. Savings are measured against it, so it needs evidence. `personal` and `evidenceAbout` mark fields that
// are encrypted with the key of the party whose id is in the named field.
import { Type, type Static } from '@sinclair/typebox';
import { defineEvent, described, enumSchema, named, optional, personal, type EventOf } from '@jointly/kernel';
import {
  amountSchema,
  countSchema,
  idSchema,
  instantSchema,
  integerBetween,
  listSchema,
  objectSchema,
  personIdSchema,
  positiveIntegerSchema,
  reasonSchema,
  shareSchema,
  supplierIdSchema,
} from '../../../framework/schemas';
import { baselineBasisSchema } from '../../../joint-action/baseline';
import { evidenceAbout } from '../../../parts/evidence';
import { paymentTimeSchema } from '../../../parts/tiers';
import { articleCodeSchema, articleSchema } from '../price-list/article';
import { priceCorrectionFields } from '../price-list/corrected-price';
import { agreementCodeSchema } from '../../../parts/round-code';
import type { TextEdited } from '../../../party-states/entry/events';

export * from '../repeating/events';

const freightBasisSchema = enumSchema('FreightBasis', 'How freight is shared among the members.', {
  VALUE: 'By the value of their goods.',
  WEIGHT: 'By the weight of their goods.',
});

export const supplyTermsSchema = named(
  'SupplyTerms',
  'What is agreed with a supplier beside its prices. Amounts are without tax.',
  objectSchema({
    freight: described(amountSchema, 'The freight of one order. Members never share more than this.'),
    freightTaxRate: described(
      { ...shareSchema, default: '0' },
      'The tax as a fraction of the net freight: "0.15" is 15 %.',
    ),
    freeFrom: optional(amountSchema, 'The value of goods from which an order has no freight.'),
    freightBy: { ...freightBasisSchema, default: 'VALUE' },
    minimumOrder: optional(amountSchema, 'The least value of goods that the supplier delivers.'),
    fillFrom: described(
      { ...shareSchema, default: '1' },
      'The share of a case that members have to accept for it to be ordered. The association bears the rest. With "1", only full cases are ordered.',
    ),
    ceiling: described(amountSchema, 'The most that the orders of any 365 days may cost, with freight.'),
    payment: { ...paymentTimeSchema, default: 'IN_30_DAYS' },
    paidAhead: described(Type.Boolean({ default: false }), 'Whether members are asked to pay before the order.'),
    waivedForGoodRecord: optional(
      Type.Boolean(),
      'With `paidAhead`: whether the allowance of a member with a good record counts as paid. Absent for no.',
    ),
    expiresAt: described(instantSchema, 'Until when rounds can close under these terms: in one year at most.'),
    fee: optional(
      shareSchema,
      'The association’s fee in rounds with this supplier: "0.1" is 10 %, and "0" is none. A version without it uses the rule `purchaseFee`. A round keeps the fee with which it was opened.',
    ),
    slipFrom: optional(
      amountSchema,
      'A member signs a slip once what it takes beyond its basket in a round is worth this much at list prices. Under terms that have no such amount, it signs for any excess. 10 % more of weighed goods are no excess.',
    ),
  }),
);
export type SupplyTerms = Static<typeof supplyTermsSchema>;

export const versionNumberSchema = integerBetween(1, 1_000_000);

/**
 * Names the evidence for prices alone: the version that came with it, that version's price list, and the date of the
 * evidence.
 */
const proofSchema = objectSchema({ version: versionNumberSchema, priceListId: idSchema, quotedAt: instantSchema });
export type PriceProof = Static<typeof proofSchema>;

/** The most unproven articles that an event can list. This keeps the event at a size that every store accepts. */
export const mostUnproven = 1000;

export const unprovenField = {
  unprovenArticles: optional(
    listSchema(articleCodeSchema, mostUnproven),
    'The codes of articles whose price alone was added or raised without evidence. They are left out of savings.',
  ),
};

const agreementIds = { agreementId: idSchema, supplierId: supplierIdSchema };
const versionIds = { ...agreementIds, version: versionNumberSchema };
const reason = personal(reasonSchema, 'supplierId');

export const SupplyTermsProposed = defineEvent(
  'SupplyTermsProposed',
  'A price list and terms were proposed as the next version of a supply agreement.',
  {
    ...versionIds,
    code: agreementCodeSchema,
    priceListId: idSchema,
    terms: supplyTermsSchema,
    evidence: evidenceAbout('supplierId'),
    reason: optional(reason),
    pricesAlone: optional(objectSchema({ quotedAt: instantSchema, evidence: evidenceAbout('supplierId') })),
    /** STANDALONE if evidence proves the list's prices alone, and otherwise BENCHMARK. Savings are classed by it. */
    basis: baselineBasisSchema,
    earlierProof: optional(proofSchema, 'Set if the evidence of an earlier version proves its prices alone.'),
    ...unprovenField,
    approvalsNeeded: positiveIntegerSchema,
  },
);

export const SupplyTermsApproved = defineEvent(
  'SupplyTermsApproved',
  'Another person approved a version of a supply agreement. After the last approval, new rounds use it.',
  { ...versionIds, approvalsOutstanding: countSchema },
);

export const SupplyTermsRejected = defineEvent(
  'SupplyTermsRejected',
  'A proposed version of a supply agreement was rejected.',
  { ...versionIds, reason },
);

export const SupplyTermsLapsed = defineEvent(
  'SupplyTermsLapsed',
  'A proposed version of a supply agreement was replaced by a newer one, or the agreement ended before its approval.',
  versionIds,
);

export const SupplyAgreementEnded = defineEvent(
  'SupplyAgreementEnded',
  'A supply agreement was ended. Orders that are placed go on.',
  { ...agreementIds, reason },
);

const conflictOfInterestFields = {
  agreementId: idSchema,
  personId: personIdSchema,
  reason: personal(reasonSchema, 'personId'),
};

export const SupplierInterestStated = defineEvent(
  'SupplierInterestStated',
  'An officer stated a personal interest in the supplier of an agreement.',
  conflictOfInterestFields,
);

export const SupplierInterestEnded = defineEvent(
  'SupplierInterestEnded',
  'Another officer found that an interest in the supplier of an agreement does not exist, or not any more.',
  conflictOfInterestFields,
);

export const RoundOrderCounted = defineEvent(
  'RoundOrderCounted',
  'The order of a round was counted towards the ceiling of its agreement, with zero if it was cancelled.',
  { agreementId: idSchema, roundId: idSchema, orderedAt: instantSchema, amount: amountSchema },
);

export const PriceAloneCorrected = defineEvent(
  'PriceAloneCorrected',
  'Two people corrected a mistyped price alone. The savings of the rounds that used it change, and their bills stay.',
  {
    agreementId: idSchema,
    ...priceCorrectionFields,
    name: articleSchema.properties.name,
    priceListIds: described(Type.Array(idSchema), 'The lists in which the wrong price is replaced.'),
    roundIds: described(Type.Array(idSchema), 'The ordered rounds. Those under one of the lists are compared again.'),
    reason: personal(reasonSchema, 'agreementId'),
  },
);
export type AgreementEvent = EventOf<typeof import('./events')> | EventOf<typeof TextEdited>;
