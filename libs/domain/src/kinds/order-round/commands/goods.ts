// Records what arrived of a round's order. The receipt lists only the quantities that differ from the order. The "plan"
// says how much of each article each member gets. If less or more arrives, the plan of that article is calculated
// again.
import { Type } from '@sinclair/typebox';
import { Map } from 'immutable';
import { accept, Decimal, described, optional, refuse, type Instant } from '@jointly/kernel';
import { dateRefusal } from '../../../accounts/state/dates';
import { requiresRole } from '../../../authority';
import { getOrThrow } from '../../../framework/get-or-throw';
import { withSameFigures } from '../../../framework/replacing';
import { amountRefusal } from '../../../joint-action/amounts';
import { evidenceSchema } from '../../../parts/evidence';
import { isNotBefore } from '../../../joint-action/in-order';
import type { RoundEvent } from '../events';
import { articleQuantitySchema, type ArticleQuantity } from '../events/billing';
import { listDeliverableArticles } from '../extras/articles';
import { articleLimits, articlesOf, type Articles } from '../price-list/price-list';
import { refusal } from '../refusals';
import { requireOrder } from '../required-parts';
import { allotmentEvents, onlyAddsLateGoods } from '../rules/allotment';
import { followArrival } from '../rules/arrival';
import { getOrderedQuantity, getPayableQuantity } from '../rules/quantities';
import { isWeighed } from '../rules/weighing';
import { isOrderSkipped, type Round } from '../state';
import { decimalsRefusal, isNotBusy, linesRefusal, roundCommand, type RoundRule } from './round-command';
import { valueAtListPrices } from '../rules/order';
import { instantSchema, listSchema } from '../../../framework/schemas';
import { byArticle } from '../evolve-hand-outs';
import { belowReturnedRefusal } from './returns';
import { withAllotment } from '../evolve';

const isOrdered: RoundRule = (round) => {
  if (!round.order) return refusal('ROUND_NOT_ORDERED');
  return isOrderSkipped(round) ? refusal('ORDER_SKIPPED') : undefined;
};

/**
 * The person who sends the command must not have recorded an invoice that no second person has seen. Otherwise one
 * person could record an invoice, and then the goods that justify it.
 */
export const didNotRecordInvoice: RoundRule = ({ invoices }, { actor }) => {
  const ownInvoices = invoices.filter(({ recordedBy }) => recordedBy === actor);
  const hasUncheckedInvoice = ownInvoices.some(({ approval, isSeenByTwo }) => !approval && !isSeenByTwo);
  return hasUncheckedInvoice ? refusal('SAME_PERSON') : undefined;
};

const hasValidReceiptLines: RoundRule<{ readonly lines: readonly ArticleQuantity[] }> = (
  round,
  { data: { lines } },
  known,
) =>
  linesRefusal(listDeliverableArticles(round, known), lines, 'lines', decimalsRefusal) ??
  amountRefusal(new Decimal(valueAtListPrices(listDeliverableArticles(round, known), lines)), 'lines');

const hasPossibleArrival: RoundRule<{ readonly arrivedAt?: Instant }> = ({ order }, { data, now }) =>
  dateRefusal(data.arrivedAt, now, order?.orderedAt, 'arrivedAt');

export interface Count {
  readonly lines: readonly ArticleQuantity[];
  readonly freeGoods?: readonly ArticleQuantity[];
}

const hasValidFreeGoods: RoundRule<Count> = (round, { data: { lines, freeGoods = [] } }, known) =>
  linesRefusal(listDeliverableArticles(round, known), freeGoods, 'freeGoods', (free, article, field) => {
    const received =
      lines.find((line) => line.article === free.article)?.quantity ?? getOrderedQuantity(round, free.article);
    if (new Decimal(free.quantity).gt(received)) return refusal('FREE_ABOVE_DELIVERED', { field: `${field}.quantity` });
    return decimalsRefusal(free, article, field);
  });

/**
 * With `fillsOrders`, free goods first go to the members that would get less than was ordered for them. Free goods that
 * an earlier release recorded without this flag stay without it, so that the same members keep them.
 */
function fillsOrdersField({ receipt }: Round, article: string) {
  const earlier = receipt?.free?.get(article);
  return (!earlier || earlier.fillsOrders) && { fillsOrders: true as const };
}

const listFreeGoods = (round: Round, articles: Articles, lines: readonly ArticleQuantity[] = []) =>
  lines
    .filter(({ quantity }) => quantity !== '0')
    .map((line) => ({
      ...line,
      unitDecimals: getOrThrow(articles, line.article).unitDecimals,
      ...fillsOrdersField(round, line.article),
    }));

/**
 * Lists the articles that have to be shared among the baskets again, because their quantity has changed. Once goods
 * were handed out or billed, the plan is fixed. Only articles that were short and came late are shared again then.
 */
