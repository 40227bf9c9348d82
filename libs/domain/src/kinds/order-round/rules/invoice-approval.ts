// Decides whether a supplier's invoice or credit note (a "paper") needs the approval of a second person. The main
// ground is that the papers of a round ask for more than was agreed. Amounts are in minor units, without tax. A "free
// line" is a line that is no article, such as packaging or a discount.
import { clamp, sumBy } from 'es-toolkit';
import { Decimal, indexBy, oncePerState, type PersonId } from '@jointly/kernel';
import { getOrThrow } from '../../../framework/get-or-throw';
import type { ApprovalGround, InvoicedLine } from '../events/billing';
import { minorAt } from '../price-list/article';
import type { Articles } from '../price-list/price-list';
import { requireLastPaper, requireReceipt } from '../required-parts';
import type { Round } from '../state';
import {
  agreedAmount,
  agreedLine,
  awaitedInvoice,
  combineRecordedInvoices,
  isHigherPrice,
  calculateInvoiceNet,
  listSharedLines,
  standingInvoice,
  standingPapers,
  combineInvoices,
  type Invoiced,
} from './invoice';

/**
 * Calculates by how much the papers, together with the goods that are not invoiced yet, exceed the agreed amount. A
 * discount that the association keeps is left out, since it does not lower what members are charged. The result is
 * cached for each state of the round.
 */
export const calculateInvoicedExcess = oncePerState((round: Round, articles: Articles): number => {
  const allCharges = combineInvoices(combineRecordedInvoices(round), {
    ...awaitedInvoice(round, articles),
    freight: 0,
  });
  const associationLines = allCharges.freeLines.filter(({ borneBy }) => borneBy === 'ASSOCIATION');
  const keptDiscount = Math.min(
    0,
    sumBy(associationLines, ({ amount }) => amount.minor),
  );
  return calculateInvoiceNet(allCharges) - keptDiscount - agreedAmount(round, articles);
});

/** Whether the excess is above the tolerance, which is a fraction of the agreed amount. */
export const exceedsAgreed = (round: Round, articles: Articles, tolerance: string): boolean =>
  new Decimal(tolerance).times(agreedAmount(round, articles)).lt(calculateInvoicedExcess(round, articles));

/** Whether the round has at most one invoice, which is its supplier's and has no free lines. */
export function hasPlainInvoice(round: Round): boolean {
  const papers = [...standingPapers(round).values()];
  return papers.length < 2 && papers.every((paper) => !paper.freeLines && paper.owed.supplierId === round.supplierId);
}

/**
 * Calculates what invoiced articles that are not on the price list (`extras`) add to the order's value. An extra that
 * replaces ordered goods adds nothing.
 */
export function unlistedBeyondOrder(round: Round, articles: Articles): number {
  const { extras, order } = round;
  if (!extras || !order) return 0;
  const { lines } = combineRecordedInvoices(round);
  const valueAtAgreedPrice = ({ article, quantity }: InvoicedLine) =>
    minorAt(agreedLine(round, getOrThrow(articles, article)).unitPrice, quantity);
  const unlistedValue = sumBy(lines, (line) => (extras.has(line.article) ? valueAtAgreedPrice(line) : 0));
  const valueBeyondOrder = sumBy(lines, valueAtAgreedPrice) - order.goods.minor;
  return clamp(valueBeyondOrder, 0, unlistedValue);
}

/**
 * Sums what free lines, further invoices and unlisted goods add to the order. This counts towards the agreement's
 * ceiling.
 */
export const amountBeyondOrder = (round: Round, articles: Articles): number =>
  unlistedBeyondOrder(round, articles) +
  (hasPlainInvoice(round) ? 0 : Math.max(0, calculateInvoicedExcess(round, articles)));

/** Whether the discounts that members share are worth more than the goods. */
const hasDiscountAboveGoods = ({ lines, ...rest }: Invoiced): boolean =>
  lines.length > 0 && calculateInvoiceNet({ lines, freight: 0, freeLines: listSharedLines(rest) }) < 0;

/**
 * Whether this person has recorded unlisted goods as delivered. Such goods raise the agreed amount, also for a paper
 * that does not charge them.
 */
const hasEnteredDelivery = ({ extras }: Round, person: PersonId): boolean =>
  extras?.some(({ source, recordedBy }) => source === 'DELIVERY' && recordedBy === person) === true;

interface Circumstances {
  readonly recorder: PersonId;
  readonly tolerance: string;
  /** For a credit note: the invoice as it stood before. */
  readonly credited: Invoiced | undefined;
  readonly exceedsCeiling: boolean;
  readonly correctsApproved: boolean;
  readonly creditsApproved: boolean;
}

/** Lists the reasons why the last paper of the round needs a second person. */
export function approvalGrounds(round: Round, articles: Articles, circumstances: Circumstances): ApprovalGround[] {
  const { recorder, tolerance, credited, exceedsCeiling, correctsApproved, creditsApproved } = circumstances;
  const paper = requireLastPaper(round);
  const creditedLines = indexBy(credited?.lines ?? [], 'article');
  const expectedLine = ({ article }: InvoicedLine) =>
    creditedLines.get(article) ?? agreedLine(round, getOrThrow(articles, article));
  // A credit note repeats the free lines of its invoice, and adds its own after them.
  const repeatedLineCount = credited?.freeLines?.length ?? 0;
  const newFreeLines = paper.freeLines?.slice(repeatedLineCount) ?? [];
  const addsSharedLines = listSharedLines({ freeLines: newFreeLines }).length > 0;
  const isInvoiceForGoods = !credited && paper.lines.length > 0;
  const raisesAnyCharge = (invoice: Invoiced): boolean =>
    paper.freight > invoice.freight ||
    paper.lines.some((line) => isHigherPrice(line.unitPrice, expectedLine(line).unitPrice)) ||
    newFreeLines.some(({ amount }) => amount.minor > 0);

  const grounds: Record<ApprovalGround, boolean> = {
    SAME_RECORDER: requireReceipt(round).recordedBy === recorder || hasEnteredDelivery(round, recorder),
    OTHER_TAX_RATE: paper.lines.some((line) => !new Decimal(line.taxRate).eq(expectedLine(line).taxRate)),
    OTHER_SUPPLIER: isInvoiceForGoods && paper.owed.supplierId !== round.supplierId,
    ABOVE_AGREED: credited ? raisesAnyCharge(credited) : exceedsAgreed(round, articles, tolerance),
    ABOVE_CEILING: exceedsCeiling,
    CORRECTS_APPROVED: correctsApproved,
    CREDITS_APPROVED: creditsApproved && !correctsApproved,
    DISCOUNT_ABOVE_GOODS: addsSharedLines && [paper, standingInvoice(round, articles)].some(hasDiscountAboveGoods),
  };
  return (Object.keys(grounds) as ApprovalGround[]).filter((ground) => grounds[ground]);
}
