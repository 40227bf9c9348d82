// The supplier's invoice and credit notes. One that differs from what was agreed needs a second person.
import { Type, type Static, type TObject } from '@sinclair/typebox';
import { accept, Decimal, described, money, named, newIdOf, optional, quantityValueSchema } from '@jointly/kernel';
import { isNotClusterAgent, requiresRole, getRules, mayKeepBooks, type AccountLookups } from '../../../authority';
import { secondPersonRefusal } from '../../../framework/approval';
import { unitPriceSchema } from '../../../framework/price';
import { noSuch } from '../../../framework/refusals';
import {
  amountSchema,
  idSchema,
  instantSchema,
  nameSchema,
  objectSchema,
  reasonSchema,
  shareSchema,
} from '../../../framework/schemas';
import { accountStream } from '../../../framework/streams';
import { amountRefusal, moneyRefusal } from '../../../parts/amounts';
import { evidenceSchema } from '../../../parts/evidence';
import { dueByTerms, usedNumberRefusal } from '../../../parts/supplier-invoice';
import { articleCodeSchema } from '../price-list/article';
import { articleLimits, articlesOf } from '../price-list/price-list';
import { refusal } from '../refusals';
import { agreedInvoice, approvalGrounds, grossAmountOf, netAmountOf, restated, taxedLinesIn } from '../rules/invoice';
import type { Round } from '../state';
import {
  decimalsRefusal,
  isNotBusy,
  isReceived,
  linesRefusal,
  roundCommand,
  withRound,
  type RoundLookups,
  type RoundRule,
} from './round-command';

const restatedSchema = named(
  'RestatedLine',
  'A line of a supplier’s invoice as it stands. What is left out is as expected, or as it was before a credit note.',
  objectSchema({
    article: articleCodeSchema,
    quantity: optional(quantityValueSchema, 'The whole quantity that is charged.'),
    unitPrice: optional(unitPriceSchema, 'The price without tax.'),
    taxRate: optional(shareSchema, 'The tax as a fraction of the net price: "0.15" is 15 %.'),
  }),
);

const invoice = {
  number: described(nameSchema, 'The number of the invoice or credit note.'),
  credits: optional(idSchema, 'For a credit note: the invoice that it reduces.'),
  lines: described(
    Type.Array(restatedSchema, { maxItems: articleLimits.inList, default: [] }),
    'The lines that differ from the received quantity, the agreed price or the listed rate of tax. For a credit note: those that it changes.',
  ),
  freight: optional(amountSchema, 'The whole freight without tax, if it differs from the order or the invoice.'),
  total: described(amountSchema, 'The printed total with tax. For a credit note: the amount that is credited.'),
  invoicedAt: optional(instantSchema, 'Its date. Absent for today.'),
  dueAt: optional(instantSchema, 'When it is due. Absent for the payment time of the terms.'),
  evidence: described(evidenceSchema, 'The invoice or credit note.'),
};
type Input = Static<TObject<typeof invoice>>;
type InvoiceRule = RoundRule<Input, AccountLookups>;

const invoiceAfterInput = (round: Round, { lines, freight }: Input, known: RoundLookups) =>
  restated(round, articlesOf(known), lines, freight?.minor);

export const noInvoiceWaits: RoundRule = ({ invoices }) =>
  invoices.at(-1)?.approval === 'AWAITED' ? refusal('INVOICE_WAITS') : undefined;

/** A round has one invoice. All later documents are credit notes for it. */
const isFirstOrCredit: InvoiceRule = ({ invoices }, { data: { number, credits } }, known) => {
  const recorded = invoices.map(({ owed }) => owed);
  // Both are undefined for the first invoice. A credit note names that invoice.
  if (credits === recorded[0]?.invoiceId) return usedNumberRefusal(number, recorded, known);
  return credits === undefined ? refusal('ROUND_INVOICED') : noSuch('invoice', 'credits');
};

const hasValidFigures: InvoiceRule = (round, { data, now }, known) =>
  (data.invoicedAt && data.invoicedAt > now ? refusal('OCCURRED_IN_THE_FUTURE', { field: 'invoicedAt' }) : undefined) ??
  moneyRefusal(round, data.freight, 'freight') ??
  moneyRefusal(round, data.total, 'total') ??
  linesRefusal(
    articlesOf(known),
    data.lines,
    'lines',
    ({ quantity = '0', unitPrice }, article, field) =>
      decimalsRefusal(quantity, article, field) ?? moneyRefusal(round, unitPrice, `${field}.unitPrice`),
  ) ??
  amountRefusal(new Decimal(netAmountOf(invoiceAfterInput(round, data, known))), 'lines');

/**
 * The printed total must be the sum of the lines, apart from rounding. For a credit note, it must be the amount by
 * which the invoice falls.
 */
