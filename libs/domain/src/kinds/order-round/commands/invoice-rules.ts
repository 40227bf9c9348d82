// The rules that a supplier's invoice or credit note (a "paper") has to meet before it is recorded. A "free line" is a
// line that is no article, such as packaging or a discount.
import { compact } from 'es-toolkit';
import { Decimal, money, inputRefusal, sumMinor } from '@jointly/kernel';
import { usedNumberRefusal } from '../../../accounts/rules/supplier-invoice';
import { supplierIsActive } from '../../../authority';
import { findFirstRefusal } from '../../../framework/first-refusal';
import { noSuch } from '../../../framework/refusals';
import { amountRefusal, moneyRefusal } from '../../../joint-action/amounts';
import { getRoundArticles, listDeliverableArticles } from '../extras/articles';
import { lineAmountRefusal } from '../price-list/article';
import { refusal } from '../refusals';
import {
  awaitsInvoice,
  combineRecordedInvoices,
  calculateInvoiceNet,
  listSharedLines,
  countTaxedLines,
  calculateInvoiceGross,
} from '../rules/invoice';
import { canBeVoided } from './deciding-invoices';
import {
  findCredited,
  findReplaced,
  findSender,
  mostFreeLines,
  readPaper,
  withoutCorrected,
  type InvoiceInput,
  type InvoiceLookups,
} from './invoice-input';
import { takenNumberRefusal } from './invoice-number';
import { decimalsRefusal, isNotBusy, isReceived, linesRefusal, type RoundRule } from './round-command';
import { calculateRoundBills } from '../rules/billing';
import { sumWithheld } from '../rules/returns';
import { withPaper } from '../state';
import { returnsRefusal } from './returns';

type InvoiceRule = RoundRule<InvoiceInput, InvoiceLookups>;

export const noInvoiceWaits: RoundRule = ({ invoices }) =>
  invoices.at(-1)?.approval === 'AWAITED' ? refusal('INVOICE_WAITS') : undefined;

/** A correction voids the wrong paper, so the rules for voiding that paper apply. */
const canBeCorrected: InvoiceRule = (round, command, known) => {
  // Rules also run before a form is filled in, to find out whether to offer it. `data` then throws if a missing field
  // is read. A plain copy returns undefined instead.
  const { corrects: invoiceId } = { ...command.data };
  if (invoiceId === undefined) return undefined;
  const voidingRefusal = canBeVoided(round, { ...command, data: { invoiceId } }, known);
  return voidingRefusal && { ...voidingRefusal, field: 'corrects' };
};

const hasKnownSender: InvoiceRule = (round, command, known) => {
  const { credits, supplierId = round.supplierId } = command.data;
  const isCreditNote = credits !== undefined;
  if (isCreditNote) return findCredited(round, command.data) ? undefined : noSuch('invoice', 'credits');
  return supplierId === round.supplierId ? undefined : supplierIsActive(command, round, known);
};

/**
 * Refuses a number that the supplier has used before. There are two exceptions: a paper that covers several rounds has
 * the same number in each of them, and a correction may keep the number of the paper that it replaces.
 */
const hasNewNumber: InvoiceRule = (round, command, known) => {
  const { data } = command;
  const papersOfSender = round.invoices
    .map(({ owed }) => owed)
    .filter(({ supplierId }) => supplierId === findSender(round, data));
  // `isPart` means that the paper covers several rounds.
  const isNewPart = data.isPart && papersOfSender.every(({ number }) => number !== data.number);
  // A correction replaces an approved paper, one that waits for approval, or both. `owed` is a paper's supplier bill.
  const replacedPapers = findReplaced(round, data);
  const namesake = compact([replacedPapers.counted, replacedPapers.waiting]).find(
    ({ owed }) => owed.number === data.number && owed.supplierId === findSender(round, data),
  );
  if (namesake?.approval === 'AWAITED' && !data.isPart) return takenNumberRefusal(round, namesake, command, known);
  return isNewPart || namesake ? undefined : usedNumberRefusal(data.number, papersOfSender, known);
};

const hasValidFreeLines: InvoiceRule = (round, { data }) => {
  const sharedLineCount = listSharedLines(combineRecordedInvoices(round)).length + listSharedLines(data).length;
  if (sharedLineCount > mostFreeLines) return refusal('TOO_MANY_SHARED_LINES', { most: mostFreeLines });
  return findFirstRefusal(data.freeLines ?? [], ({ amount }, index) => {
    const field = `freeLines.${index}.amount`;
    return moneyRefusal(round, amount, field) ?? lineAmountRefusal(Math.abs(amount.minor), field);
  });
};

const hasValidLines: InvoiceRule = (round, { data }, known) =>
  linesRefusal(
    listDeliverableArticles(round, known),
    data.lines,
    'lines',
    (line, article, field) =>
      decimalsRefusal(line, article, field) ?? moneyRefusal(round, line.unitPrice, `${field}.unitPrice`),
  );

