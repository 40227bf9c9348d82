// Schemas that the commands and events of purchases share.
import { Type, type Static } from '@sinclair/typebox';
import {
  moneySchema,
  named,
  memberTotal,
  optional,
  quantitySchema,
  quantityValueSchema,
  described,
  enumSchema,
  personal,
} from '@jointly/kernel';
import { unitPriceSchema } from '../../../framework/price';
import {
  enterpriseIdSchema,
  idSchema,
  instantSchema,
  integerBetween,
  memberIdSchema,
  nameSchema,
  objectSchema,
  positiveIntegerSchema,
  reasonSchema,
  nonEmptyListSchema,
  optionalFlag,
} from '../../../framework/schemas';
import { consentSchema } from '../../../parts/evidence';

/** Every invoice line has a kind of cost. */
export const costKindSchema = enumSchema('CostKind', 'What a cost is for.', {
  GOODS: 'The goods themselves.',
  FREIGHT: 'Transport.',
  DUTY: 'Customs duty.',
  INSURANCE: 'Insurance.',
  FEE: 'A fee of the association or of an agent.',
  OTHER: 'Anything else.',
});
export type CostKind = Static<typeof costKindSchema>;

/** UNIFORM_PRICE and PROPORTIONAL give the same amounts, since both share by the accepted quantity. */
const allocationMethodSchema = enumSchema('AllocationMethod', 'How one kind of cost is shared among the members.', {
  UNIFORM_PRICE: 'One price per accepted unit.',
  PROPORTIONAL: 'In proportion to the accepted quantity.',
  EQUAL: 'The same amount for every member that receives goods.',
});

const allocationTermsSchema = named(
  'AllocationTerms',
  'How each kind of cost is shared. There is a rule for every possible invoice line.',
  objectSchema({
    GOODS: described(allocationMethodSchema, 'How the cost of the goods is shared.'),
    FREIGHT: described(allocationMethodSchema, 'How the cost of transport is shared.'),
    DUTY: described(allocationMethodSchema, 'How customs duty is shared.'),
    INSURANCE: described(allocationMethodSchema, 'How the cost of insurance is shared.'),
    FEE: described(allocationMethodSchema, 'How fees are shared.'),
    OTHER: described(allocationMethodSchema, 'How any other cost is shared.'),
  }),
);

/** The rule is fixed before anything is ordered. */
const shortageRuleSchema = enumSchema('ShortageRule', 'How a shortage is shared.', {
  PRO_RATA: 'In proportion to what was committed.',
});

const surplusRuleSchema = enumSchema('SurplusRule', 'Who takes accepted goods beyond the commitments.', {
  TO_ASSOCIATION: 'The association, which also bears their cost.',
});

/** Who owes money to whom follows from this. */
const buyerOfRecordSchema = enumSchema('BuyerOfRecord', 'Who is the buyer in law.', {
  ASSOCIATION_AS_PRINCIPAL: 'The association buys the goods and resells them.',
  ASSOCIATION_AS_AGENT: 'The association buys in the members’ name.',
});

/** A fraction of the ordered quantity. */
const toleranceSchema = Type.String({
  title: 'Decimal',
  isShare: true,
  pattern: '^(0|0\\.\\d{0,3}[1-9])$',
  must: 'be a share below 1 with 4 decimals at most, such as "0.05"',
});

const taxRateSchema = Type.String({
  title: 'Decimal',
  isShare: true,
  pattern: '^0(\\.\\d{1,6})?$',
  must: 'be a share below 1 with 6 decimals at most, such as "0.15"',
});

const prepaymentTermsSchema = named(
  'PrepaymentTerms',
  'Money that members pay before the goods are ordered.',
  objectSchema({
    share: described(
      Type.String({
        title: 'Decimal',
        isShare: true,
        pattern: '^(1|0\\.\\d{0,3}[1-9])$',
        must: 'be a share up to 1 with 4 decimals at most, such as "0.5"',
      }),
      'The part of its estimated cost that a member pays: "0.5" is half of it, "1" is all of it.',
    ),
    dueAt: described(
      instantSchema,
      'Until when members pay it. After that, members that have not paid can be left out.',
    ),
    waivedForGoodRecord: optional(
      Type.Boolean(),
      'Whether members with a good record pay ahead only for the cost above their allowance.',
    ),
  }),
);

/** A change makes a new version. Members have to agree again if it is to their disadvantage. */
export const termsSchema = named(
  'Terms',
  'What members consent to.',
  objectSchema({
    minimumQuantity: described(quantitySchema, 'The committed quantity from which the purchase goes ahead.'),
    packSize: optional(
      quantityValueSchema,
      'The quantity in one package, such as "25" for bags of 25 kg. Members can then take whole packages only.',
    ),
    minimumMembers: described(
      integerBetween(1, 10_000),
      'The number of committed members from which the purchase goes ahead.',
    ),
    demandClosesAt: described(instantSchema, 'The deadline for members to say how much they want.'),
    commitmentsCloseAt: described(instantSchema, 'The deadline for members to commit or to withdraw a commitment.'),
    confirmationDays: described(
      Type.Integer({ minimum: 1, maximum: 365, default: 14 }),
      'The number of days after `commitmentsCloseAt` in which the purchase has to be confirmed. Otherwise it fails, so that members are not bound without end.',
    ),
    deliveryTolerance: described(
      toleranceSchema,
      'How much may be delivered beyond the order, as a share of it: "0.05" is 5 %.',
    ),
    prepayment: optional(
      prepaymentTermsSchema,
      'What members pay before the goods are ordered. Under terms that have none, they pay only for what they received.',
    ),
    shortageRule: shortageRuleSchema,
    surplusRule: { ...surplusRuleSchema, default: 'TO_ASSOCIATION' },
    allocation: described(allocationTermsSchema, 'How costs are shared.'),
    buyerOfRecord: buyerOfRecordSchema,
    taxRate: optional(
      taxRateSchema,
      'The rate of tax on the goods: "0.07" is 7 %, and "0" is none. With it, members are billed as in a round: each pays the fee on its own costs without tax, and each line keeps its rate. Without it, quotes leave out the supplier’s tax, that tax bears the fee, and a registered association resells everything at its own rate.',
    ),
    freightTaxRate: optional(taxRateSchema, 'The rate on freight and other charges, if it differs from `taxRate`.'),
  }),
);
export type Terms = Static<typeof termsSchema>;

