// What the read model of bulk purchases stores and the API shows. `memberTotal` limits who may see a field.
import { Type } from '@sinclair/typebox';
import {
  baselineFields,
  bidTimes,
  bulkPurchasePhase,
  dueAtSchema,
  frozenDisclosure,
  frozenFee,
  idSchema,
  inspectionFields,
  instantSchema,
  itemSchema,
  knownPriceFields,
  nameSchema,
  lineTax,
  newInvoiceLineSchema,
  offerFields,
  progressSchema,
  reasonSchema,
  supplierIdSchema,
  termsSchema,
  termsVersionSchema,
  titleSchema,
  unitPriceSchema,
  type Disclosure,
  freeQuantityField,
  returnedField,
} from '@jointly/domain';
import {
  moneySchema,
  memberTotal,
  optional,
  nullable,
  quantitySchema,
  quantityValueSchema,
  described,
  enumSchema,
  type AssociationId,
  type Instant,
  type PersonId,
  managersOnly,
} from '@jointly/kernel';
import {
  bookId,
  evidence,
  id,
  sealedText,
  defineDocument,
  currency,
  openedAt,
  type DocumentOf,
  type ListedDocumentOf,
} from '../document';

const count = Type.Integer();
const supplierId = supplierIdSchema;

const volume = defineDocument('Volume', 'A quantity, and the number of members behind it.', {
  quantity: described(quantitySchema, 'How much, in the unit of the goods.'),
  members: described(count, 'The number of members.'),
});
export type Volume = DocumentOf<typeof volume>;

export const bulkPurchaseShape = defineDocument('BulkPurchase', 'A bulk purchase: members buy one item together.', {
  id,
  title: titleSchema,
  clusterId: described(idSchema, 'The cluster in whose figures it counts.'),
  phase: described(bulkPurchasePhase, 'The step that it has reached, in the words of its own kind.'),
  item: described(itemSchema, 'What is bought.'),
  bookId,
  currency,
  termsVersion: described(termsVersionSchema, 'The version of the current terms, which members consent to.'),
  answersCountFrom: described(
    termsVersionSchema,
    'The oldest version of the terms under which demands and offers still count.',
  ),
  demandClosesAt: described(instantSchema, 'The deadline for members to say how much they want.'),
  commitmentsCloseAt: described(instantSchema, 'The deadline for members to commit or to withdraw a commitment.'),
  openedAt,
  disclosure: frozenDisclosure,
  threshold: described(volume, 'What the commitments have to reach for the purchase to go ahead.'),
  progress: progressSchema,
  thresholdMet: nullable(Type.Boolean(), 'Whether the commitments reached it. Null until commitments are closed.'),
  packSize: nullable(
    quantityValueSchema,
    'Members take whole multiples of this quantity: the packages of the terms and, after the award, those of the supplier. Null if there are none.',
  ),
  collection: nullable(nameSchema, 'Where and when members collect the latest delivery. Null if nobody has said so.'),
  deliveryAt: nullable(instantSchema, 'When the ordered goods are expected. Null if nobody has said so.'),
  demanded: memberTotal(volume, 'What members intend to buy under the current terms. It binds nobody.'),
  committed: memberTotal(volume, 'What members have committed to.'),
  gap: memberTotal(volume, 'What is missing to reach the threshold. Zero if it is met.'),
});

/** A purchase as lists of joint actions show it. */
export interface ActionDocument extends ListedDocumentOf<typeof bulkPurchaseShape> {
  /** The category of its event stream, which is the kind of joint action. */
  readonly kind: 'bulkPurchase';
  readonly association: AssociationId;
  readonly openedBy: PersonId;
  /** When its phase began. */
  readonly phaseSince: Instant;
}

const baseline = defineDocument(
  'Baseline',
  'A baseline: what members would pay alone. Savings are measured against it.',
  {
    id,
    ...baselineFields,
    evidence: described(evidence, 'The quote or list.'),
    status: described(
      enumSchema('BaselineStatus', 'The status of a baseline.', {
        DECLARED: 'Somebody declared it.',
        VERIFIED: 'Another person verified it, which fixes it.',
      }),
      'How far it has come. Each value of the enum says what it means.',
    ),
    declaredById: described(idSchema, 'The person who declared it.'),
    verifiedById: nullable(idSchema, 'The person who verified it.'),
    corrects: optional(idSchema, 'The verified baseline that it replaces, or will once it is verified.'),
    isAfterOffer: optional(Type.Boolean(), 'True if it was corrected when an offer was known already.'),
    isWithOffer: optional(Type.Boolean(), 'True if it was stated together with a known price.'),
  },
);

const offer = defineDocument('Offer', 'A supplier’s offer on the pooled quantity.', {
  id,
  ...offerFields,
  ...bidTimes,
  expired: described(
    Type.Boolean(),
    'Whether it is not valid: it expired before it was awarded, it was corrected, the supplier will not deliver, or it is a bid on paper that nobody has confirmed.',
  ),
  isOnPaper: described(Type.Boolean(), 'Whether an officer entered it from a sealed bid that came in an envelope.'),
  evidence: described(evidence, 'The offer as it was received.'),
  paper: optional(evidence, 'The signed offer that came with a sealed bid, if there was one.'),
});

const award = defineDocument('Award', 'The award: the chosen offer, by whom, and why.', {
  offerId: described(idSchema, 'The offer, by the id that it got when it was recorded.'),
  supplierId,
  reason: described(sealedText, 'Why this offer was chosen without bids. Null if it was erased.'),
  proposedById: described(idSchema, 'The person who proposed it.'),
  approvedByIds: described(Type.Array(idSchema), 'The people who approved it.'),
  approvalsOutstanding: described(count, 'How many approvals are still missing.'),
});

