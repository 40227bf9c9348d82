// The events of a round from the arrival of the goods on: the receipt, hand-outs, suppliers' invoices and the billing
// of the members. A "paper" is a supplier's invoice or credit note. `personal` and `evidenceAbout` mark fields that are
// encrypted with the key of the party whose id is in the named field.
import { Type, type Static } from '@sinclair/typebox';
import {
  defineEvent,
  described,
  enumSchema,
  moneySchema,
  named,
  optional,
  personal,
  quantityValueSchema,
} from '@jointly/kernel';
import { movedDaysField } from '../../../accounts/settlement/moved-days';
import { tradeDayField } from '../../../accounts/settlement/trade-day';
import {
  amountSchema,
  enterpriseIdSchema,
  idSchema,
  instantSchema,
  nameSchema,
  objectSchema,
  optionalFlag,
  reasonSchema,
  shareSchema,
  signedAmountSchema,
} from '../../../framework/schemas';
import { memberInvoiceSchema } from '../../../invoices/content';
import { evidenceAbout } from '../../../parts/evidence';
import { unitPriceSchema } from '../../../framework/price';
import { articleCodeSchema, articleSchema } from '../price-list/article';
import { goesOn, ofMember, ofRound } from './ordering';
import { creditedReturnSchema } from './returns';
import { billedDepositsSchema, billedShelfSchema, datedPartsSchema } from './store';

export const articleQuantitySchema = named(
  'ArticleQuantity',
  'A quantity of an article.',
  objectSchema({ article: articleCodeSchema, quantity: described(quantityValueSchema, 'In the article’s unit.') }),
);
export type ArticleQuantity = Static<typeof articleQuantitySchema>;

/** Free goods are shared to the last decimal of their unit. */
const freeGoodsSchema = objectSchema({
  ...articleQuantitySchema.properties,
  unitDecimals: articleSchema.properties.unitDecimals,
  /** Set if they first go to the members that would get less than was ordered for them. Absent up to 0.6. */
  fillsOrders: optionalFlag(),
});
export type FreeGoods = Static<typeof freeGoodsSchema>;

export const RoundReceiptRecorded = defineEvent(
  'RoundReceiptRecorded',
  'The goods of a round arrived, or their count was corrected.',
  {
    ...ofRound,
    supplierId: idSchema,
    /** The articles whose quantity differs from the order. */
    lines: Type.Array(articleQuantitySchema),
    /** The parts of the received quantities that cost nothing. */
    freeGoods: optional(Type.Array(freeGoodsSchema)),
    /** The articles that are allotted again. */
    replanned: Type.Array(articleCodeSchema),
    isCorrection: optionalFlag('The earlier count was wrong, and no goods came late.'),
    arrivedAt: optional(instantSchema, 'The corrected time of arrival.'),
    ...movedDaysField,
    evidence: optional(evidenceAbout('supplierId')),
  },
);

export const RoundGoodsHandedOut = defineEvent('RoundGoodsHandedOut', 'A member took other quantities than planned.', {
  ...ofMember,
  lines: Type.Array(articleQuantitySchema),
  /** The parts of the lines that the member neither accepted in its basket nor signed for. */
  unsigned: optional(Type.Array(articleQuantitySchema)),
  evidence: optional(evidenceAbout('enterpriseId')),
});

const confirmedLines = Type.Array(articleQuantitySchema, { maxItems: 100 });

export const RoundHandOutConfirmed = defineEvent(
  'RoundHandOutConfirmed',
  'Another person confirmed what a member took and returned, so that whoever recorded it can bill it.',
  { ...ofMember, lines: confirmedLines, empties: confirmedLines },
);

/** A price with up to 12 digits and 6 decimals, which may be zero: a crate has only a deposit. */
const priceOrNothingSchema = {
  ...unitPriceSchema,
  properties: {
    ...unitPriceSchema.properties,
    amount: Type.String({ pattern: '^(0|[1-9]\\d{0,11})(\\.\\d{0,5}[1-9])?$' }),
  },
};