const totalMatchesLines: InvoiceRule = (round, { data }, known) => {
  const [after, before] = [invoiceAfterInput(round, data, known), round.invoices.at(-1)];
  const sum = before ? grossAmountOf(round, before) - grossAmountOf(round, after) : grossAmountOf(round, after);
  if (before && (sum <= 0 || data.total.minor === 0)) return refusal('CREDIT_NOT_LOWER');
  // A credit note has only the lines that it changes, and the freight.
  const roundingTolerance = before
    ? Math.min(taxedLinesIn(round, before), data.lines.length + 1)
    : taxedLinesIn(round, after);
  if (Math.abs(data.total.minor - sum) <= roundingTolerance) return undefined;
  return refusal('WRONG_TOTAL', { sum: money(sum, round.currency) });
};

export const newRoundInvoiceId = newIdOf('roundInvoice');

export const RecordRoundInvoice = roundCommand<RoundLookups & AccountLookups, typeof invoice>({
  type: 'RecordRoundInvoice',
  description:
    'A treasurer records the supplier’s invoice for a round, or a credit note. Another person has to approve it if the treasurer also recorded the receipt, if a rate of tax differs, or if it asks for more than was agreed.',
  fields: invoice,
  lookups: withRound,
  lookupsOf: ({ supplierId }, association) => ({ account: accountStream(association, supplierId) }),
  allowed: [requiresRole('TREASURER'), isNotClusterAgent],
  rules: [isReceived, isNotBusy, noInvoiceWaits, isFirstOrCredit, hasValidFigures, totalMatchesLines],
  decide: ({ id, now, actor: recorder, data }, round, known) => {
    const { supplierId, currency, terms, receipt, salesTax } = round;
    const [articles, after, before] = [articlesOf(known), invoiceAfterInput(round, data, known), round.invoices.at(-1)];
    // If there is an earlier document, this one is a credit note, and its amounts are negative.
    const total = before ? -data.total.minor : data.total.minor;
    const tax = total - (netAmountOf(after) - (before ? netAmountOf(before) : 0));
    const tolerance = getRules(known.association).invoiceTolerance;
    const figures = {
      lines: [...after.lines],
      freight: money(after.freight, currency),
      total: money(total, currency),
      recovered: money(salesTax === undefined ? 0 : tax, currency),
      agreed: money(netAmountOf(agreedInvoice(round, articles)), currency),
      grounds: approvalGrounds(round, articles, after, { recorder, tolerance }),
    };
    const dates = { invoicedAt: now, dueAt: dueByTerms(terms.payment, receipt!.receivedAt, now) };
    const ids = { invoiceId: newRoundInvoiceId(id), supplierId };
    return accept({ type: 'RoundInvoiceRecorded', data: { ...dates, ...data, ...ids, ...figures } });
  },
});

const anInvoice = { invoiceId: described(idSchema, 'The invoice or credit note.') };
type OnInvoice = RoundRule<{ readonly invoiceId: string }>;

const noInvoice = noSuch('invoice', 'invoiceId');
const findInvoice = ({ invoices }: Round, id: string) => invoices.find(({ owed }) => owed.invoiceId === id);

const isProposedByAnother: OnInvoice = (round, { actor, data }) => {
  const found = findInvoice(round, data.invoiceId);
  if (!found) return noInvoice;
  return found.approval === 'AWAITED'
    ? secondPersonRefusal(actor, { by: found.recordedBy })
    : refusal('ALREADY_APPROVED');
};

const approval = { ...anInvoice, reason: optional(reasonSchema, 'Why it is correct although it differs.') };

export const ApproveRoundInvoice = roundCommand<RoundLookups, typeof approval>({
  type: 'ApproveRoundInvoice',
  description:
    'Another person approves the supplier’s invoice for a round. It is then owed, and members can be billed.',
  isStep: true,
  fields: approval,
  lookups: withRound,
  allowed: mayKeepBooks,
  rules: [isProposedByAnother],
  decide: ({ data }, { invoices }) =>
    accept({ type: 'RoundInvoiceApproved', data: { ...invoices.at(-1)!.owed, ...data } }),
});

/** Only the latest document can be voided, since a credit note builds on the one before it. */
const isTheLastInvoice: OnInvoice = (round, { data }) => {
  const found = findInvoice(round, data.invoiceId);
  if (!found) return noInvoice;
  return found === round.invoices.at(-1) ? undefined : refusal('CREDITED');
};

const voiding = { ...anInvoice, reason: described(reasonSchema, 'What is wrong with it.') };

export const VoidRoundInvoice = roundCommand<RoundLookups, typeof voiding>({
  type: 'VoidRoundInvoice',
  description:
    'A treasurer voids a wrong invoice or credit note of a round. The corrected one can have the same number. Members’ invoices change with the next billing.',
  fields: voiding,
  lookups: withRound,
  allowed: [requiresRole('TREASURER'), isNotClusterAgent],
  rules: [isTheLastInvoice, isNotBusy],
  decide: ({ data }, { invoices }) => {
    const { owed, approval } = invoices.at(-1)!;
    return accept({ type: 'RoundInvoiceVoided', data: { ...owed, ...data, wasOwed: approval !== 'AWAITED' } });
  },
});
