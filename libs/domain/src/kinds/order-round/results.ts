import { sumMinor, type EnterpriseId, type Instant, type ResultFact } from '@jointly/kernel';
import type { ResultTable } from '../../framework/fact-table';
import { getOrThrow } from '../../framework/get-or-throw';
import { bookOf } from '../../framework/streams';
import { baselineClass } from '../../joint-action/baseline';
import { actionOf } from './action';
import type { RoundEvent } from './events';
import { isDepositOnly } from './extras/articles';
import { listTakenQuantities } from './rules/quantities';
import { calculateStock, describeUncompared } from './rules/stock';
import { listTakerBaskets, type Basket, type MemberBill, type Round, type RoundState } from './state';

/**
 * Translates a round into the facts behind members' results: who took goods (`tookPart`), when the goods arrived
 * (`happened`), and what each member's bill is compared with (`compared`). In a bill's `sums`, `covered` is the value
 * of the goods that have a price to compare with, and `alone` is what those goods would have cost the member alone.
 */
export const roundResults: ResultTable<RoundState, RoundEvent> = {
  RoundReceiptRecorded: (_before, { data, occurredAt }, round) => [
    ...receiptFacts(round),
    ...(data.movedDays ? [stockFact(round, occurredAt)] : []),
  ],
  ArticleAllotted: (_before, _event, round) => receiptFacts(round),
  RoundGoodsHandedOut: (_before, { data }, round) => [takingFact(round, getOrThrow(round.baskets, data.enterpriseId))],
  RoundTakingAnswered: (_before, { data }, round) => [takingFact(round, getOrThrow(round.baskets, data.enterpriseId))],
  RoundOrderSkipped: (_before, _event, round) => receiptFacts(round),
  // A changed extra article may have turned from a mere deposit into goods, or back. That changes who took goods.
  RoundExtraSet: (before, { data }, round) =>
    before.status !== 'ABSENT' && before.extras?.has(data.code) ? receiptFacts(round) : [],
  BasketMoved: (_before, { data }, round) =>
    [data.fromEnterpriseId, data.enterpriseId].map((id) => takingFact(round, getOrThrow(round.baskets, id))),

  RoundMemberBilled: (_before, { data, occurredAt }, round) => [compareBill(round, data.enterpriseId, occurredAt)],
  RoundComparedAgain: (_before, { data, occurredAt }, round) =>
    data.members.map(({ enterpriseId }) => compareBill(round, enterpriseId, occurredAt)),

  RoundBillingFinished: (_before, { occurredAt }, round) => [stockFact(round, occurredAt)],
};

/**
 * States the association's own part: leftovers, its margin and deposits. It counts on the day when the goods arrived,
 * so it is stated again if that day is corrected (`movedDays`).
 */
function stockFact(round: Round, eventTime: Instant): ResultFact {
  const at = round.receipt?.receivedAt ?? eventTime;
  return { fact: 'stock', action: actionOf(round), book: bookOf(round.roundId), ...calculateStock(round), at };
}

function compareBill(round: Round, enterprise: EnterpriseId, at: Instant): ResultFact {
  const { basis } = round;
  const { lines, sums } = getOrThrow(round.bills, enterprise);
  // Returned empties pay a part of the bill. They don't make its goods cheaper.
  const bill = sums.total - sumMinor(lines.filter(({ kind }) => kind === 'EMPTIES'));
  const baselines = sums.covered > 0 ? [{ basis, class: baselineClass[basis], minor: sums.alone }] : [];
  // This is what the compared goods cost in the round, with their part of all charges.
  const compared = sums.alone - sums.saving - calculateFurtherRelief(lines, sums);
  const uncompared = describeUncompared(round, getOrThrow(round.bills, enterprise), compared);
  return { fact: 'compared', action: actionOf(round), enterprise, bill, compared, uncompared, baselines, at };
}

/**
 * Calculates how much a relief lowers the cost of the compared goods, beyond what the bill's `saving` includes. A
 * relief is a negative line that cuts a bill down to the basket's limit. The saving includes it up to the amount of the
 * shared charges (`OTHER`). The part that only offsets the supplier's tax lowers no cost. The compared goods get their
 * share of the rest, by value.
 */
function calculateFurtherRelief(lines: MemberBill['lines'], { covered, goods }: MemberBill['sums']): number {
  const sumKind = (wantedKind: string) => sumMinor(lines.filter(({ kind }) => kind === wantedKind));
  const relief = -sumKind('RELIEF');
  const sharedCharges = Math.max(0, sumKind('OTHER'));
  const furtherRelief = relief - sharedCharges - sumKind('SUPPLIER_TAX');
  if (furtherRelief <= 0 || covered <= 0) return 0;
  const shareOfComparedGoods = covered / goods;
  return Math.round(furtherRelief * shareOfComparedGoods);
}

/** States when the goods arrived and who gets any. It states nothing until all that arrived is allotted. */
function receiptFacts(round: Round): ResultFact[] {
  if (!round.receipt || round.allotting) return [];
  const takingFacts = listTakerBaskets(round).map((basket) => takingFact(round, basket));
  return [{ fact: 'happened', action: actionOf(round), at: round.receipt.receivedAt }, ...takingFacts];
}

function takingFact(round: Round, basket: Basket): ResultFact {
  const getsGoods = [...listTakenQuantities(round, basket)].some(
    ([code, taken]) => taken !== '0' && !isDepositOnly(round, code),
  );
  const times = getsGoods && round.receipt ? [round.receipt.receivedAt] : [];
  return { fact: 'tookPart', action: actionOf(round), enterprise: basket.enterpriseId, times };
}