const hasValidReturns: InvoiceRule = (round, { data }, known) => {
  if (!data.returned) return undefined;
  const invoice = findCredited(round, data);
  if (!invoice || data.lines.length > 0 || data.freight || data.freeLines?.length)
    return inputRefusal('returned', 'must be on a credit note without lines and freight');
  return returnsRefusal(round, getRoundArticles(round, known), invoice, data.returned);
};

/** A supplier may credit more than returned goods were worth, but not more than its invoice or the member's bill. */
const creditFitsBills: InvoiceRule = (round, { data }, known) => {
  const articles = getRoundArticles(round, known);
  const { credited, after, returned } = readPaper(round, articles, data);
  if (!credited || !returned || sumWithheld(returned) >= 0) return undefined;
  const note = { ...credited, ...after, returned };
  const { bills } = calculateRoundBills(withPaper(round, note), articles);
  const isAboveBill = bills.some(
    ({ enterpriseId, lines }) =>
      returned.some((goods) => goods.enterpriseId === enterpriseId) &&
      sumMinor(lines.filter(({ kind }) => kind !== 'EMPTIES')) < 0,
  );
  const isAboveInvoice = data.total.minor > calculateInvoiceGross(round, credited);
  return isAboveBill || isAboveInvoice ? refusal('CREDIT_ABOVE_BILL', { field: 'total' }) : undefined;
};

/** All invoices of the round, with this paper, must add up to an amount that is not too large. */
const hasValidSum: InvoiceRule = (round, { data }, known) => {
  const { after: invoiceAfterPaper } = readPaper(round, getRoundArticles(round, known), data);
  const netSum = calculateInvoiceNet(combineRecordedInvoices(round)) + calculateInvoiceNet(invoiceAfterPaper);
  return amountRefusal(new Decimal(netSum), 'lines');
};

const hasValidFigures: InvoiceRule = (round, command, known) => {
  const { data, now } = command;
  if (data.invoicedAt && data.invoicedAt > now) return refusal('OCCURRED_IN_THE_FUTURE', { field: 'invoicedAt' });
  return (
    moneyRefusal(round, data.freight, 'freight') ??
    moneyRefusal(round, data.total, 'total') ??
    hasValidLines(round, command, known) ??
    hasValidSum(round, command, known)
  );
};

/**
 * The printed total must be the sum of the lines, apart from rounding. For a credit note, it must be the amount by
 * which the invoice falls. A further invoice that charges nothing is accepted only while goods still await an invoice.
 * It then records that those goods are free.
 */
const totalMatchesLines: InvoiceRule = (round, { data }, known) => {
  const {
    credited: creditedInvoice,
    after: invoiceAfterPaper,
    grossChange,
  } = readPaper(round, getRoundArticles(round, known), data);
  const lowersInvoice = (grossChange < 0 || data.returned !== undefined) && data.total.minor !== 0;
  if (creditedInvoice && !lowersInvoice) return refusal('CREDIT_NOT_LOWER');
  if (data.returned) return undefined;

  const chargesNothing = grossChange === 0 && !invoiceAfterPaper.freeLines;
  const isEmptyFurtherInvoice = chargesNothing && round.invoices.length > 0;
  if (isEmptyFurtherInvoice && !awaitsInvoice(round, getRoundArticles(round, known))) return refusal('ROUND_INVOICED');

  // Each taxed line may be off by one minor unit. A credit note has only the lines that it changes, and the freight.
  const changedLinesAndFreight = data.lines.length + 1;
  const freeLineCount = data.freeLines?.length ?? 0;
  const roundingTolerance = creditedInvoice
    ? Math.min(countTaxedLines(round, creditedInvoice), changedLinesAndFreight) + freeLineCount
    : countTaxedLines(round, invoiceAfterPaper);
  const sumOfLines = Math.abs(grossChange);
  if (Math.abs(data.total.minor - sumOfLines) <= roundingTolerance) return undefined;
  return refusal('WRONG_TOTAL', { sum: money(sumOfLines, round.currency) });
};

/** Applies a rule to the round as it would be once the corrected paper is voided. */
function afterVoiding(rule: InvoiceRule): InvoiceRule {
  return (round, command, known) => rule(withoutCorrected(round, command.data), command, known);
}

export const newPaperRules: readonly InvoiceRule[] = [
  isReceived,
  isNotBusy,
  canBeCorrected,
  afterVoiding(noInvoiceWaits),
  afterVoiding(hasKnownSender),
  hasNewNumber,
  afterVoiding(hasValidFreeLines),
  afterVoiding(hasValidReturns),
  afterVoiding(hasValidFigures),
  afterVoiding(totalMatchesLines),
  afterVoiding(creditFitsBills),
];
