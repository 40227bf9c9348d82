// Events of a joint sale from its opening to the contract with a buyer. A sale "to a known buyer" is opened with that
// buyer's offer. "Gate prices" are what traders pay a member that sells alone. The gain is measured against them.
import type { Static } from '@sinclair/typebox';
import { defineEvent, moneySchema, named, optional, personal, quantitySchema, described } from '@jointly/kernel';
import { consentSchema, evidenceAbout } from '../../../parts/evidence';
import { itemSchema } from '../../../parts/item';
import { unitPriceSchema } from '../../../framework/price';
import {
  actionFields,
  currencySchema,
  enterpriseIdSchema,
  idSchema,
  instantSchema,
  listSchema,
  optionalFlag,
  personIdSchema,
  reasonSchema,
  objectSchema,
  suggestionField,
} from '../../../framework/schemas';
import {
  exchange,
  gradeSchema,
  interestedIds,
  promisesDueAt,
  saleMemberFields,
  saleIdField,
  pricesSchema,
  saleTermsSchema,
} from './terms';

export const saleFields = {
  ...actionFields,
  item: described(itemSchema, 'What is sold.'),
  terms: described(saleTermsSchema, 'What members consent to when they promise.'),
};

export const JointSaleOpened = defineEvent(
  'JointSaleOpened',
  'A coordinator opened a joint sale of one item, under these terms.',
  {
    ...saleIdField,
    ...saleFields,
    ...suggestionField,
    currency: currencySchema,
    promisesDueAt: optional(promisesDueAt, 'The deadline for promises. Only a sale to a known buyer has one.'),
    /** In a sale to a known buyer: set if the goods go to the buyer in several shipments. */
    hasSeveralLots: optionalFlag(),
  },
);

const promisedSchema = named(
  'PromisedGrade',
  'What a member promises of one grade.',
  objectSchema({
    grade: gradeSchema,
    quantity: described(quantitySchema, 'How much, in the unit of the goods.'),
    leastPrice: optional(
      unitPriceSchema,
      'The minimum price per unit. Below it, the promise is not binding. Absent for any price.',
    ),
  }),
);
export type Promised = Static<typeof promisedSchema>;

export const promiseFields = {
  promised: described(listSchema(promisedSchema, 20), 'The quantities by grade. Empty to withdraw the promise.'),
};

export const SalePromised = defineEvent(
  'SalePromised',
  'A member promised what it will hand over. This replaces its earlier promise.',
  {
    ...saleMemberFields,
    ...promiseFields,
    /** Set if the promise ends because it was entered for the wrong member. This is the right one. */
    movedTo: optional(enterpriseIdSchema),
    /** Set if a moved promise brings a final weight or a standing on a moved deadline. This is the wrong member. */
    standingFrom: optional(enterpriseIdSchema),
    consent: consentSchema,
  },
);

export const SalePromiseLapsed = defineEvent(
  'SalePromiseLapsed',
  'A member left the association before a contract bound it. Its promise no longer counts.',
  saleMemberFields,
);

/** The fields of a buyer's offer, in the command, the event and the sale. */
export const saleOfferFields = {
  buyerId: described(idSchema, 'The buyer, as entered among the suppliers.'),
  prices: described(pricesSchema, 'The prices by grade.'),
  /** The exchange rate, if the prices are in another currency than the sale. */
  exchange,
  deliveryDueAt: described(instantSchema, 'The deadline for handing over.'),
};
const expiresAt = described(instantSchema, 'Until when its prices are binding.');

export const SaleOfferRecorded = defineEvent(
  'SaleOfferRecorded',
  'A buyer’s price list was recorded. It replaces the buyer’s earlier one; without prices, the offer is withdrawn.',
  { ...saleIdField, ...saleOfferFields, expiresAt, evidence: evidenceAbout('buyerId') },
);
export const newSaleOfferFields = { ...saleOfferFields, expiresAt };

export const gatePriceFields = {
  prices: described(pricesSchema, 'The traders’ prices at the gate without tax, for every grade.'),
  notedAt: described(instantSchema, 'The date of the prices.'),
};

export const lacksProof = optionalFlag('In a sale to a known buyer: set if they have no recent paper of their own.');

export const GatePricesNoted = defineEvent(
  'GatePricesNoted',
  'A verifier who sells nothing in this sale recorded what traders pay at the gate, by the rule of the terms.',
  {
    ...saleIdField,
    ...gatePriceFields,
    evidence: evidenceAbout('saleId'),
    /** The date of the wrong prices that these replace. */
    corrects: optional(instantSchema),
    /** Set if they replace other prices although a buyer has made an offer. */
    isCorrectedAfterOffer: optionalFlag(),
    changesGain: optionalFlag('Set if they change a gain that was shared. Another person has to share it again.'),
    lacksProof,
  },
);

const contract = {
  ...saleIdField,
  contractId: idSchema,
  ...saleOfferFields,
  /** The approved contract whose terms were wrong. What was billed and advanced by them is calculated again. */
  corrects: optional(idSchema),
};

export const SaleContractProposed = defineEvent(
  'SaleContractProposed',
  'A coordinator proposed one buyer’s offer, with a reason. The contract takes effect once another person has approved it.',
  {
    ...contract,
    expiresAt,
    reason: personal(reasonSchema, 'buyerId'),
    /** The value of what members have promised. */
    estimatedValue: moneySchema,
    proposedBy: optional(personIdSchema, 'The person who stated the offer, if the proposal followed by itself.'),
  },
);

/** It binds each promise for a grade in the contract, unless its least price is above the price there. */
export const SaleContracted = defineEvent(
  'SaleContracted',
  'Another person approved the contract. Every member is bound to what it promised at these prices or lower ones.',
  {
    ...contract,
    /** In a member's reliability, a promise of this value or more counts fully, and a smaller one in proportion. */
    reference: moneySchema,
    /** If it replaces a contract with another deadline: the members that are asked whether they keep their promises. */
    askedIds: optional(listSchema(enterpriseIdSchema, 500)),
    interestedIds,
  },
);

export const SaleContractRejected = defineEvent(
  'SaleContractRejected',
  'Another person rejected the contract. Another one can be proposed.',
  { ...saleIdField, contractId: idSchema, reason: personal(reasonSchema, 'saleId') },
);
