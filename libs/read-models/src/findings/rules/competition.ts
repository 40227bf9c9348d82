// Rules that look for unusual patterns in how suppliers competed. Each rule returns its findings. In a finding, `key`
// makes its id, `steps` are its events, and `parts` are the purchases that it is about.
import { groupBy, orThrow } from '@jointly/kernel';
import { addUp, hoursBetween, findInPeriods, listAwards, standingPurchases, toPart, type Rule } from './rule';

const shortestBiddingHours = 72;
/** A supplier is dominant if it wins at least 5 awards within a year, and at least 80% of all awards in that time. */
const dominance = { leastAwards: 5, share: 0.8, days: 365 };

/** Returns the findings that were stored with each award under the rule's name, when the award was proposed. */
export const foundAtAward: Rule = (observed, name) =>
  listAwards(observed).flatMap((award) => {
    const result = award.found[name];
    if (!result) return [];
    return [{ ...result, key: award.sequence, parts: [toPart(award)], steps: [...result.steps, award] }];
  });

/** Finds awards for which only one supplier made an offer. All such awards of one supplier become one finding. */
export const singleOffer: Rule = (observed, name) => {
  const bySupplier = groupBy(foundAtAward(observed, name), ({ supplierId }) =>
    orThrow(supplierId, 'the supplier of a single offer'),
  );
  return [...bySupplier].map(([supplierId, awards]) => ({
    key: supplierId,
    formerKeys: awards.map(({ key }) => key),
    steps: awards.flatMap(({ steps }) => steps),
    parts: awards.flatMap(({ parts }) => orThrow(parts, 'the purchase of a single offer')),
    supplierId,
    count: awards.length,
    amount: addUp(awards.map(({ amount }) => orThrow(amount, 'the value of a single offer'))),
  }));
};

export const shortBidding: Rule = (observed) =>
  standingPurchases(observed).flatMap(({ bidding, ...purchase }) => {
    if (!bidding) return [];
    const hours = Math.max(0, hoursBetween(bidding.at, bidding.closesAt));
    const finding = { key: bidding.sequence, steps: [bidding], parts: [toPart({ ...purchase, ...bidding })], hours };
    return hours < shortestBiddingHours ? [finding] : [];
  });

export const dominantSupplier: Rule = (observed) =>
  findInPeriods(listAwards(observed), dominance.days, (awards, firstAward) => {
    const { supplierId, sequence: key } = firstAward;
    const wonAwards = awards.filter((award) => award.supplierId === supplierId);
    if (wonAwards.length < dominance.leastAwards) return undefined;
    if (wonAwards.length < dominance.share * awards.length) return undefined;
    return {
      key,
      steps: wonAwards,
      parts: wonAwards.map(toPart),
      supplierId,
      count: wonAwards.length,
      outOf: awards.length,
    };
  });