export const termsVersionSchema = positiveIntegerSchema;

export const offerChargeSchema = named(
  'OfferCharge',
  'A charge for the whole order, in addition to the goods.',
  objectSchema({
    kind: described(costKindSchema, 'The kind of cost, such as goods or freight.'),
    amount: described(moneySchema, 'The sum of money, with the decimals of its currency.'),
  }),
);
export type OfferCharge = Static<typeof offerChargeSchema>;

/** The prices of a baseline with the basis LAST_PAID or WEIGHTED_AVG. */
export const memberPriceSchema = named(
  'MemberPrice',
  'What one member paid, without tax.',
  objectSchema({
    enterpriseId: memberIdSchema,
    unitPrice: described(unitPriceSchema, 'The price per unit.'),
  }),
);
export type MemberPrice = Static<typeof memberPriceSchema>;

/** The price of a baseline for one member, fixed when the member commits. */
export const frozenBaselineSchema = objectSchema({
  baselineId: idSchema,
  /** The price at the committed quantity. Every saving is measured against it. */
  unitPrice: unitPriceSchema,
  /** The price at the quantity that the member demanded when demand closed. */
  atDemand: unitPriceSchema,
});
export type FrozenBaseline = Static<typeof frozenBaselineSchema>;

export const rejectionReasonSchema = enumSchema('RejectionReason', 'Why goods were rejected.', {
  DAMAGED: 'They were damaged.',
  WRONG_SPECIFICATION: 'They were not what was ordered.',
  QUALITY: 'Their quality was too low.',
  SHORT_WEIGHT: 'They weighed less than stated.',
  OTHER: 'Another reason.',
});

const line = {
  kind: described(costKindSchema, 'The kind of cost, such as goods or freight.'),
  description: optional(nameSchema, 'As written on the invoice.'),
  amount: described(moneySchema, 'The amount without tax.'),
  taxRate: optional(taxRateSchema, 'The rate of tax on it: "0.15" is 15 %. Absent for none.'),
};
/** A line without an id, as commands contain it. A recorded line has one. */
export const newInvoiceLineSchema = named('InvoiceLine', 'One line of an invoice.', objectSchema(line));
/** A recorded line states its tax only if the invoice does not round tax line by line. */
export const lineTax = optional(
  moneySchema,
  'The tax of the line, if the invoice rounds it differently from the rate.',
);
export const invoiceLineSchema = objectSchema({ lineId: idSchema, ...line, tax: lineTax });
export type InvoiceLine = Static<typeof invoiceLineSchema>;

const allocationDriverSchema = enumSchema('AllocationDriver', 'What a cost is shared by.', {
  ACCEPTED_QUANTITY: 'The quantity that each member receives.',
  MEMBER: 'Each member counts the same.',
});

export const allocatedLineSchema = named(
  'AllocatedLine',
  'How one line of an invoice was shared with one member.',
  objectSchema({
    invoiceId: described(idSchema, 'The supplier’s invoice that this part comes from.'),
    lineId: described(idSchema, 'The line of the invoice that this part comes from.'),
    kind: described(costKindSchema, 'The kind of cost, such as goods or freight.'),
    method: described(allocationMethodSchema, 'How the terms share it.'),
    driver: described(allocationDriverSchema, 'The measure by which it is shared.'),
    weight: described(quantityValueSchema, 'The member’s measure.'),
    totalWeight: memberTotal(quantityValueSchema, 'The sum of all members’ measures.'),
    lineAmount: memberTotal(moneySchema, 'The whole line.'),
    amount: described(moneySchema, 'The member’s part, exact to the currency’s smallest unit.'),
    tax: optional(moneySchema, 'The supplier’s tax in that part. Only terms with a `taxRate` state it.'),
  }),
);
export type AllocatedLine = Static<typeof allocatedLineSchema>;

/** The first fields of most events about one member. */
export const memberInPurchase = { purchaseId: idSchema, enterpriseId: enterpriseIdSchema };

/** The fields of a withdrawn demand or commitment. */
export const withdrawalFromPurchase = {
  ...memberInPurchase,
  reason: personal(reasonSchema, 'enterpriseId'),
  consent: consentSchema,
};

const returnedGoodsSchema = named(
  'ReturnedGoods',
  'Goods of a purchase that went back to the supplier.',
  objectSchema({
    enterpriseId: optional(enterpriseIdSchema, 'The member that gave them back. Absent for goods that nobody took.'),
    quantity: described(quantitySchema, 'The quantity that went back.'),
  }),
);
export type ReturnedGoods = Static<typeof returnedGoodsSchema>;

export const returnedField = optional(
  nonEmptyListSchema(returnedGoodsSchema, 100),
  'For a credit note: the goods that went back. Only those who gave them back share the credit, by these quantities.',
);

export const freeQuantityField = optional(quantitySchema, 'The part of the quantity that the supplier gives for free.');

export const deliveredGoodsFields = {
  quantity: quantitySchema,
  freeQuantity: freeQuantityField,
  fillsOrders: optionalFlag('The free goods first fill up the orders. Otherwise they follow the paid goods.'),
};
