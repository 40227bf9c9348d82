// Invoices and credit notes of any supplier. One that differs from what was agreed needs a second person.
import { Type } from '@sinclair/typebox';
import { compact, omit, sumBy } from 'es-toolkit';
import {
  accept,
  Decimal,
  described,
  money,
  named,
  newIdOf,
  optional,
  quantityValueSchema,
  refuse,
  type Instant,
} from '@jointly/kernel';
import { isNotClusterAgent, requiresRole, getRules, supplierIsActive, type SupplierLookups } from '../../../authority';
import type { AccountLookups } from '../../../accounts/lookups';
import { requireExisting } from '../../../framework/existing';
import { firstRefusalIn } from '../../../framework/first-refusal';
import { unitPriceSchema } from '../../../framework/price';
import { noSuch } from '../../../framework/refusals';
import {
  amountSchema,
  idSchema,
  instantSchema,
  listSchema,
  nameSchema,
  objectSchema,
  shareSchema,
  type FieldValues,
} from '../../../framework/schemas';
import { accountStream, bookOf, supplierStream, supplyAgreementStream } from '../../../framework/streams';
import { amountRefusal, moneyRefusal } from '../../../joint-action/amounts';
import { evidenceSchema } from '../../../parts/evidence';
import { dueByTerms, usedNumberRefusal } from '../../../accounts/rules/supplier-invoice';
import { orderedInLastYear, type AgreementLookups } from '../agreement/state';
import { freeLineSchema, type Owed } from '../events/billing';
import { articleCodeSchema, partRefusal } from '../price-list/article';
import { articlesIn, deliverableIn } from '../extras/articles';
import { articleLimits, type Articles } from '../price-list/price-list';
import { refusal } from '../refusals';
import {
  agreedAmount,
  awaitsInvoice,
  grossAmountOf,
  invoicedIn,
  netAmountOf,
  nothingInvoiced,
  restated,
  sharedLinesOf,
  standingPapers,
  taxedLinesIn,
  expectedOfSupplier,
} from '../rules/invoice';
import { amountBeyondOrder, approvalGrounds, excessIn, hasPlainInvoice } from '../rules/invoice-approval';
import { roundSpendingRefusal } from '../rules/spending';
import { withPaper, type Round, withoutPaper } from '../state';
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
import { type RoundEvent } from '../events';
import { canBeVoided, findInvoice, paperVoidedEvent } from './deciding-invoices';
import { replacedReason } from '../../../framework/approval';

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

/** The most free lines of one paper, and the most shared ones of a round. */
const most = 30;

const invoice = {
  supplierId: optional(idSchema, 'Who has sent it, such as a driver. Absent for the round’s supplier.'),
  number: described(nameSchema, 'The number of the invoice or credit note.'),
  credits: optional(idSchema, 'For a credit note: the invoice that it reduces.'),
  corrects: optional(
    idSchema,
    'A paper that was entered wrongly. It is voided once this one counts. Its dates stay unless new ones are given.',
  ),
  lines: described(
    Type.Array(restatedSchema, { maxItems: articleLimits.inList, default: [] }),
    'The lines that differ from the received quantity that is not invoiced yet, the agreed price or the listed rate of tax. For another supplier: all lines. For a credit note: those that it changes.',
  ),
  freight: optional(amountSchema, 'The whole freight without tax, if it differs from the order or the invoice.'),
  freeLines: optional(listSchema(freeLineSchema, most), 'Its lines that are no articles, 30 at most.'),
  isPart: optional(
    Type.Boolean(),
    'True if the paper also covers other rounds. Lines and total are this round’s part.',
  ),
  total: described(amountSchema, 'The printed total with tax. For a credit note: the amount that is credited.'),
  invoicedAt: optional(instantSchema, 'Its date. Absent for today.'),
  dueAt: optional(instantSchema, 'When it is due. Absent for the payment time of the terms.'),
  evidence: described(evidenceSchema, 'The invoice or credit note.'),
};
type Input = FieldValues<typeof invoice>;
type Lookups = RoundLookups & AccountLookups & AgreementLookups & SupplierLookups;
type InvoiceRule = RoundRule<Input, Lookups>;

const findCredited = (round: Round, { credits }: Pick<Input, 'credits'>) => standingPapers(round).get(credits ?? '');

const senderOf = (round: Round, data: Pick<Input, 'credits' | 'supplierId'>): string =>
  findCredited(round, data)?.owed.supplierId ?? data.supplierId ?? round.supplierId;

