// Shares what a buyer paid, and the costs, among the members of a sale.
import { sumBy } from 'es-toolkit';
import {
  allocate,
  Decimal,
  money,
  quantityOf,
  quantityToDecimal,
  subtractMoney,
  type EnterpriseId,
  type Money,
} from '@jointly/kernel';
import { getOrThrow } from '../../framework/get-or-throw';
import type { PriceList } from './events';
import { isComplete, isOpen } from './phase';
import { findBindingPromises, gatePricesAt, isReleased, participants, noPrices, totalOf, worthOf } from './rules';
import { creditedTo, type Cost, type Delivery, type Sale } from './state';

/** An amount or a quantity for each member. */
type Parts = ReadonlyMap<EnterpriseId, Decimal>;
type Part = readonly [EnterpriseId, Decimal];

function sumByMember(parts: Iterable<Part>): Parts {
  const sums = new Map<EnterpriseId, Decimal>();
  for (const [id, part] of parts) sums.set(id, part.plus(sums.get(id) ?? 0));
  return sums;
}

/**
 * Shares an amount in minor units exactly, by the first of these measures that is not zero for everybody. `line` names
 * the amount. It decides who gets the cents that are left over, so that this is not always the same member.
 */
function shareByMeasure(
  { saleId: action, currency }: Sale,
  minor: number,
  line: string,
  ...measures: readonly Parts[]
): Part[] {
  const measured = measures.map((parts) => [...parts].filter(([, weight]) => weight.gt(0)));
  const weights = measured.find(({ length }) => length > 0);
  if (!weights || minor === 0) return [];
  const shares = weights.map(([id, weight]) => ({ id, weight }));
  const parts = allocate(money(minor, currency), shares, { action, line });
  return [...parts].map(([id, part]) => [id as EnterpriseId, new Decimal(part.minor)]);
}

/**
 * A member's proceeds are the sum over all lots of: payment × its kilograms ÷ all kilograms. If all who delivered a
 * grade bear its rejected goods together, the sum is over grades instead of lots.
 */
function shareProceeds(sale: Sale): Parts {
  const { deliveries, lots, terms } = sale;
  const groups = lots.groupBy(({ grade }, lotId) => (terms.rejectsBorneBy === 'GRADE' ? grade : lotId));
  const parts = [...groups].flatMap(([group, groupLots]) => {
    const paid = [...groupLots].filter(([lotId]) => !isOpen(sale, lotId));
    const minor = sumBy(paid, ([, { result }]) => result?.amount.minor ?? 0);
    const weights = [...groupLots.values()].flatMap((lot) =>
      lot.deliveries.map(({ deliveryId, quantity: latestQuantity }): Part => {
        const { enterpriseId, quantity } = getOrThrow(deliveries, deliveryId);
        return [enterpriseId, quantityToDecimal(terms.countedWeight === 'SECOND' ? latestQuantity : quantity)];
      }),
    );
    return shareByMeasure(sale, minor, group, sumByMember(weights));
  });
  return sumByMember(parts);
}

/** The quantity that each member has to hand over at these prices. */
const promisedAt = (sale: Sale, prices: PriceList): Part[] =>
  [...sale.promises.keys()].map((id): Part => [id, totalOf(findBindingPromises(sale, prices, id))]);

/** The costs that these members bear, or all costs, in minor units. */
export const totalCost = ({ costs }: Sale, bearer?: Cost['borneBy']): number =>
  sumBy([...costs.values()], ({ borneBy, amount }) => (!bearer || borneBy === bearer ? amount.minor : 0));

/** What each member would bear of the costs so far if all handed over what they have to at these prices. */
export const expectedCosts = (sale: Sale, prices: PriceList): Parts =>
  new Map(shareByMeasure(sale, totalCost(sale, 'ALL'), 'costs', new Map(promisedAt(sale, prices))));

/**
 * Costs are shared by kilograms. A buyer's deduction for a short delivery is shared by the kilograms that are missing
 * without an excuse.
 */