function articlesToReplan(roundBefore: Round, roundAfter: Round, articles: Articles): string[] {
  // The payable quantity is what arrived, without free goods.
  const cameLate = (code: string): boolean => {
    const countBefore = new Decimal(getPayableQuantity(roundBefore, code));
    const wasShort = countBefore.lt(getOrderedQuantity(roundBefore, code));
    return wasShort && countBefore.lt(getPayableQuantity(roundAfter, code));
  };
  // A surplus of counted goods is not shared, but a higher weight is.
  const quantityToShare = (round: Round, code: string): Decimal => {
    const limit = isWeighed(getOrThrow(articles, code)) ? Infinity : getOrderedQuantity(round, code);
    return Decimal.min(limit, getPayableQuantity(round, code));
  };
  const hasChanged = (code: string): boolean =>
    !quantityToShare(roundBefore, code).eq(quantityToShare(roundAfter, code));
  const orderedCodes = [...requireOrder(roundBefore).lines.keys()];
  const needsNewPlan = onlyAddsLateGoods(roundAfter) ? cameLate : hasChanged;
  return orderedCodes.filter(needsNewPlan).sort();
}

const withNewPlan = (round: Round, event: RoundEvent): Round =>
  event.type === 'ArticleAllotted' ? withAllotment(round, event.data) : round;

export const RecordRoundReceipt = roundCommand({
  type: 'RecordRoundReceipt',
  mayBeRecordedLater: true,
  description:
    'A coordinator or an inspector records what arrived at `occurredAt`, or corrects the count. A correction keeps the time, unless it has `arrivedAt`. A shortage, or a difference in weight, is shared among the baskets, unless goods were handed out or billed already. Goods that come after that go to those who ordered them. One person is enough: another person bills the goods.',
  fields: {
    lines: described(
      Type.Array(articleQuantitySchema, { maxItems: articleLimits.inList, default: [] }),
      'What arrived in good condition, where it differs from the order: zero for a missing article, and any listed or delivered article of the round as a replacement. These lines replace those of an earlier receipt.',
    ),
    freeGoods: optional(
      listSchema(articleQuantitySchema, 100),
      'The parts of what arrived that cost nothing. Members share them by their quantities. They replace those of an earlier receipt.',
    ),
    evidence: optional(evidenceSchema, 'The delivery note.'),
    arrivedAt: optional(
      instantSchema,
      'Corrects the time of arrival for the books, savings and participation. Absent or null to keep it. Whether the supplier was on time still goes by the first record.',
    ),
    isCorrection: optional(
      Type.Boolean(),
      'True if members were billed by a wrong count. The next billing shares freight and other charges again. The goods are shared again too, unless a hand-out says what members took.',
    ),
  },
  allowed: [requiresRole('COORDINATOR', 'INSPECTOR')],
  rules: [
    isOrdered,
    isNotBefore(({ order }: Round) => order?.orderedAt),
    hasPossibleArrival,
    isNotBusy,
    didNotRecordInvoice,
    hasValidReceiptLines,
    hasValidFreeGoods,
  ],
  replacesWaiting: withSameFigures,
  decide: (
    { data: { isCorrection, freeGoods: statedFree, ...data }, actor: recordedBy, occurredAt: receivedAt },
    round,
    known,
  ) => {
    const lines = data.lines.filter(({ article, quantity }) => quantity !== getOrderedQuantity(round, article));
    const differences = Map(lines.map(({ article, quantity }) => [article, quantity]));
    const correction = isCorrection && { isCorrection };
    const freeGoods = listFreeGoods(round, listDeliverableArticles(round, known), statedFree);
    const roundWithReceipt = {
      ...round,
      receipt: { receivedAt, recordedBy, differences, free: byArticle(freeGoods), ...correction },
    };
    const replanned = articlesToReplan(round, roundWithReceipt, articlesOf(known));
    // `allotting` names the articles that wait to be shared. None of them is done yet.
    const allotting = { of: 'RECEIPT' as const, articles: replanned, done: 0 };
    const allotments = allotmentEvents({ ...roundWithReceipt, allotting }, articlesOf(known));
    const conflict = belowReturnedRefusal(allotments.reduce(withNewPlan, roundWithReceipt));
    if (conflict) return refuse(conflict);
    return accept<RoundEvent>(
      {
        type: 'RoundReceiptRecorded',
        data: {
          ...data,
          ...correction,
          // What was billed so far moves to the corrected day in the books.
          ...(data.arrivedAt && followArrival(round, data.arrivedAt)),
          supplierId: round.supplierId,
          lines,
          replanned,
          ...(freeGoods.length > 0 && { freeGoods }),
        },
      },
      ...allotments,
    );
  },
});