/** The invoice before and after this paper, and by how much the paper raises it with tax. */
function readPaper(round: Round, articles: Articles, data: Input) {
  const credited = findCredited(round, data);
  const expected =
    senderOf(round, data) === round.supplierId ? expectedOfSupplier(round, articles, data) : nothingInvoiced;
  const before = credited ?? nothingInvoiced;
  const after = restated(round, articles, credited ?? expected, data);
  return { credited, before, after, gross: grossAmountOf(round, after) - grossAmountOf(round, before) };
}

export const noInvoiceWaits: RoundRule = ({ invoices }) =>
  invoices.at(-1)?.approval === 'AWAITED' ? refusal('INVOICE_WAITS') : undefined;

const canBeCorrected: InvoiceRule = (round, command, known) => {
  // For a form that is not filled in yet, reading a missing field of the data throws. The copy gives undefined.
  const { corrects: invoiceId } = { ...command.data };
  const refused = invoiceId === undefined ? undefined : canBeVoided(round, { ...command, data: { invoiceId } }, known);
  return refused && { ...refused, field: 'corrects' };
};

/** A paper is judged in the round without the one that it corrects. */
const withoutCorrected = (round: Round, { ...data }: Input): Round =>
  data.corrects === undefined ? round : withoutPaper(round, data.corrects);

/** The papers that a correction replaces: one that is owed at present, and one that waits for approval. */
function findReplaced(round: Round, { corrects = '' }: Input) {
  const named = findInvoice(round, corrects);
  return named?.approval === 'AWAITED'
    ? { counted: named.replaces?.paper, waiting: named }
    : { counted: named, waiting: undefined };
}

const afterVoiding =
  (rule: InvoiceRule): InvoiceRule =>
  (round, command, known) =>
    rule(withoutCorrected(round, command.data), command, known);

const hasKnownSender: InvoiceRule = (round, command, known) => {
  const { credits, supplierId = round.supplierId } = command.data;
  if (credits !== undefined) return findCredited(round, command.data) ? undefined : noSuch('invoice', 'credits');
  return supplierId === round.supplierId ? undefined : supplierIsActive(command, round, known);
};

/** The parts of a paper for several rounds have the same number. */
const hasNewNumber: InvoiceRule = (round, { data }, known) => {
  const recorded = round.invoices.map(({ owed }) => owed).filter((one) => one.supplierId === senderOf(round, data));
  const isPart = data.isPart && recorded.every(({ number }) => number !== data.number);
  const keepsNumber = compact(Object.values(findReplaced(round, data))).some(
    ({ owed }) => owed.number === data.number && owed.supplierId === senderOf(round, data),
  );
  return isPart || keepsNumber ? undefined : usedNumberRefusal(data.number, recorded, known);
};

const hasValidFreeLines: InvoiceRule = (round, { data }) =>
  sharedLinesOf(invoicedIn(round)).length + sharedLinesOf(data).length > most
    ? refusal('TOO_MANY_SHARED_LINES', { most })
    : firstRefusalIn(data.freeLines ?? [], ({ amount }, at) => {
        const field = `freeLines.${at}.amount`;
        return moneyRefusal(round, amount, field) ?? partRefusal(Math.abs(amount.minor), field);
      });

const hasValidFigures: InvoiceRule = (round, { data, now }, known) =>
  (data.invoicedAt && data.invoicedAt > now ? refusal('OCCURRED_IN_THE_FUTURE', { field: 'invoicedAt' }) : undefined) ??
  moneyRefusal(round, data.freight, 'freight') ??
  moneyRefusal(round, data.total, 'total') ??
  linesRefusal(
    deliverableIn(round, known),
    data.lines,
    'lines',
    (line, article, field) =>
      decimalsRefusal(line, article, field) ?? moneyRefusal(round, line.unitPrice, `${field}.unitPrice`),
  ) ??
  amountRefusal(
    new Decimal(sumBy([invoicedIn(round), readPaper(round, articlesIn(round, known), data).after], netAmountOf)),
    'lines',
  );

/**
 * The printed total must be the sum of the lines, apart from rounding. For a credit note, it must be the amount by
 * which the invoice falls. An invoice of nothing only says that goods which await one are free.
 */
const totalMatchesLines: InvoiceRule = (round, { data }, known) => {
  const { credited, after, gross } = readPaper(round, articlesIn(round, known), data);
  if (credited && (gross >= 0 || data.total.minor === 0)) return refusal('CREDIT_NOT_LOWER');
  const isEmpty = gross === 0 && !after.freeLines && round.invoices.length > 0;
  if (isEmpty && !awaitsInvoice(round, articlesIn(round, known))) return refusal('ROUND_INVOICED');
  // A credit note has only the lines that it changes, and the freight.
  const roundingTolerance = credited
    ? Math.min(taxedLinesIn(round, credited), data.lines.length + 1) + (data.freeLines?.length ?? 0)
    : taxedLinesIn(round, after);
  if (Math.abs(data.total.minor - Math.abs(gross)) <= roundingTolerance) return undefined;
  return refusal('WRONG_TOTAL', { sum: money(Math.abs(gross), round.currency) });
};