const previous = defineDocument('PreviousPurchase', 'The earlier purchase that a purchase repeats.', {
  purchaseId: described(idSchema, 'The purchase, as `bulkPurchases` lists it.'),
  supplierId: nullable(idSchema, 'The supplier that was awarded it. Null if none was.'),
});

const knownPrice = defineDocument('KnownPrice', 'The bounds of a purchase whose price was known from the start.', {
  ...knownPriceFields,
  rejectionReason: memberTotal(nullable(sealedText), 'Why the latest version was rejected. Null if it was not.'),
});

const conflict = defineDocument('ConflictOfInterest', 'An officer’s personal interest in a supplier.', {
  personId: described(idSchema, 'The officer who stated it.'),
});

const confirmation = defineDocument('Confirmation', 'What was ordered when the purchase was confirmed.', {
  supplierId,
  reference: optional(nameSchema, 'The number of the order.'),
  unitPrice: described(unitPriceSchema, 'The price of a unit of goods, at the price tier that was reached.'),
  quantity: memberTotal(quantitySchema, 'All of it.'),
  landedCost: memberTotal(moneySchema, 'Goods and charges together.'),
});

const inspection = defineDocument('Inspection', 'The result of an inspection.', {
  ...inspectionFields,
  remark: optional(sealedText, 'The inspector’s remark. Null if it was erased.'),
});

const delivery = defineDocument('Delivery', 'Goods that arrived, all or a part of them.', {
  id,
  quantity: described(quantitySchema, 'The quantity that arrived.'),
  freeQuantity: freeQuantityField,
  reference: optional(nameSchema, 'The number of the delivery note.'),
  evidence: optional(evidence, 'The delivery note. Null if none was attached.'),
  recordedAt: described(instantSchema, 'When it arrived.'),
  recordedById: described(idSchema, 'The person who recorded or last corrected it. Another one inspects it.'),
  originalId: optional(idSchema, 'For a corrected delivery: the id that it had first.'),
  inspection: nullable(inspection, 'Null until it is inspected.'),
});

const lineId = described(idSchema, 'Identifies the line. It is unique only within its invoice.');

const invoice = defineDocument('Invoice', 'A supplier’s invoice.', {
  id,
  supplierId,
  number: described(nameSchema, 'The number that the supplier printed on it.'),
  lines: described(
    Type.Array(
      defineDocument('InvoiceLine', 'One line of an invoice.', {
        lineId,
        ...newInvoiceLineSchema.properties,
        tax: lineTax,
      }),
    ),
    'The amounts that the invoice is made of.',
  ),
  total: described(moneySchema, 'The sum of its lines.'),
  foreignAmount: optional(moneySchema, 'Its total in the currency of the offer. Null if it is in that of the books.'),
  evidence: described(evidence, 'The invoice as the supplier sent it.'),
  invoicedAt: optional(instantSchema, 'Its own date, on which it counts in the books. Null if none was given.'),
  dueAt: dueAtSchema,
  returned: managersOnly(returnedField, 'The goods that went back with this credit note, if any.'),
  creditsId: nullable(idSchema, 'For a credit note: the invoice that it reduces.'),
  awaitsApproval: described(
    Type.Boolean(),
    'Whether it differs from the agreement, so that a second person has to approve it before it is shared.',
  ),
  voided: described(Type.Boolean(), 'True if the invoice was taken back and no longer counts.'),
  allocationId: nullable(
    idSchema,
    'The allocation that shares it among the members. Null before that, and after the allocation was taken back.',
  ),
});

/**
 * The details of a purchase that lists do not show and that belong to no single member. The API adds them to the fields
 * of `bulkPurchaseShape`.
 */
export const purchaseDetailsShape = defineDocument('BulkPurchase', 'A bulk purchase: members buy one item together.', {
  terms: described(termsSchema, 'The current terms.'),
  fee: frozenFee,
  previous: nullable(previous, 'What it repeats. Null unless it was opened again.'),
  knownPrice: optional(knownPrice, 'Null unless it was opened by `buyAtKnownPrice`.'),
  baselines: described(Type.Array(baseline), 'A baseline, against which savings are measured.'),
  offers: described(Type.Array(offer), 'Suppliers’ offers.'),
  award: nullable(award, 'The award. Null before there is one.'),
  conflictsOfInterest: described(Type.Array(conflict), 'The officers who have no part in the choice of the offer.'),
  confirmation: nullable(confirmation, 'Null until it is confirmed.'),
  deliveries: memberTotal(Type.Array(delivery), 'What arrived.'),
  acceptedQuantity: memberTotal(
    nullable(quantitySchema),
    'The total accepted quantity, once the delivery is complete.',
  ),
  invoices: memberTotal(Type.Array(invoice), 'Suppliers’ invoices.'),
  endReason: nullable(reasonSchema, 'Why it failed or was cancelled.'),
});
/** The details of a purchase. `ActionDocument` has its title and phase, and `ParticipantDocument` a member's part. */
export interface PurchaseDocument extends ListedDocumentOf<typeof purchaseDetailsShape> {
  readonly disclosure: Disclosure;
  /** When the required quality was last edited, after members were invited. */
  readonly qualityEditedAt?: Instant;
  /** Set once all members have taken their planned parts. */
  readonly isCollected?: true;
  /** When each date was last moved. */
  readonly movedAt?: Partial<Record<'demandClosesAt' | 'commitmentsCloseAt' | 'deliveryAt', Instant>>;

  readonly openedBy: PersonId;
  readonly phaseSince: Instant;
}
