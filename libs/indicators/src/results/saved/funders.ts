// Moves a machine's costs from the association to the members that funded them. Those who paid for the machine bear
// its wear, less what it is sold for. Those who gave for upkeep bear its running costs. The rest of what they gave
// remains their stake. A member's part follows from its own facts and the totals, so it reveals no other member's.
import { sortBy, sumBy } from 'es-toolkit';
import { Decimal, groupBy, type Instant } from '@jointly/kernel';
import type { ResultLine } from '../line';
import type { FactNamed, StandingFacts } from '../standing-facts';
import { ownLine } from './association';
import { scale } from './comparisons';

/**
 * Whether a funding is for a machine's upkeep. It must have been opened after the machine went into service. Even then,
 * it is not for upkeep if a part of the price was still unfunded, and it raised enough to cover that part.
 * @param unfundedPrice the price with its grants, less what the other fundings paid
 */
export function isFundingForUpkeep(
  { openedAt, raised }: { readonly openedAt: Instant; readonly raised: number },
  commissionedAt: Instant | undefined,
  unfundedPrice: number,
): boolean {
  if (!commissionedAt || openedAt < commissionedAt) return false;
  return unfundedPrice <= 0 || raised < unfundedPrice;
}

interface Funding extends FactNamed<'raised'> {
  readonly raised: number;
  readonly isForUpkeep: boolean;
  readonly returnedAt: Instant | undefined;
  /** Each says that `minor` out of `whole` were used up, and so that share of each contribution. */
  readonly uses: { readonly at: Instant; readonly minor: number; readonly whole: number }[];
}

function listFundings(facts: StandingFacts): Funding[] {
  const { price = 0, granted = 0, commissionedAt } = facts.named('acquired')[0] ?? {};
  const fundings = facts.named('raised').map((funding) => ({ ...funding, raised: funding.called + funding.granted }));
  return fundings.map((funding) => {
    const paidByOthers = sumBy(fundings, ({ id, lost, raised }) => (id === funding.id ? 0 : (lost ?? raised)));
    const isForUpkeep = isFundingForUpkeep(funding, commissionedAt, price + granted - paidByOthers);
    const returnedAt = facts.named('returned').find(({ id }) => id === funding.id)?.at;
    return { ...funding, isForUpkeep, returnedAt, uses: [] };
  });
}

const holdsMoneyAt = ({ returnedAt }: Funding, at: Instant): boolean => returnedAt === undefined || at <= returnedAt;

/** If the fundings don't cover the price, the association bears the wear of the rest. */
function chargeWear(facts: StandingFacts, fundings: readonly Funding[]): void {
  const { price = 0 } = facts.named('acquired')[0] ?? {};
  const wear = facts.named('worn').filter(({ isGranted }) => !isGranted);
  const proceeds = facts.named('sold').map(({ at, minor }) => ({ at, minor: -minor }));
  for (const { at, minor } of sortBy([...wear, ...proceeds], ['at'])) {
    const payers = fundings.filter((funding) => !funding.isForUpkeep && holdsMoneyAt(funding, at));
    const whole = Math.max(
      1,
      price,
      sumBy(payers, ({ called }) => called),
    );
    for (const { uses } of payers) uses.push({ at, minor, whole });
  }
}

/** A funding for upkeep pays the costs that were not yet due when it was opened, until its money is used up. */
function chargeUpkeep(facts: StandingFacts, fundings: readonly Funding[]): void {
  // Tax that the association gets back is a negative cost, whose id is made from that of the cost.
  const reclaimed = new Map(facts.named('borne').map(({ id, minor }) => [id, minor]));
  const costs = sortBy(facts.named('upkeep'), ['at']).map((cost) => ({
    ...cost,
    unpaid: cost.minor + (reclaimed.get(`${cost.id}_tax`) ?? 0),
  }));
  for (const funding of fundings.filter(({ isForUpkeep }) => isForUpkeep)) {
    let unspent = funding.raised;
    for (const cost of costs) {
      const minor = Math.min(cost.unpaid, unspent);
      if (minor <= 0 || cost.dueAt < funding.openedAt || !holdsMoneyAt(funding, cost.at)) continue;
      funding.uses.push({ at: cost.at, minor, whole: funding.raised });
      cost.unpaid -= minor;
      unspent -= minor;
    }
  }
}

/** Lists how much of each contribution was used up by each time, as a share from 0 to 1. */
function listUsedShares({ uses }: Funding) {
  let share = new Decimal(0);
  return uses.map(({ at, minor, whole }) => {
    share = share.plus(new Decimal(minor).div(whole));
    return { at, share: share.clamp(0, 1).toNumber() };
  });
}

/** Rounds down, so that members never bear more than the cost. A third of 300 is still 100. */
const calculatePart = (minor: number, share: number): number => Math.floor(minor * share + 0.001);

function buildLinesOfFunding(facts: StandingFacts, funding: Funding): ResultLine[] {
  const { id, returnedAt } = funding;
  const usedShares = listUsedShares(funding);
  const calls = facts.named('called').filter(({ action }) => action.part === id);
  return calls.flatMap((call) => {
    const items = facts.about(call, 'item');
    const contributed = sumBy(items, ({ minor, lost }) => minor - lost);
    const stake = returnedAt ? Math.max(0, call.minor - sumBy(items, ({ lost }) => lost)) : contributed;
    const totals = usedShares.map(({ at, share }) => ({ at, minor: calculatePart(stake, share) }));
    // Once the money is returned, the member has borne exactly what it did not get back.
    if (returnedAt) totals.push({ at: returnedAt, minor: contributed });
    return totals.map(({ at, minor }, index) => {
      const costTogether = minor - (totals[index - 1]?.minor ?? 0);
      return { action: call.action, enterprise: call.enterprise, at, amounts: { costTogether } };
    });
  });
}

/** The running costs that a grant pays stay in the association's line, since a grant is no saving. */
const buildGrantedUpkeep = (facts: StandingFacts, { isForUpkeep, granted, uses }: Funding): ResultLine[] =>
  isForUpkeep
    ? uses.map(({ at, minor, whole }) => ownLine(facts, at, { uncounted: scale(granted, minor, whole) }))
    : [];

export function buildFunderLines(facts: StandingFacts): ResultLine[] {
  if (facts.named('raised').length === 0) return [];
  const fundings = listFundings(facts);
  chargeWear(facts, fundings);
  chargeUpkeep(facts, fundings);
  const memberLines = fundings.flatMap((funding) => buildLinesOfFunding(facts, funding));
  const ownLines = [...groupBy(memberLines, ({ at }) => at)].map(([at, lines]) =>
    ownLine(facts, at, { borneByAssociation: -sumBy(lines, ({ amounts }) => amounts.costTogether ?? 0) }),
  );
  return [...memberLines, ...ownLines, ...fundings.flatMap((funding) => buildGrantedUpkeep(facts, funding))];
}
