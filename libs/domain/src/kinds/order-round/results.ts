// Who got goods in a round, and what their bills are compared with.
import { sumMinor, type ResultFact } from '@jointly/kernel';
import type { ResultTable } from '../../framework/fact-table';
import { getOrThrow } from '../../framework/get-or-throw';
import { baselineClass } from '../../joint-action/baseline';
import type { RoundEvent } from './events';
import { isDepositOnly } from './extras/articles';
import { takenBy } from './rules/quantities';
import { takersIn, type Basket, type MemberBill, type Round, type RoundState } from './state';

export const roundResults: ResultTable<RoundState, RoundEvent> = {
  RoundReceiptRecorded: (_before, _event, round) => receiptFacts(round),
  ArticleAllotted: (_before, _event, round) => receiptFacts(round),
  RoundGoodsHandedOut: (_before, { data }, round) => [takingFact(round, getOrThrow(round.baskets, data.enterpriseId))],
  RoundTakingAnswered: (_before, { data }, round) => [takingFact(round, getOrThrow(round.baskets, data.enterpriseId))],
  RoundOrderSkipped: (_before, _event, round) => receiptFacts(round),
  // A crate may have become goods with a price, or the other way round.
  RoundExtraSet: (before, { data }, round) =>
    before.status !== 'ABSENT' && before.extras?.has(data.code) ? receiptFacts(round) : [],
  BasketMoved: (_before, { data }, round) =>
    [data.fromEnterpriseId, data.enterpriseId].map((id) => takingFact(round, getOrThrow(round.baskets, id))),

  RoundMemberBilled: (_before, { data: { enterpriseId: enterprise }, occurredAt: at }, round) => {
    const { basis } = round;
    const { lines, sums } = getOrThrow(round.bills, enterprise);
    // Returned empties pay a part of the bill. They don't make its goods cheaper.
    const bill = sums.total - sumMinor(lines.filter(({ kind }) => kind === 'EMPTIES'));
    const baselines = sums.covered > 0 ? [{ basis, class: baselineClass[basis], minor: sums.alone }] : [];
    // A relief also takes off the fee and the tax on shared lines, which the bill's own `saving` leaves out.
    const compared = sums.alone - sums.saving - furtherRelief(lines, sums);
    return [{ fact: 'compared', action: actionOf(round), enterprise, bill, compared, baselines, at }];
  },
};

/** The compared goods' share of the relief that exceeds the shared lines. What only takes back tax lowers no cost. */
function furtherRelief(lines: MemberBill['lines'], { covered, goods }: MemberBill['sums']): number {
  const sumOf = (wanted: string) => sumMinor(lines.filter(({ kind }) => kind === wanted));
  const beyondShared = -sumOf('RELIEF') - Math.max(0, sumOf('OTHER')) - sumOf('SUPPLIER_TAX');
  return beyondShared > 0 && covered > 0 ? Math.round(beyondShared * (covered / goods)) : 0;
}

const actionOf = ({ roundId: id }: Round) => ({ kind: 'orderRound', id });

/** Who gets goods is known once all that arrived is allotted. */
function receiptFacts(round: Round): ResultFact[] {
  if (!round.receipt || round.allotting) return [];
  const taking = takersIn(round).map((basket) => takingFact(round, basket));
  return [{ fact: 'happened', action: actionOf(round), at: round.receipt.receivedAt }, ...taking];
}

function takingFact(round: Round, basket: Basket): ResultFact {
  const getsGoods = [...takenBy(round, basket)].some(([code, taken]) => taken !== '0' && !isDepositOnly(round, code));
  const times = getsGoods && round.receipt ? [round.receipt.receivedAt] : [];
  return { fact: 'tookPart', action: actionOf(round), enterprise: basket.enterpriseId, times };
}
