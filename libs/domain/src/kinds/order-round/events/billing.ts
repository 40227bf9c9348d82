// What happens in a round from the arrival of the goods on.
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
import {
  amountSchema,
  enterpriseIdSchema,
  idSchema,
  instantSchema,
  nameSchema,
  objectSchema,
  reasonSchema,
  shareSchema,
} from '../../../framework/schemas';
import { memberInvoiceSchema } from '../../../invoices/content';
import { evidenceAbout } from '../../../parts/evidence';
import { unitPriceSchema } from '../../../framework/price';
import { articleCodeSchema } from '../price-list/article';
import { goesOn, ofMember, ofRound } from './ordering';

export const articleQuantitySchema = named(
  'ArticleQuantity',
  'A quantity of an article.',
  objectSchema({ article: articleCodeSchema, quantity: described(quantityValueSchema, 'In the article’s unit.') }),
);
export type ArticleQuantity = Static<typeof articleQuantitySchema>;

export const RoundReceiptRecorded = defineEvent(
  'RoundReceiptRecorded',
  'The goods of a round arrived, or their count was corrected.',
  {
    ...ofRound,
    supplierId: idSchema,
    /** The articles whose quantity differs from the order. */
    lines: Type.Array(articleQuantitySchema),
    /** The articles that are allotted again. */
    replanned: Type.Array(articleCodeSchema),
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

const invoicedLineSchema = objectSchema({
  ...articleQuantitySchema.properties,
  unitPrice: unitPriceSchema,
  taxRate: shareSchema,
});
export type InvoicedLine = Static<typeof invoicedLineSchema>;

export const approvalGroundSchema = enumSchema('InvoiceApprovalGround', 'Why an invoice needs a second person.', {
  SAME_RECORDER: 'The person who recorded it also recorded the receipt.',
  OTHER_TAX_RATE: 'A rate of tax differs from the price list.',
  ABOVE_AGREED: 'It asks for more than was agreed.',
});
export type ApprovalGround = Static<typeof approvalGroundSchema>;

/** What is owed to the supplier. The amounts of a credit note are negative. */
const owed = {
  ...ofRound,
  invoiceId: idSchema,
  supplierId: idSchema,
  number: nameSchema,
  /** For a credit note: the invoice. */
  credits: optional(idSchema),
  total: moneySchema,
  /** The tax that the association gets back. */
  recovered: moneySchema,
  invoicedAt: instantSchema,
  dueAt: instantSchema,
};
export const owedSchema = objectSchema(owed);
export type Owed = Static<typeof owedSchema>;

export const RoundInvoiceRecorded = defineEvent(
  'RoundInvoiceRecorded',
  'The supplier’s invoice for a round was recorded, or a credit note.',
  {
    ...owed,
    /** All lines and the freight, as they stand after it. */
    lines: Type.Array(invoicedLineSchema),
    freight: amountSchema,
    /** The received quantities at agreed prices, with the order's freight. */
    agreed: amountSchema,
    /** It is owed at once if this is empty. */
    grounds: Type.Array(approvalGroundSchema),
    evidence: evidenceAbout('supplierId'),
  },
);

const reason = personal(reasonSchema, 'supplierId');

export const RoundInvoiceApproved = defineEvent(
  'RoundInvoiceApproved',
  'Another person approved the supplier’s invoice for a round.',
  { ...owed, reason: optional(reason) },
);

export const RoundInvoiceVoided = defineEvent('RoundInvoiceVoided', 'The supplier’s invoice for a round was voided.', {
  ...owed,
  wasOwed: Type.Boolean(),
  reason,
});

/** What a member, or all of them, were billed so far, in minor units. */
const sumsSchema = objectSchema({
  goods: Type.Integer(),
  freight: Type.Integer(),
  fee: Type.Integer(),
  tax: Type.Integer(),
  total: Type.Integer(),
  /** The goods that have a price alone. */
  covered: Type.Integer(),
  /** What those would have cost alone. */
  alone: Type.Integer(),
  saving: Type.Integer(),
});
export type Sums = Static<typeof sumsSchema>;

export const RoundBilled = defineEvent('RoundBilled', 'The members of a round were billed, or billed again.', {
  ...ofRound,
  billingId: idSchema,
  dueAt: instantSchema,
  /** What freight is shared by. Later billings keep these weights. */
  weights: Type.Array(objectSchema({ enterpriseId: enterpriseIdSchema, weight: Type.String() })),
  /** The members that get a document, in the order of baskets, each with its whole freight in minor units. */
  members: Type.Array(objectSchema({ enterpriseId: enterpriseIdSchema, freight: Type.Integer() })),
  sums: sumsSchema,
  /** The supplier's invoice less its credit notes. */
  supplierTotal: moneySchema,
  borne: moneySchema,
  fromReserve: moneySchema,
  /** What this billing changes in the association's own accounts. */
  change: objectSchema({ borne: moneySchema, fromReserve: moneySchema, tax: moneySchema, fee: moneySchema }),
});

export const RoundMemberBilled = defineEvent('RoundMemberBilled', 'A member got an invoice or a credit note.', {
  ...ofMember,
  memberInvoice: memberInvoiceSchema,
  sums: sumsSchema,
  goesOn,
});

export const RoundBillingFinished = defineEvent(
  'RoundBillingFinished',
  'All members of a round have their invoices.',
  ofRound,
);
