// What a treasurer enters of a supplier's invoice or credit note (a "paper"), and how that input is read.
import { Type } from '@sinclair/typebox';
import { described, named, optional, quantityValueSchema, money } from '@jointly/kernel';
import type { AccountLookups } from '../../../accounts/lookups';
import type { SupplierLookups } from '../../../authority';
import { unitPriceSchema } from '../../../framework/price';
import {
  amountSchema,
  idSchema,
  instantSchema,
  listSchema,
  nameSchema,
  objectSchema,
  shareSchema,
  type FieldValues,
  nonEmptyListSchema,
} from '../../../framework/schemas';
import { evidenceSchema } from '../../../parts/evidence';
import type { AgreementLookups } from '../agreement/state';
import { freeLineSchema } from '../events/billing';
import { articleCodeSchema } from '../price-list/article';
import { articleLimits, type Articles } from '../price-list/price-list';
import { expectedOfCreditNote, expectedOfSupplier } from '../rules/expected-invoice';
import {
  calculateInvoiceGross,
  nothingInvoiced,
  applyStatedFigures,
  standingPapers,
  type Invoiced,
} from '../rules/invoice';
import { withoutPaper, type Round } from '../state';
import { findInvoice } from './deciding-invoices';
import type { RoundLookups } from './round-command';
import { returnedArticleSchema } from '../events/returns';
import { creditReturns, withFreeParts, withoutReturned } from './returns';

const restatedLineSchema = named(
  'RestatedLine',
  'A line of a supplier’s invoice as it stands. What is left out is as expected, or as it was before a credit note.',
  objectSchema({
    article: articleCodeSchema,
    quantity: optional(quantityValueSchema, 'The whole quantity that is charged.'),
    unitPrice: optional(unitPriceSchema, 'The price without tax.'),
    taxRate: optional(shareSchema, 'The tax as a fraction of the net price: "0.15" is 15 %.'),
  }),
);

/** The most lines that are no articles on one paper, and the most that members share in a round. */
export const mostFreeLines = 30;

export const invoiceFields = {
  supplierId: optional(idSchema, 'Who has sent it, such as a driver. Absent for the round’s supplier.'),
  number: described(nameSchema, 'The number of the invoice or credit note.'),
  credits: optional(idSchema, 'For a credit note: the invoice that it reduces.'),
  returned: optional(
    nonEmptyListSchema(returnedArticleSchema, mostFreeLines),
    'For a credit note: the goods that went back, in place of lines and freight. Those who gave them back get the whole `total`: at once, or with the next billing if other changes are unbilled.',
  ),
  corrects: optional(
    idSchema,
    'A paper that was entered wrongly. It is voided once this one counts. Its dates stay unless new ones are given.',
  ),
  lines: described(
    Type.Array(restatedLineSchema, { maxItems: articleLimits.inList, default: [] }),
    'The lines that differ from the received quantity that is not invoiced yet, the agreed price or the listed rate of tax. For another supplier: all lines. For a credit note: those that it changes.',
  ),
  freight: optional(amountSchema, 'The whole freight without tax, if it differs from the order or the invoice.'),
  freeLines: optional(listSchema(freeLineSchema, mostFreeLines), 'Its lines that are no articles, 30 at most.'),
  isPart: optional(
    Type.Boolean(),
    'True if the paper also covers other rounds. Lines and total are this round’s part.',
  ),
  total: described(amountSchema, 'The printed total with tax. For a credit note: the amount that is credited.'),
  invoicedAt: optional(instantSchema, 'Its date. Absent for today.'),
  dueAt: optional(instantSchema, 'When it is due. Absent for the payment time of the terms.'),
  evidence: described(evidenceSchema, 'The invoice or credit note.'),
};
export type InvoiceInput = FieldValues<typeof invoiceFields>;
export type InvoiceLookups = RoundLookups & AccountLookups & AgreementLookups & SupplierLookups;

/** Finds the invoice that a credit note reduces, as it stands after earlier credit notes. */
export const findCredited = (round: Round, { credits }: Pick<InvoiceInput, 'credits'>) =>
  standingPapers(round).get(credits ?? '');

/** Finds the supplier that sent the paper. A credit note comes from the supplier of its invoice. */
export const findSender = (round: Round, data: Pick<InvoiceInput, 'credits' | 'supplierId'>): string =>
  findCredited(round, data)?.owed.supplierId ?? data.supplierId ?? round.supplierId;

function findExpected(round: Round, articles: Articles, data: InvoiceInput): Invoiced {
  const credited = findCredited(round, data);
  if (credited) return expectedOfCreditNote(round, articles, credited, data);
  return findSender(round, data) === round.supplierId ? expectedOfSupplier(round, articles, data) : nothingInvoiced;
}

/** Calculates the invoice before and after this paper, and by how much the paper raises it with tax (`grossChange`). */
export function readPaper(round: Round, articles: Articles, data: InvoiceInput) {
  const credited = findCredited(round, data);
  const before = credited ?? nothingInvoiced;
  const returns = data.returned && withFreeParts(round, before, data.returned);
  const expected = returns ? withoutReturned(before, returns) : findExpected(round, articles, data);
  const after = applyStatedFigures(round, articles, expected, data);
  const grossChange = calculateInvoiceGross(round, after) - calculateInvoiceGross(round, before);
  const returned =
    returns && creditReturns(round, before, returns, money(0 - grossChange - data.total.minor, round.currency));
  return { credited, before, after, grossChange, returned };
}
export type PaperReading = ReturnType<typeof readPaper>;

/** Returns the round without the paper that the input corrects, if any. The new paper is checked against this round. */
export function withoutCorrected(round: Round, data: InvoiceInput): Round {
  // Rules also run before a form is filled in, to find out whether to offer it. `data` then throws if a missing field
  // is read. A plain copy returns undefined instead.
  const { corrects } = { ...data };
  return corrects === undefined ? round : withoutPaper(round, corrects);
}

/**
 * Finds the papers that a correction replaces. `counted` is a paper that is owed already, and `waiting` is one that
 * waits for approval. Both exist if the input corrects a correction that still waits.
 */
export function findReplaced(round: Round, { corrects = '' }: InvoiceInput) {
  const correctedPaper = findInvoice(round, corrects);
  return correctedPaper?.approval === 'AWAITED'
    ? { counted: correctedPaper.replaces?.paper, waiting: correctedPaper }
    : { counted: correctedPaper, waiting: undefined };
}
