// The events by which a funding closes, and by which its money goes back. The "givers" of a funding are the members
// who pledged and the grantors. `history.words` has the pledges and withdrawals that were recorded from signed papers,
// and that still wait for a second person to confirm them.
import { daysAfter, ifSet, partId, money, subtractMoney, sumMinor, type Instant, type Money } from '@jointly/kernel';
import type { TradeDay } from '../accounts/settlement/trade-day';
import { isWithdrawal, toConfirmedConsent, rejectLapsedPapers, type PaperEvent } from '../authority';
import type { UnconfirmedCommand } from '../authority/unconfirmed-commands';
import type { ByEnterprise } from '../framework/lookups';
import type { FundingEvent } from './events';
import { markIfHeld } from './held';
import { currentFunding, isReached, calculateAmountsToCall, fundingIds, totalPledged, totalGranted } from './rules';
import type { Funding, FundingHistory } from './state';

/** Sorts the contributions by the members' ids, so that their order reveals nothing about them. */
const sortedContributions = ({ contributions }: Funding) => [
  ...contributions.sortBy((_contribution, enterprise) => enterprise),
];

/**
 * Closes the latest funding. If it reached the target, each member owes its part; otherwise nobody owes anything. A
 * pledge from a signed paper lapses if nobody has confirmed it. A withdrawal counts unless somebody has rejected it, so
 * that no member owes what it took back in time.
 */
export function closingEvents(
  history: FundingHistory,
  by: 'COORDINATOR' | 'DEADLINE',
  at: Instant,
): (FundingEvent | PaperEvent)[] {
  // A waiting withdrawal may belong to an earlier funding, so the member must have a pledge in the latest one.
  const withdrawsOpenPledge = (paper: UnconfirmedCommand) =>
    isWithdrawal(paper) && currentFunding(history).contributions.has(paper.enterpriseId);
  const withdrawals = [...history.words.filter(withdrawsOpenPledge).values()];
  const funding = withoutContributions(currentFunding(history), withdrawals);
  const isTargetReached = isReached(funding);
  const dueAt = daysAfter(at, funding.paymentDueDays);
  const ids = fundingIds(history, funding);
  const called = money(sumMinor([...calculateAmountsToCall(funding).values()]), history.currency);
  const totals = {
    pledged: totalPledged(funding),
    granted: totalGranted(funding),
    ...(funding.isHeld && { held: called }),
  };
  return [
    ...withdrawals.map(({ enterpriseId, ...record }): FundingEvent => ({
      type: 'PledgeWithdrawn',
      data: { ...ids, enterpriseId, consent: toConfirmedConsent(record) },
    })),
    { type: 'FundingClosed', data: { ...ids, by, reached: isTargetReached, ...totals } },
    ...(isTargetReached
      ? callEvents(history, funding, dueAt)
      : returnEvents(history, funding, { returnId: funding.fundingId, dueAt })),
    ...rejectLapsedPapers({ words: history.words.filterNot(withdrawsOpenPledge) }),
  ];
}

/** Asks members to pay the target less the grants, in proportion to their pledges. */
function callEvents(history: FundingHistory, funding: Funding, dueAt: Instant): FundingEvent[] {
  const amounts = calculateAmountsToCall(funding);
  const ids = fundingIds(history, funding);
  const events: FundingEvent[] = [];
  for (const [enterpriseId, { pledgeId }] of sortedContributions(funding)) {
    const amount = amounts.get(enterpriseId);
    if (!amount) continue;
    const chargeId = partId('charge', pledgeId, enterpriseId);
    events.push({ type: 'ContributionCalled', data: { ...ids, pledgeId, enterpriseId, chargeId, dueAt, amount } });
  }
  return events;
}

const withoutContributions = (funding: Funding, members: readonly ByEnterprise[]): Funding => ({
  ...funding,
  contributions: funding.contributions.deleteAll(members.map(({ enterpriseId }) => enterpriseId)),
});

interface ReturnTerms extends TradeDay {
  /** What each giver bears, by the ids of pledges and grants; absent if nobody bears anything. */
  readonly borne?: ReadonlyMap<string, Money>;
  /** The ids of the new items on accounts are derived from this id, so it must differ for each command. */
  readonly returnId: string;
  readonly dueAt: Instant;
}

/** Builds an event for each giver whose debt changes: from now on, it owes only its part of what was spent or lost. */
export function returnEvents(
  history: FundingHistory,
  funding: Funding,
  { borne: lossByGiver, returnId, ...dates }: ReturnTerms,
): FundingEvent[] {
  const changeOfDebt = (id: string, owedBefore: Money | undefined) => {
    const borne = lossByGiver?.get(id) ?? money(0, history.currency);
    if (!owedBefore || owedBefore.minor === borne.minor) return undefined;
    return {
      itemId: partId('return', returnId, id),
      borne,
      difference: subtractMoney(borne, owedBefore),
      ...dates,
      ...markIfHeld(funding),
    };
  };
  const grantEvents = [...funding.grants].flatMap(([grantId, { goesBack, party, owed }]): FundingEvent[] => {
    // A grant that is never repaid stays owed in full, unless the target was missed.
    const staysOwed = goesBack === 'NEVER' && funding.isRaised;
    if (staysOwed) return [];
    const change = changeOfDebt(grantId, owed);
    const data = { ...fundingIds(history, funding), grantId, ...ifSet({ party }) };
    return change ? [{ type: 'GrantReturned', data: { ...data, ...change } }] : [];
  });
  const contributions = sortedContributions(funding).flatMap(([enterpriseId, { pledgeId, owed }]): FundingEvent[] => {
    const change = changeOfDebt(pledgeId, owed);
    const data = { ...fundingIds(history, funding), pledgeId, enterpriseId };
    return change ? [{ type: 'ContributionReturned', data: { ...data, ...change } }] : [];
  });
  return [...grantEvents, ...contributions];
}
