// Rules on how suppliers competed.
import { groupBy, money } from '@jointly/kernel';
import type { Award, Observed, Purchase } from '../observed';
import { hoursBetween, inPeriods, toPart, standingPurchases, type Found, type Rule } from './rule';

const shortestBiddingHours = 72;
const dominance = { leastAwards: 5, share: 0.8, days: 365 };

const listAwards = (observed: Observed) =>
  standingPurchases(observed).flatMap((purchase) => (purchase.award ? [{ ...purchase.award, purchase }] : []));

const toAwardPart = (purchase: Purchase, award: Award) => ({ ...toPart(purchase, award), amount: award.value });

/** Makes a rule that looks at each award by itself. */
const ruleForEachAward =
  (find: (award: Award, purchase: Purchase) => Omit<Found, 'key'> | undefined): Rule =>
  (observed) =>
    listAwards(observed).flatMap(({ purchase, ...award }) => {
      const found = find(award, purchase);
      const parts = [toAwardPart(purchase, award)];
      return found ? [{ key: award.sequence, parts, ...found, steps: [...found.steps, award] }] : [];
    });

export const singleOffer = ruleForEachAward(({ supplierId, value, sequence }, { offers }) => {
  const earlierOffers = offers.filter((offer) => offer.sequence < sequence);
  return earlierOffers.every((one) => one.supplierId === supplierId)
    ? { steps: earlierOffers, supplierId, amount: value }
    : undefined;
});

export const notCheapest = ruleForEachAward(({ isCheapest, compared, value, supplierId, reason }) => {
  const [cheapest] = compared;
  if (isCheapest || !cheapest || cheapest.total.minor >= value.minor) return undefined;
  return { steps: compared, supplierId, reason, amount: money(value.minor - cheapest.total.minor, value.currency) };
});

/** The same total, or the same price list with other charges. */
export const identicalPrices = ruleForEachAward(({ compared }) => {
  const groups = [groupBy(compared, ({ total }) => String(total.minor)), groupBy(compared, (one) => one.priceList)];
  const equalOffers = groups
    .flatMap((byPrice) => [...byPrice.values()])
    .find((offers) => offers.some(({ supplierId }) => supplierId !== offers[0]!.supplierId));
  return equalOffers && { steps: equalOffers, count: equalOffers.length };
});

export const shortBidding: Rule = (observed) =>
  standingPurchases(observed).flatMap(({ bidding, ...purchase }) => {
    if (!bidding) return [];
    const hours = Math.max(0, hoursBetween(bidding.at, bidding.closesAt));
    const found = { key: bidding.sequence, steps: [bidding], parts: [toPart(purchase, bidding)], hours };
    return hours < shortestBiddingHours ? [found] : [];
  });

export const dominantSupplier: Rule = (observed) =>
  inPeriods(listAwards(observed), dominance.days, (awards) => {
    const { supplierId, sequence: key } = awards[0]!;
    const won = awards.filter((award) => award.supplierId === supplierId);
    if (won.length < dominance.leastAwards || won.length < dominance.share * awards.length) return undefined;
    const parts = won.map((award) => toAwardPart(award.purchase, award));
    return { key, steps: won, parts, supplierId, count: won.length, outOf: awards.length };
  });
