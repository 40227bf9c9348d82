// Shares what a buyer paid, and the costs, among the members of a sale. If the buyer pays 1,000 for a lot to which two
// members delivered 60 kg and 40 kg, and costs are 100, they get 540 and 360, less the advances that they were
// credited.
import { sumBy } from 'es-toolkit';
import {
  allocate,
  Decimal,
  money,
  quantityFromDecimal,
  quantityToDecimal,
  subtractMoney,
  type EnterpriseId,
  type Money,
} from '@jointly/kernel';
import { getOrThrow } from '../../framework/get-or-throw';
import type { PriceList, SaleData } from './events';
import type { PartPayment } from './events/proceeds';
import { holdBackUncovered } from './held-back';
import { awaitsCorrectedBill, isComplete, isOpen } from './phase';
import {
  findBindingPromises,
  gatePricesAt,
  isReleased,
  participants,
  noPrices,
  sumGradedQuantities,
  calculateGradedWorth,
} from './rules';
import { creditedTo, latestShares, type Cost, type Credit, type Delivery, type Lot, type Sale } from './state';

/** An amount or a quantity for each member. One member's entry is its "part". */
type Parts = ReadonlyMap<EnterpriseId, Decimal>;
type Part = readonly [EnterpriseId, Decimal];

function sumByMember(parts: Iterable<Part>): Parts {
  const sums = new Map<EnterpriseId, Decimal>();
  for (const [id, part] of parts) sums.set(id, part.plus(sums.get(id) ?? 0));
  return sums;
}

/**
 * Shares an amount in minor units exactly, in proportion to a measure such as each member's kilograms. It uses the
 * first of the `measures` in which any member has more than zero. `line` is a name for the amount. The name decides who
 * gets the cents that are left over, so that this is not always the same member.
 */
function shareByMeasure(
  { saleId: action, currency }: Sale,
  minor: number,
  line: string,
  ...measures: readonly Parts[]
): Part[] {
  const positiveMeasures = measures.map((parts) => [...parts].filter(([, weight]) => weight.gt(0)));
  const weights = positiveMeasures.find((measure) => measure.length > 0);
  if (!weights || minor === 0) return [];
  const shares = weights.map(([id, weight]) => ({ id, weight }));
  const parts = allocate(money(minor, currency), shares, { action, line });
  return [...parts].map(([id, part]) => [id as EnterpriseId, new Decimal(part.minor)]);
}

/**
 * Lists the member and the weight of each delivery in a lot. The terms say which of two weighings counts.
 */
function listLotWeights({ deliveries, terms }: Sale, lot: Lot): Part[] {
  return lot.deliveries.map(({ deliveryId, quantity: secondWeight }) => {
    const { enterpriseId, quantity: firstWeight } = getOrThrow(deliveries, deliveryId);
    return [enterpriseId, quantityToDecimal(terms.countedWeight === 'SECOND' ? secondWeight : firstWeight)];
  });
}

/** What is shared of a lot, in minor units. Nothing is shared at a price that is known to be wrong. */
export function findSharedIncome(sale: Sale, lotId: string, lot: Lot): number {
  if (!lot.result || awaitsCorrectedBill(lot)) return 0;
  const billed = lot.result.amount.minor;
  // Until the buyer's bill is settled, only the part payment that officers chose to share counts.
  return isOpen(sale, lotId) ? Math.min(lot.sharedPart ?? 0, billed) : billed;
}

/** Notes on each named lot how much of it is shared while its bill is open. */
export function withPartPayments(sale: Sale, partPayments: readonly PartPayment[] = []): Sale {
  let { lots } = sale;
  for (const { lotId, amount } of partPayments)
    lots = lots.update(lotId, (lot) => lot && { ...lot, sharedPart: amount.minor });
  return { ...sale, lots };
}

/** Notes on each lot what a sharing takes from it now. */
export const withSharedIncome = (sale: Sale): Sale => ({
  ...sale,
  lots: sale.lots.map((lot, lotId) => ({ ...lot, sharedIncome: findSharedIncome(sale, lotId, lot) })),
});

/**
 * A member's proceeds are the sum over all lots of: payment × its kilograms ÷ all kilograms. If all who delivered a
 * grade bear its rejected goods together, the sum is over grades instead of lots.
 */
