// A comparison knows two changes of a bill. A write-off (`lost`) means that this share of the goods is lost. A change
// by a dispute (`disputed`) only moves money. This file states every other change as one of these two.
import { clamp, sumBy } from 'es-toolkit';
import { groupBy, sumMinor, type ResultFact } from '@jointly/kernel';
import { placeKey, type FactNamed, type StandingFacts } from '../standing-facts';
import { scale } from './comparisons';
import { writeOffGivenUp } from './given-up';
import { restateOverrun } from './overrun';

export function restateBills(recorded: StandingFacts, version: number): StandingFacts {
  const facts = recorded.with([
    ...takeOutTax(recorded),
    ...(version >= 7
      ? [...markEmptyShares(recorded), ...takeBackUnbilledTax(recorded), ...restateOverrun(recorded)]
      : []),
    ...writeOffDisowned(recorded),
    ...writeOffGivenUp(recorded),
    ...chargeForgoneCredits(recorded),
  ]);
  return facts.with([
    ...facts.named('prepaid').flatMap((prepaid) => cancelLostPrepayment(facts, prepaid)),
    ...(version >= 7 ? keepSoldGoods(facts) : []),
  ]);
}

/** Baselines are without tax, since members pay tax alone too. */
const takeOutTax = (facts: StandingFacts): ResultFact[] =>
  facts.named('compared').flatMap((use) => (use.tax ? { ...use, compared: use.compared - use.tax } : []));

/**
 * A member's share in a sale can fall to zero. If mediators let it keep what it had received, that is its income. A
 * member that has earned something since that share keeps these earnings (`compared`) instead.
 */
const markEmptyShares = (facts: StandingFacts): ResultFact[] =>
  facts
    .named('compared')
    .filter(({ action, bill, compared }) => action.kind === 'jointSale' && bill === 0 && compared === 0)
    .map((use) => ({ ...use, isWhollyCompared: true }));

/**
 * A decision that lowers a prepayment also lowers the association's tax, by transfers that are named after it. As far as
 * no bill has used that prepayment, the reduction is no cost, so its tax is no gain either.
 */
const takeBackUnbilledTax = (facts: StandingFacts): ResultFact[] =>
  facts.named('prepaid').flatMap((prepaid) => {
    const changes = facts.about(prepaid, 'disputed');
    const taxes = facts.named('borne').filter(({ id }) => changes.some((change) => id.startsWith(`${change.id}_tax`)));
    const unbilled = facts.unbilledReduction(prepaid);
    if (!taxes[0] || unbilled === 0) return [];
    const minor = scale(-sumMinor(taxes), unbilled, -sumMinor(changes));
    return { ...taxes[0], id: `unbilled tax ${prepaid.enterprise}`, minor };
  });

/** Builds an item that raises both a bill and its write-off, so that the member pays the same. */
function buildLostItem(facts: StandingFacts, place: FactNamed<'disputed' | 'prepaid'>, minor: number): ResultFact[] {
  const [bill] = facts.about(place, 'item');
  return bill ? [{ ...bill, id: `lost ${place.fact}`, minor, lost: minor, open: 0 }] : [];
}

/** If mediators lower a bill because it concerns somebody else, the member did not get that share of the goods. */
function writeOffDisowned(facts: StandingFacts): ResultFact[] {
  const disputeIds = new Set(facts.named('claimed').flatMap(({ id, isNotOurs }) => (isNotOurs ? id : [])));
  const decisionIds = new Set(facts.named('decided').flatMap(({ id, dispute }) => (disputeIds.has(dispute) ? id : [])));
  const changes = facts.named('disputed').filter(({ decision = '' }) => decisionIds.has(decision));
  return [...groupBy(changes, placeKey).values()].flatMap((changesOfBill) => {
    const [first] = changesOfBill;
    const reduction = -sumMinor(changesOfBill);
    if (!first || reduction <= 0) return [];
    return [...changesOfBill.map((change) => ({ ...change, minor: 0 })), ...buildLostItem(facts, first, reduction)];
  });
}

/** If a member's credit is written off, the association keeps the money, and no goods are lost. */
const chargeForgoneCredits = (facts: StandingFacts): ResultFact[] =>
  facts.named('item').flatMap((item): ResultFact[] => {
    const { action, enterprise, id, minor, lost } = item;
    if (lost >= 0) return [];
    return [
      { ...item, minor: minor - lost, lost: 0 },
      { fact: 'disputed', action, enterprise, id: `forgone ${id}`, minor: -lost },
    ];
  });

/** A seller owes money if the costs exceed its proceeds. Its goods were sold all the same if that debt is written off. */
const keepSoldGoods = (facts: StandingFacts): ResultFact[] =>
  facts
    .named('item')
    .filter(({ action, lost }) => action.kind === 'jointSale' && lost > 0)
    .map((item) => ({ ...item, minor: item.minor - item.lost, lost: 0 }));

/** Nothing is lost if a prepayment that no bill has used is written off. */
function cancelLostPrepayment(facts: StandingFacts, prepaid: FactNamed<'prepaid'>): ResultFact[] {
  const lostItems = facts.about(prepaid, 'item').filter(({ lost }) => lost > 0);
  const unused = prepaid.minor - facts.unbilledReduction(prepaid);
  const minor = clamp(
    sumBy(lostItems, ({ lost }) => lost),
    0,
    unused,
  );
  const [first] = lostItems;
  if (!first || minor === 0) return [];
  return [
    { ...prepaid, minor: prepaid.minor - minor },
    ...buildLostItem(facts, prepaid, -minor),
    { fact: 'borne', action: prepaid.action, id: `unused ${prepaid.enterprise}`, minor: -minor, at: first.at },
  ];
}