function shareCosts(sale: Sale, handedOver: Parts): Parts {
  const promised = promisedAt(sale, sale.contract ?? noPrices);
  const missing = promised
    .filter(([id]) => !isReleased(sale, id))
    .map(([id, quantity]): Part => [id, quantity.minus(handedOver.get(id) ?? 0)]);
  return sumByMember([
    ...shareByMeasure(sale, totalCost(sale, 'ALL'), 'costs', handedOver, sumByMember(promised)),
    ...shareByMeasure(sale, totalCost(sale, 'SHORT'), 'shortage', sumByMember(missing), handedOver),
  ]);
}

/** A member's result so far. */
interface MemberPart {
  /** The quantity that it handed over. */
  readonly quantity: Decimal;
  readonly proceeds: Money;
  readonly costs: Money;
  /** Includes advances. Until all income is known, nobody has to return anything. */
  readonly due: Money;
  /** What traders would have paid it at the gate. */
  readonly alone: Money;
}

function partsOf(sale: Sale): ReadonlyMap<EnterpriseId, MemberPart> {
  const { deliveries, currency, terms } = sale;
  const byMember = (measure: (one: Delivery) => Decimal): Parts =>
    sumByMember([...deliveries.values()].map((delivery) => [delivery.enterpriseId, measure(delivery)]));
  const handedOver = byMember(({ quantity }) => quantityToDecimal(quantity));
  const alone = byMember((one) => new Decimal(worthOf(sale, [one], gatePricesAt(sale, one.weighedAt)).minor));
  const allProceeds = shareProceeds(sale);
  const allCosts = shareCosts(sale, handedOver);
  const isFinal = isComplete(sale);
  const amountFor = (parts: Parts, id: EnterpriseId): Money => money(parts.get(id)?.toNumber() ?? 0, currency);
  return new Map(
    [...participants(sale)].sort().map((id) => {
      const proceeds = amountFor(allProceeds, id);
      const costs = amountFor(allCosts, id);
      const { advances, inAll: credited } = creditedTo(sale, id);
      // The final part can be less than what was credited. The member then owes the difference, or keeps its advances.
      const leastDue = !isFinal ? credited.minor : terms.overpaid === 'KEPT' ? advances.minor : -Infinity;
      const due = money(Math.max(proceeds.minor - costs.minor, leastDue), currency);
      return [
        id,
        { proceeds, costs, quantity: handedOver.get(id) ?? new Decimal(0), due, alone: amountFor(alone, id) },
      ];
    }),
  );
}

/** Advances that members keep although less came in, in minor units. */
export const totalKeptAdvances = (sale: Sale): number =>
  sumBy([...partsOf(sale).values()], ({ due }) => due.minor) +
  totalCost(sale) -
  sumBy([...sale.lots.values()], ({ result }) => result?.amount.minor ?? 0);

/** Each member's result by now. `amount` is the part of it that was not credited yet. */
export const listShares = (sale: Sale) =>
  [...partsOf(sale)].map(([enterpriseId, part]) => ({
    enterpriseId,
    ...part,
    quantity: quantityOf(part.quantity, sale.item.unit),
    amount: subtractMoney(part.due, creditedTo(sale, enterpriseId).inAll),
  }));

/** Gate prices that were recorded after the last sharing can change what a member would have earned alone. */
export const isGainOutdated = (sale: Sale): boolean =>
  isComplete(sale) &&
  listShares(sale).some(({ enterpriseId, alone }) => {
    const { share } = creditedTo(sale, enterpriseId);
    return share !== undefined && share.alone.minor !== alone.minor;
  });

export const hasSomethingToShare = (sale: Sale): boolean =>
  (isComplete(sale) && !sale.shared?.isFinal) ||
  isGainOutdated(sale) ||
  sale.shared?.isRejected === true ||
  listShares(sale).some(({ amount }) => amount.minor !== 0);