function shareProceeds(sale: Sale, findIncome = findSharedIncome): Parts {
  const { lots, terms } = sale;
  const groups = lots.groupBy(({ grade }, lotId) => (terms.rejectsBorneBy === 'GRADE' ? grade : lotId));
  const parts = [...groups].flatMap(([group, groupLots]) => {
    const paidMinor = sumBy([...groupLots], ([lotId, lot]) => findIncome(sale, lotId, lot));
    const weights = [...groupLots.values()].flatMap((lot) => listLotWeights(sale, lot));
    return shareByMeasure(sale, paidMinor, group, sumByMember(weights));
  });
  return sumByMember(parts);
}

/**
 * Divides the income of the latest sharing again, by the deliveries as they are now. Returns undefined if that changes
 * no recorded share, or if that income is not known.
 */
export function correctLastSharing(sale: Sale): Parts | undefined {
  // Lots that were sent since would change the weights within a grade.
  const lots = sale.lots.filter(({ sharedIncome }) => sharedIncome !== undefined);
  if (lots.isEmpty()) return undefined;
  const parts = shareProceeds({ ...sale, lots }, (_sale, _lotId, { sharedIncome = 0 }) => sharedIncome);
  const isRight = ({ enterpriseId, proceeds }: SaleData<'MemberProceedsShared'>) =>
    proceeds.minor === (parts.get(enterpriseId)?.toNumber() ?? 0);
  return latestShares(sale).every(isRight) ? undefined : parts;
}

/** The quantity that each member has to hand over at these prices. */
const promisedAt = (sale: Sale, prices: PriceList): Part[] =>
  [...sale.promises.keys()].map((id): Part => [id, sumGradedQuantities(findBindingPromises(sale, prices, id))]);

/** Sums the costs in minor units. With a `bearer`, it sums only those that ALL members, or the SHORT ones, bear. */
export const totalCost = ({ costs }: Sale, bearer?: Cost['borneBy']): number =>
  sumBy([...costs.values()], ({ borneBy, amount }) => (!bearer || borneBy === bearer ? amount.minor : 0));

/** Estimates each member's part of the costs so far, by the quantity that its promise binds it to at these prices. */
export const expectedCosts = (sale: Sale, prices: PriceList): Parts =>
  new Map(shareByMeasure(sale, totalCost(sale, 'ALL'), 'costs', new Map(promisedAt(sale, prices))));

/**
 * Costs are shared by kilograms. A buyer's deduction for a short delivery is shared by the kilograms that are missing
 * without an excuse.
 */
function shareCosts(sale: Sale, handedOver: Parts): Parts {
  const promised = promisedAt(sale, sale.contract ?? noPrices);
  const missingQuantities = promised
    .filter(([id]) => !isReleased(sale, id))
    .map(([id, quantity]): Part => [id, quantity.minus(handedOver.get(id) ?? 0)]);
  return sumByMember([
    ...shareByMeasure(sale, totalCost(sale, 'ALL'), 'costs', handedOver, sumByMember(promised)),
    ...shareByMeasure(sale, totalCost(sale, 'SHORT'), 'shortage', sumByMember(missingQuantities), handedOver),
  ]);
}

/** A member's result so far. */
interface MemberPart {
  /** The quantity that it handed over. */
  readonly quantity: Decimal;
  readonly proceeds: Money;
  readonly costs: Money;
  /** Its total, advances included. Until all income is known, only a correction lowers it (`findLeastDue`). */
  readonly due: Money;
  /** What traders would have paid it at the gate. */
  readonly alone: Money;
}

/**
 * Finds the least that is due to a member, in minor units. Until all income is known, that is what it was credited. The
 * final part can be less. The member then owes the difference, unless the terms let it keep its advances.
 * @param mostKept limits that credit if less of a part payment is shared than before, or a corrected delivery
 *   changes its last share. Its advances are safe anyway.
 */
function findLeastDue({ terms }: Sale, { advances, inAll }: Credit, isFinal: boolean, mostKept: number): number {
  if (!isFinal) return Math.min(inAll.minor, Math.max(advances.minor, mostKept));
  return terms.overpaid === 'KEPT' ? advances.minor : -Infinity;
}

/** What the last sharing should have left a member, in minor units. Undefined unless a correction changes that. */
function findCorrectedDue(sale: Sale, id: EnterpriseId, correctedParts: Parts | undefined): number | undefined {
  const { share } = creditedTo(sale, id);
  if (!share || !correctedParts) return undefined;
  const correctedPart = correctedParts.get(id)?.toNumber() ?? 0;
  const change = correctedPart - share.proceeds.minor;
  if (change === 0) return undefined;
  // What a member kept above its share of a grade (see held-back.ts) may have been for the goods that were corrected.
  const losesExcess = change < 0 && sale.terms.rejectsBorneBy === 'GRADE';
  return Math.min(share.due.minor + change, losesExcess ? correctedPart : Infinity);
}