const invoicedLineSchema = objectSchema({
  ...articleQuantitySchema.properties,
  unitPrice: priceOrNothingSchema,
  taxRate: shareSchema,
  deposit: optional(unitPriceSchema),
  depositTaxRate: optional(shareSchema),
  /** Free goods beyond `quantity`, on which the deposit is charged too. */
  freeQuantity: optional(quantityValueSchema),
});
export type InvoicedLine = Static<typeof invoicedLineSchema>;

export const freeLineSchema = named(
  'FreeLine',
  'A line of an invoice or credit note that is no article, such as packaging or a discount.',
  objectSchema({
    name: described(nameSchema, 'What it is for. Members read this on their invoices.'),
    amount: described(signedAmountSchema, 'The amount without tax. Negative for a discount, also on a credit note.'),
    taxRate: described({ ...shareSchema, default: '0' }, 'The rate of tax: "0.06" is 6 %.'),
    borneBy: enumSchema('FreeLineBearer', 'Who pays a free line, or gains from it.', {
      MEMBERS: 'The members share it by the value of their goods.',
      ASSOCIATION: 'The association.',
    }),
    isRebate: optional(
      Type.Boolean(),
      'Says what a credit for the association is. True for a rebate, which is a gain. False for empties, which lower the deposits that suppliers owe. Without it, the credit is for empties as far as suppliers owe deposits.',
    ),
  }),
);
export type FreeLine = Static<typeof freeLineSchema>;

export const approvalGroundSchema = enumSchema('InvoiceApprovalGround', 'Why an invoice needs a second person.', {
  SAME_RECORDER: 'The person who recorded it also recorded the receipt.',
  OTHER_TAX_RATE: 'A rate of tax differs from the price list.',
  OTHER_SUPPLIER: 'Its goods are owed to another supplier than the one that was agreed.',
  ABOVE_AGREED: 'It asks for more than was agreed.',
  ABOVE_CEILING: 'With it, the rounds of the last 365 days cost more than the agreed ceiling.',
  DISCOUNT_ABOVE_GOODS: 'Members would get a discount that is worth more than their goods.',
  CORRECTS_APPROVED: 'It corrects a paper that a second person had approved.',
  CREDITS_APPROVED: 'It is a credit note for an invoice that a second person had approved.',
});
export type ApprovalGround = Static<typeof approvalGroundSchema>;

/** What is owed to the supplier. The amounts of a credit note are negative. */
const owedFields = {
  ...ofRound,
  invoiceId: idSchema,
  supplierId: idSchema,
  number: nameSchema,
  /** For a credit note: the id of the invoice that it reduces. */
  credits: optional(idSchema),
  total: moneySchema,
  /** The tax that the association gets back. */
  recovered: moneySchema,
  invoicedAt: instantSchema,
  dueAt: instantSchema,
  /** Both are present if the paper changes what the round counts towards the ceiling of its agreement. */
  agreementId: optional(idSchema),
  beyondOrder: optional(moneySchema),
};
export const owedSchema = objectSchema(owedFields);
export type Owed = Static<typeof owedSchema>;

export const RoundInvoiceRecorded = defineEvent(
  'RoundInvoiceRecorded',
  'The supplier’s invoice for a round was recorded, or a credit note.',
  {
    ...owedFields,
    /**
     * All lines of the invoice. For a credit note, the lines and the freight are what remains of the credited invoice.
     */
    lines: Type.Array(invoicedLineSchema),
    freight: amountSchema,
    freeLines: optional(Type.Array(freeLineSchema)),
    /** For a credit note: the goods that went back with it. */
    returned: optional(Type.Array(creditedReturnSchema)),
    /**
     * The amount by which all papers together exceed `agreed`. Only set if there are several invoices or free lines.
     */
    excess: optional(moneySchema),
    /** The received quantities at agreed prices, with the order's freight. */
    agreed: amountSchema,
    /** The reasons why a second person has to approve the paper. Without any, the paper is owed at once. */
    grounds: Type.Array(approvalGroundSchema),
    isWhole: optional(
      Type.Literal(true),
      'Set if it was not entered as a part of a paper for several rounds. Absent up to release 0.7.',
    ),
    corrects: optional(idSchema, 'If it waits for approval: the paper that stays owed until then.'),
    evidence: evidenceAbout('supplierId'),
  },
);

const reason = personal(reasonSchema, 'supplierId');