export const newRoundInvoiceId = newIdOf('roundInvoice');

/** Whether the agreement's rounds would cost more than its ceiling with this amount. */
function passesCeiling({ terms }: Round, more: number, now: Instant, { agreement: { state } }: AgreementLookups) {
  const agreement = requireExisting(state);
  return more > 0 && orderedInLastYear(agreement, now) + more > (agreement.approved?.terms ?? terms).ceiling.minor;
}

export const RecordRoundInvoice = roundCommand<Lookups, typeof invoice>({
  type: 'RecordRoundInvoice',
  description:
    'A treasurer records an invoice or a credit note for a round, from any supplier, or corrects one. Another person has to approve it if the treasurer also recorded the receipt, if a rate of tax differs, if it corrects or credits an approved paper, or if the papers ask for more than was agreed or than the ceiling allows. It takes two people unless it matches what two people agreed.',
  fields: invoice,
  lookups: withRound,
  lookupsOf: (round, association, data = {}) => ({
    account: accountStream(association, senderOf(round, data), bookOf(round.roundId)),
    supplier: supplierStream(association, senderOf(round, data)),
    agreement: supplyAgreementStream(association, round.agreementId),
  }),
  allowed: [requiresRole('TREASURER'), isNotClusterAgent],
  rules: [
    isReceived,
    isNotBusy,
    canBeCorrected,
    ...[noInvoiceWaits, hasKnownSender].map(afterVoiding),
    hasNewNumber,
    ...[hasValidFreeLines, hasValidFigures, totalMatchesLines].map(afterVoiding),
  ],
  decide: ({ id, now, actor: recorder, data }, present, known) => {
    const round = withoutCorrected(present, data);
    const { counted, waiting } = findReplaced(present, data);
    const corrected = waiting ?? counted;
    const { agreementId, terms, receipt, salesTax } = round;
    const articles = articlesIn(round, known);
    const amount = (minor: number) => money(minor, round.currency);
    const { credited, before, after, gross } = readPaper(round, articles, data);
    // The amounts of a credit note are negative.
    const total = gross < 0 ? 0 - data.total.minor : data.total.minor;
    const owed: Owed = {
      invoicedAt: corrected?.owed.invoicedAt ?? now,
      dueAt: corrected?.owed.dueAt ?? dueByTerms(terms.payment, receipt!.receivedAt, now),
      ...omit(data, ['lines', 'freight', 'freeLines', 'isPart', 'evidence', 'corrects']),
      invoiceId: newRoundInvoiceId(id),
      supplierId: senderOf(round, data),
      total: amount(total),
      recovered: amount(salesTax === undefined ? 0 : total - netAmountOf(after) + netAmountOf(before)),
    };
    const next = withPaper(round, { ...after, owed, recordedBy: recorder });
    const refused = roundSpendingRefusal(present, next, known);
    if (refused) return refuse(refused);
    const more = amountBeyondOrder(next, articles) - amountBeyondOrder(round, articles);
    const tolerance = getRules(known.association).invoiceTolerance;
    const exceedsCeiling = passesCeiling(round, more, now, known);
    const figures = {
      lines: [...after.lines],
      freight: amount(after.freight),
      ...(after.freeLines && { freeLines: [...after.freeLines] }),
      agreed: amount(agreedAmount(round, articles)),
      ...(!hasPlainInvoice(next) && { excess: amount(excessIn(next, articles)) }),
      ...(more !== 0 && { agreementId, beyondOrder: amount(more) }),
      grounds: approvalGrounds(next, articles, {
        recorder,
        tolerance,
        credited,
        exceedsCeiling,
        correctsApproved: counted?.approval === 'GIVEN',
        creditsApproved: findInvoice(round, data.credits ?? '')?.approval === 'GIVEN',
      }),
    };
    const stands = figures.grounds.length > 0 && counted && { corrects: counted.owed.invoiceId };
    return accept<RoundEvent>(
      ...compact([waiting, !stands && counted]).map((wrong) => paperVoidedEvent(wrong, replacedReason)),
      { type: 'RoundInvoiceRecorded', data: { ...owed, ...figures, ...stands, evidence: data.evidence } },
    );
  },
});
