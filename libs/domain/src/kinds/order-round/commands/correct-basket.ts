// Corrects a member's basket after the order was placed. The order is then calculated again, and the changed articles
// are shared anew among all baskets.
import { accept, described, groupBy, inputRefusal } from '@jointly/kernel';
import type { MemberLookups } from '../../../authority';
import { requireExisting } from '../../../framework/existing';
import { findFirstRefusal } from '../../../framework/first-refusal';
import { getOrThrow } from '../../../framework/get-or-throw';
import { supplyAgreementStream } from '../../../framework/streams';
import { notInOwnMatter } from '../../../joint-action/another-person';
import { takeItemsForOneAppend } from '../../../parts/appends';
import type { AgreementLookups } from '../agreement/state';
import type { RoundEvent } from '../events';
import { basketLinesSchema } from '../events/ordering';
import { articlesOf } from '../price-list/price-list';
import { refusal } from '../refusals';
import { isPlanFixed } from '../rules/allotment';
import {
  listChangedArticles,
  calculateCorrectedOrder,
  applyBasketCorrection,
  withCorrectedLines,
  withCorrectedOrder,
  type BasketCorrection,
} from '../rules/corrected-basket';
import type { OrderFigures } from '../rules/order';
import { plannedFor } from '../rules/quantities';
import { listAcceptedQuantities } from '../rules/slips';
import { roundSpendingRefusal } from '../rules/spending';
import { heaviestFor } from '../rules/weighing';
import { listCountingBaskets, isInOrder, type Round } from '../state';
import { basketRefusal, pricedBasket, wantedLines } from './basket';
import { orderRefusal } from './order';
import { isNotBusy, memberRoundCommand, type RoundRule } from './round-command';

type CorrectionRule = RoundRule<BasketCorrection, MemberLookups>;

const withoutEmptyLines = ({ enterpriseId, lines }: BasketCorrection) => ({ enterpriseId, lines: wantedLines(lines) });

const isInPlacedOrder: CorrectionRule = ({ order, baskets }, { data }) => {
  if (!order) return refusal('ROUND_NOT_ORDERED');
  return isInOrder(baskets.get(data.enterpriseId)) ? undefined : refusal('NO_BASKET');
};

// One append to the log has a limited size, which is counted in lines of an invoice. A changed article is shared twice,
// as ordered and as received. Four shares are as large as one line, so each basket adds half a line.
const appendSizePerBasket = 0.5;
const appendSizeOfSecondEvent = 4;

/** Whether the events that share these articles anew fit in one append to the log. */
function fitsOneAppend(round: Round, codes: readonly string[]): boolean {
  const basketLines = listCountingBaskets(round).flatMap(({ lines }) => lines);
  const linesByArticle = groupBy(basketLines, ({ article }) => article);
  const estimateSize = (code: string): number => {
    const basketCount = linesByArticle.get(code)?.length ?? 0;
    return basketCount * appendSizePerBasket + appendSizeOfSecondEvent;
  };
  const codesThatFit = takeItemsForOneAppend(codes, estimateSize);
  return codesThatFit.length === codes.length;
}

/** The corrected basket must be valid, have lines, and differ from the present one. */
const isValidAndDifferent: CorrectionRule = (round, { data }, known) => {
  const invalidLinesRefusal = basketRefusal(round, articlesOf(known), data.lines);
  if (invalidLinesRefusal) return invalidLinesRefusal;
  if (wantedLines(data.lines).length === 0) return refusal('BASKET_EMPTIED');
  const changedCodes = listChangedArticles(round, withoutEmptyLines(data));
  if (changedCodes.length === 0) return inputRefusal('lines', 'must differ from the present ones');
  return fitsOneAppend(round, changedCodes) ? undefined : refusal('BASKET_CORRECTION_TOO_LONG');
};

/**
 * Once goods were handed out or billed, the corrected basket must still accept the goods that are planned for the
 * member. Only a hand-out can then lower what the member pays for.
 */
const coversPlannedGoods: CorrectionRule = (round, { data }, known) => {
  const { enterpriseId: member } = data;
  const correction = withoutEmptyLines(data);
  const correctedBasket = withCorrectedLines(round, correction).baskets.get(member);
  const acceptedQuantities = listAcceptedQuantities(correctedBasket);
  if (!isPlanFixed(round)) return undefined;
  return findFirstRefusal(listChangedArticles(round, correction), (code) => {
    const article = getOrThrow(articlesOf(known), code);
    // Weighed goods may be a little heavier than the basket says.
    const mostAccepted = heaviestFor(article, acceptedQuantities.get(code) ?? '0');
    const isCovered = mostAccepted.gte(plannedFor(round, member, code));
    const isHandedOut = round.handOuts.get(member)?.has(code);
    if (isCovered || isHandedOut) return undefined;
    return refusal('BASKET_BELOW_GOODS', { code, name: article.name });
  });
};

const sumNetCost = ({ goods, freight }: Pick<OrderFigures, 'goods' | 'freight'>): number => goods.minor + freight.minor;

/**
 * Checks the corrected order. If it costs more than before, it must meet the same limits as a new order. If it costs
 * less, it may fall below the supplier's minimum.
 */
const leavesValidOrder: CorrectionRule = (round, { data, now }, known) => {
  const order = calculateCorrectedOrder(round, articlesOf(known), withoutEmptyLines(data));
  if (order.lines.length === 0) return refusal('NOTHING_STAYS_ORDERED');
  const costsMore = round.order && sumNetCost(order) > sumNetCost(round.order);
  if (!costsMore) return undefined;
  const agreement = requireExisting((known as typeof known & AgreementLookups).agreement.state);
  // The corrected order replaces the present one, which must not count towards the agreement's ceiling as well.
  const agreementWithoutRound = { ...agreement, orders: agreement.orders.delete(round.roundId) };
  return (
    orderRefusal(round, order, agreementWithoutRound, now) ??
    roundSpendingRefusal(round, withCorrectedOrder(round, order), known)
  );
};

export const CorrectBasket = memberRoundCommand({
  type: 'CorrectBasket',
  description:
    'A coordinator or treasurer corrects a basket after the order was placed, with a signed paper as evidence. The order, its prices and its freight follow. Goods that have arrived stay ordered, and are shared anew unless some were handed out or billed. It takes two people.',
  fields: { lines: described(basketLinesSchema, 'All lines that the member really meant to order, 200 at most.') },
  mandate: 'COMMIT',
  // Only a person with one of the roles in `witnesses` records this, never the member. With `binds`, the record waits
  // for a second person. With `replacesUnconfirmed`, it rejects the member's papers that still wait.
  binds: true,
  witnesses: ['COORDINATOR', 'TREASURER'],
  replacesUnconfirmed: true,
  lookupsOf: ({ agreementId }, association) => ({ agreement: supplyAgreementStream(association, agreementId) }),
  rules: [notInOwnMatter, isInPlacedOrder, isNotBusy, isValidAndDifferent, coversPlannedGoods, leavesValidOrder],
  decide: ({ data }, round, known) =>
    accept<RoundEvent>(
      { type: 'BasketCorrected', data: { ...data, ...pricedBasket(round, articlesOf(known), data.lines) } },
      ...applyBasketCorrection(round, articlesOf(known), withoutEmptyLines(data)).events,
    ),
});
