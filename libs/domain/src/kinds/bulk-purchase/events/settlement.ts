// Events from the invoice to the last payment of a purchase. An "allocation" shares suppliers' invoices among the
// members. A decision about all members is followed by one event for each member. These events may need several appends
// to the log: `members` is the number of events, and `parts` is the number of appends.
import { Type } from '@sinclair/typebox';
import { defineEvent, moneySchema, optional, personal, quantitySchema } from '@jointly/kernel';
import { tradeDayField } from '../../../accounts/settlement/trade-day';
import { memberInvoiceSchema } from '../../../invoices/content';
import { evidenceAbout } from '../../../parts/evidence';
import {
  countSchema,
  enterpriseIdSchema,
  idSchema,
  instantSchema,
  listSchema,
  nameSchema,
  nonEmptyListSchema,
  optionalFlag,
  personIdSchema,
  reasonSchema,
} from '../../../framework/schemas';
import { partsSchema } from '../../../parts/appends';
import { allocatedLineSchema, invoiceLineSchema, returnedField } from './schemas';

/** The tax in an invoice's total that the association gets back. Members are not charged for it. */
const recovered = optional(moneySchema);

const foreignAmount = optional(
  moneySchema,
  'The total as the invoice states it, if that is in the offer’s currency. The other amounts are at the offer’s rate.',
);

/** The invoice's own date, which is its accounting date. Absent if nobody gave one. */
const invoiceDates = { invoicedAt: optional(instantSchema), ...tradeDayField };
const formerDocuments = optional(listSchema(nameSchema, 10), 'The numbers of the invoices that it may replace.');

export const InvoiceRecorded = defineEvent(
  'InvoiceRecorded',
  'A supplier’s invoice was recorded, with the kind of cost of each line.',
  {
    purchaseId: idSchema,
    invoiceId: idSchema,
    corrects: optional(
      idSchema,
      'The invoice or credit note that it replaces. That one is voided once this one counts.',
    ),
    /** For a credit note: the invoice that it reduces. Its amounts are negative. */
    credits: optional(idSchema),
    returned: returnedField,
    /**
     * Set if another person has to approve the invoice before it is owed: it exceeds the accepted goods at the agreed
     * price, or comes from another supplier.
     */
    awaitsApproval: optionalFlag(),
    waitsWithInvoice: optionalFlag('A credit note for an invoice that waits. Both are approved or voided together.'),
    supplierId: idSchema,
    number: nameSchema,
    formerDocuments,
    lines: nonEmptyListSchema(invoiceLineSchema, 50),
    total: moneySchema,
    foreignAmount,
    recovered,
    ...invoiceDates,
    dueAt: instantSchema,
    evidence: evidenceAbout('supplierId'),
  },
);

export const InvoiceApproved = defineEvent(
  'InvoiceApproved',
  'A second person approved an invoice that does not match the agreement. It is owed.',
  {
    purchaseId: idSchema,
    invoiceId: idSchema,
    credits: optional(idSchema, 'For a credit note: the invoice that it reduces.'),
    supplierId: idSchema,
    number: nameSchema,
    formerDocuments,
    total: moneySchema,
    foreignAmount,
    recovered,
    ...invoiceDates,
    dueAt: instantSchema,
    reason: optional(personal(reasonSchema, 'supplierId')),
  },
);

export const InvoiceQuestioned = defineEvent(
  'InvoiceQuestioned',
  'Less was accepted than an earlier invoice charges for. The invoice is shared once another person has approved it or a credit note covers the difference.',
  {
    purchaseId: idSchema,
    invoiceId: idSchema,
    supplierId: idSchema,
    total: moneySchema,
    recordedBy: personIdSchema,
  },
);

export const InvoiceVoided = defineEvent(
  'InvoiceVoided',
  'A wrong invoice or credit note was voided. It is not owed, and the next allocation takes back what was shared of it.',
  {
    purchaseId: idSchema,
    invoiceId: idSchema,
    supplierId: idSchema,
    total: moneySchema,
    recovered,
    ...invoiceDates,
    /** Set if nobody had approved the invoice, so that it was not owed yet. */
    awaitsApproval: optionalFlag(),
    reason: personal(reasonSchema, 'supplierId'),
  },
);