/** Sums the quantity that each member handed over, and what traders would have paid for it at the gate. */
function measureDeliveries(sale: Sale): { handedOver: Parts; valueAtGate: Parts } {
  const byMember = (measure: (delivery: Delivery) => Decimal): Parts =>
    sumByMember([...sale.deliveries.values()].map((delivery) => [delivery.enterpriseId, measure(delivery)]));
  const handedOver = byMember(({ quantity }) => quantityToDecimal(quantity));
  const valueAtGate = byMember((delivery) => {
    const gatePrices = gatePricesAt(sale, delivery.weighedAt);
    return new Decimal(calculateGradedWorth(sale, [delivery], gatePrices).minor);
  });
  return { handedOver, valueAtGate };
}

function calculateMemberParts(
  sale: Sale,
  partPayments?: readonly PartPayment[],
): ReadonlyMap<EnterpriseId, MemberPart> {
  const { currency } = sale;
  const { handedOver, valueAtGate } = measureDeliveries(sale);
  const proceedsBefore = shareProceeds(sale);
  const allProceeds = partPayments ? shareProceeds(withPartPayments(sale, partPayments)) : proceedsBefore;
  const correctedParts = correctLastSharing(sale);
  const allCosts = shareCosts(sale, handedOver);
  const isFinal = isComplete(sale);
  const amountFor = (parts: Parts, id: EnterpriseId): Money => money(parts.get(id)?.toNumber() ?? 0, currency);

  const memberParts = new Map<EnterpriseId, MemberPart>();
  const leastDues = new Map<EnterpriseId, number>();
  for (const id of [...participants(sale)].sort()) {
    const proceeds = amountFor(allProceeds, id);
    const costs = amountFor(allCosts, id);
    const sharesLessThanBefore = proceeds.minor < amountFor(proceedsBefore, id).minor;
    const mostKept = findCorrectedDue(sale, id, correctedParts) ?? Infinity;
    const leastDue = findLeastDue(sale, creditedTo(sale, id), isFinal, sharesLessThanBefore ? 0 : mostKept);
    const due = money(Math.max(proceeds.minor - costs.minor, leastDue), currency);
    const quantity = handedOver.get(id) ?? new Decimal(0);
    memberParts.set(id, { proceeds, costs, quantity, due, alone: amountFor(valueAtGate, id) });
    leastDues.set(id, leastDue);
  }
  const holdsBack = sale.terms.rejectsBorneBy === 'GRADE' && !isFinal;
  return holdsBack ? holdBackUncovered(sale, memberParts, leastDues) : memberParts;
}

/** Each member's result by now, or once `partPayments` are shared too. `amount` is what was not credited yet. */
export const listShares = (sale: Sale, partPayments?: readonly PartPayment[]) =>
  [...calculateMemberParts(sale, partPayments)].map(([enterpriseId, part]) => ({
    enterpriseId,
    ...part,
    quantity: quantityFromDecimal(part.quantity, sale.item.unit),
    amount: subtractMoney(part.due, creditedTo(sale, enterpriseId).inAll),
  }));

export type Share = ReturnType<typeof listShares>[number];

/** What members will still be credited once the buyer has paid its present bills. Negative if one must pay back. */
export const listAwaitedShares = (sale: Sale) =>
  listShares({ ...sale, open: sale.open.clear() }).filter(({ amount }) => amount.minor !== 0);

/** Whether gate prices that were recorded after the last sharing change what any member would have earned alone. */
export const isGainOutdated = (sale: Sale): boolean =>
  isComplete(sale) &&
  listShares(sale).some(({ enterpriseId, alone }) => {
    const { share } = creditedTo(sale, enterpriseId);
    return share !== undefined && share.alone.minor !== alone.minor;
  });

/** Whether sharing the proceeds now would credit a member anything, or would give a verifier a new gain to check. */
export function hasSomethingToShare(sale: Sale): boolean {
  const awaitsFinalSharing = isComplete(sale) && !sale.shared?.isFinal;
  if (awaitsFinalSharing) return true;
  const needsNewGain = isGainOutdated(sale) || sale.shared?.isRejected === true;
  if (needsNewGain) return true;
  return listShares(sale).some(({ amount }) => amount.minor !== 0);
}
