// Rules on how suppliers competed.
import { groupBy } from '@jointly/kernel';
import { addUp, hoursBetween, inPeriods, listAwards, standingPurchases, toPart, type Rule } from './rule';

const shortestBiddingHours = 72;
const dominance = { leastAwards: 5, share: 0.8, days: 365 };

/** The rule for what the fold found when it compared the offers of an award. */
export const foundAtAward: Rule = (observed, name) =>
  listAwards(observed).flatMap((award) => {
    const found = award.found[name];
    return found ? { ...found, key: award.sequence, parts: [toPart(award)], steps: [...found.steps, award] } : [];
  });

/** The single offers of one supplier are one finding. */
export const singleOffer: Rule = (observed, name) =>
  [...groupBy(foundAtAward(observed, name), ({ supplierId }) => supplierId!)].map(([supplierId, all]) => ({
    key: supplierId,
    formerKeys: all.map(({ key }) => key),
    steps: all.flatMap(({ steps }) => steps),
    parts: all.flatMap(({ parts }) => parts!),
    supplierId,
    count: all.length,
    amount: addUp(all.map(({ amount }) => amount!)),
  }));

export const shortBidding: Rule = (observed) =>
  standingPurchases(observed).flatMap(({ bidding, ...purchase }) => {
    if (!bidding) return [];
    const hours = Math.max(0, hoursBetween(bidding.at, bidding.closesAt));
    const found = { key: bidding.sequence, steps: [bidding], parts: [toPart({ ...purchase, ...bidding })], hours };
    return hours < shortestBiddingHours ? [found] : [];
  });

export const dominantSupplier: Rule = (observed) =>
  inPeriods(listAwards(observed), dominance.days, (awards) => {
    const { supplierId, sequence: key } = awards[0]!;
    const won = awards.filter((award) => award.supplierId === supplierId);
    if (won.length < dominance.leastAwards || won.length < dominance.share * awards.length) return undefined;
    return { key, steps: won, parts: won.map(toPart), supplierId, count: won.length, outOf: awards.length };
  });