export const CostsAllocated = defineEvent(
  'CostsAllocated',
  'Invoices were shared among the members, exact to the currency’s smallest unit. A MemberCostAllocated follows for each member.',
  {
    purchaseId: idSchema,
    allocationId: idSchema,
    /** Invoices that were voided after they were shared are reversed. */
    invoiceIds: nonEmptyListSchema(idSchema, 50),
    /** The allocation that this one reverses, if it is about one voided invoice. */
    undoes: optional(idSchema),
    total: moneySchema,
    /** Zero if nothing was accepted. */
    members: countSchema,
    /** Costs above members' maximum prices, and the cost of the surplus. Members do not pay them. */
    borneByAssociation: moneySchema,
    /** The part that the association's reserve pays. The rest is a loss. */
    fromReserve: optional(moneySchema),
    leftovers: optional(moneySchema, 'The part of the loss that is for the surplus.'),
    /** The rate of a registered association, and all tax that is added to members' charges. */
    taxRate: optional(Type.String()),
    tax: optional(moneySchema),
    /** The part of the total that is the association's fee, which goes to its reserve. */
    fee: optional(moneySchema),
    again: optionalFlag('The invoices are shared again by other quantities. Members get the difference.'),
    invoiced: optionalFlag('Members get numbered invoices. Absent if an earlier version began the billing.'),
    dueAt: instantSchema,
    ...tradeDayField,
    parts: partsSchema,
  },
);

export const MemberCostAllocated = defineEvent(
  'MemberCostAllocated',
  'A member’s part of shared invoices, line by line, and what the member is charged.',
  {
    purchaseId: idSchema,
    allocationId: idSchema,
    enterpriseId: enterpriseIdSchema,
    chargeId: idSchema,
    /** An earlier charge, or the correction of one, that is reversed first. */
    undoes: optional(idSchema),
    /** The number of the invoice. Absent if several were shared together. */
    document: optional(nameSchema),
    formerDocuments: optional(
      listSchema(nameSchema, 10),
      'The numbers of earlier invoices that this one corrects. What disputes decided about them still counts.',
    ),
    replacedBy: optional(
      listSchema(nameSchema, 10),
      'For a voided invoice: the numbers of invoices that were approved beside it. What disputes decided moves to the one that corrects it.',
    ),
    revises: optionalFlag('Set for the difference after a hand-out. What disputes decided still counts.'),
    acceptedQuantity: quantitySchema,
    lines: nonEmptyListSchema(allocatedLineSchema, 500),
    /** The change of the amount above the member's maximum price, which the association pays. */
    relief: moneySchema,
    /** The change of the member's total charge for the purchase: the sum of the lines minus the relief. */
    amount: moneySchema,
    /** Tax that is added to the amount. */
    tax: optional(moneySchema),
    /** The part that was asked for before the order. It is not charged again. */
    prepaid: optional(moneySchema),
    dueAt: instantSchema,
    ...tradeDayField,
    memberInvoice: optional(memberInvoiceSchema),
  },
);

export const SettlementRecorded = defineEvent(
  'SettlementRecorded',
  'A member’s charge or a supplier’s invoice was paid, written off or taken back, or is open again.',
  {
    purchaseId: idSchema,
    itemId: idSchema,
    /** Present if a member's charge was settled. */
    enterpriseId: optional(enterpriseIdSchema),
    settled: Type.Boolean(),
    provisionalUntil: optional(
      instantSchema,
      'Present if a corrected bill of another joint action may take the money back. The purchase stays open until then.',
    ),
  },
);

export const BulkPurchaseClosed = defineEvent(
  'BulkPurchaseClosed',
  'Every invoice was shared and paid, and so was every member’s charge. The purchase is over.',
  { purchaseId: idSchema },
);

export const BulkPurchaseReopened = defineEvent(
  'BulkPurchaseReopened',
  'A closed purchase was reopened because a payment bounced, or goods or an invoice arrived late.',
  { purchaseId: idSchema },
);

export const BulkPurchaseCancelled = defineEvent(
  'BulkPurchaseCancelled',
  'A coordinator cancelled the purchase before any goods were accepted. It binds nobody.',
  {
    purchaseId: idSchema,
    /** The supplier whose order is cancelled. */
    supplierId: optional(idSchema),
    reason: reasonSchema,
  },
);