export const RoundInvoiceApproved = defineEvent(
  'RoundInvoiceApproved',
  'Another person approved the supplier’s invoice for a round.',
  { ...owedFields, reason: optional(reason) },
);

export const RoundInvoiceVoided = defineEvent('RoundInvoiceVoided', 'The supplier’s invoice for a round was voided.', {
  ...owedFields,
  wasOwed: Type.Boolean(),
  reason,
});

/** What a member, or all of them, were billed so far, in minor units. */
const sumsSchema = objectSchema({
  goods: Type.Integer(),
  freight: Type.Integer(),
  fee: Type.Integer(),
  /** Deposits and shares of free lines, less returned empties and any amount above the basket's limit. */
  other: optional(Type.Integer()),
  tax: Type.Integer(),
  total: Type.Integer(),
  /** The value of the goods for which the price of buying alone is known. */
  covered: Type.Integer(),
  /** What the `covered` goods would have cost if the member had bought them alone. */
  alone: Type.Integer(),
  saving: Type.Integer(),
});
export type Sums = Static<typeof sumsSchema>;

export const RoundBilled = defineEvent('RoundBilled', 'The members of a round were billed, or billed again.', {
  ...ofRound,
  billingId: idSchema,
  dueAt: instantSchema,
  ...tradeDayField,
  /** The freight is shared among the members in proportion to these weights. Later billings keep them. */
  weights: Type.Array(objectSchema({ enterpriseId: enterpriseIdSchema, weight: Type.String() })),
  /** The free lines of each invoice are shared in proportion to these weights, one for each basket by its number. */
  invoiceWeights: optional(
    Type.Array(
      objectSchema({
        invoiceId: idSchema,
        weights: Type.Array(Type.Integer()),
        /** Each basket's goods at list prices. They show whether a member takes less later. Absent in older events. */
        listValues: optional(Type.Array(Type.Integer())),
      }),
    ),
  ),
  /** The members that get a document, in the order of baskets, each with its whole freight in minor units. */
  members: Type.Array(objectSchema({ enterpriseId: enterpriseIdSchema, freight: Type.Integer() })),
  sums: sumsSchema,
  /** The total of the suppliers' invoices less their credit notes, including an invoice that has not come yet. */
  supplierTotal: moneySchema,
  /** The expected cost of the invoice that has not come yet, without tax that the association gets back. */
  awaited: optional(moneySchema),
  /** The cost that members don't pay, and that the association bears. Negative for a gain. */
  borne: moneySchema,
  /** The part of `borne` that the association's reserve pays. */
  fromReserve: moneySchema,
  /** Both are absent up to 0.6. */
  deposits: optional(billedDepositsSchema),
  shelf: optional(billedShelfSchema),
  otherDays: optional(datedPartsSchema, 'The round’s deposits and leftovers that don’t count at `tradedAt`.'),
  /** What this billing changes in the association's own accounts. */
  change: objectSchema({
    borne: moneySchema,
    fromReserve: moneySchema,
    tax: moneySchema,
    fee: moneySchema,
    leftovers: optional(moneySchema),
    deposits: optional(moneySchema),
    regained: optional(moneySchema),
    otherDays: optional(datedPartsSchema),
  }),
});

export const RoundMemberBilled = defineEvent('RoundMemberBilled', 'A member got an invoice or a credit note.', {
  ...ofMember,
  memberInvoice: memberInvoiceSchema,
  ...tradeDayField,
  sums: sumsSchema,
  /** What this document changes in the amount for goods that the member did not agree to, in minor units. */
  unsigned: optional(Type.Integer()),
  /** Set on a credit note that has further goods, and is a credit only because of returned empties. */
  isForEmpties: optionalFlag(),
  recountsEmpties: optionalFlag('It corrects the empties that were deducted on the member’s bill.'),
  lowersRefund: optional(idSchema, 'The billing that refunded too many empties.'),
  /** The refunds of empties that are taken back together with the whole bill. */
  cancelsRefunds: optional(Type.Array(objectSchema({ billingId: idSchema, minor: Type.Integer() }))),
  goesOn,
});

export const RoundBillingFinished = defineEvent(
  'RoundBillingFinished',
  'All members of a round have their invoices.',
  ofRound,
);
