// Calculates what a campaign cost each contributor and what the contributor saved. The calculation is repeated if a
// figure changes after the end. Only the "compared" budget lines count. These are the lines with a "price alone": what
// one member would pay by itself, such as for its own stand at a fair.
import { sum, sumBy, isEqual, pick } from 'es-toolkit';
import { takeOutOverrun } from '@jointly/indicators';
import {
  addTo,
  Decimal,
  money,
  subtractMoney,
  sumMoney,
  type Command,
  type EnterpriseId,
  type Money,
} from '@jointly/kernel';
import { unsharedSurplus, type PoolTotalsState } from '../../accounts/pool';
import { withAssociation } from '../../framework/lookups';
import { fundingStream } from '../../framework/streams';
import { listRaisedFundings, shareLoss } from '../../funding/rules';
import type { Funding, FundingLookups } from '../../funding/state';
import { prorate } from '../../parts/tax';
import type { CampaignData, CampaignEvent } from './events';
import { comparedSpending, spentOn, type Campaign } from './state';

type Ending = CampaignData<'CampaignEnded'>;

export const withCampaignFunding = ({
  association,
  data,
}: Pick<Command<{ readonly campaignId: string }>, 'association' | 'data'>) => ({
  ...withAssociation({ association, data }),
  funding: fundingStream(association, data.campaignId),
});

/** The total of the costs that count, in minor units. */
export const totalSpent = (campaign: Campaign): number => sumBy(campaign.lines, ({ name }) => spentOn(campaign, name));

/**
 * The larger of two totals counts as spent. The total in the accounts (`pool`) also includes losses, such as a lost
 * advance. But a new cost reaches the accounts later than the campaign's own total.
 */
export function calculateSpent(campaign: Campaign, pool: PoolTotalsState): number {
  // In the accounts, the cost is a negative surplus.
  const withoutFundersMoney = 0;
  const postedCosts = pool.status === 'ABSENT' ? 0 : -unsharedSurplus(pool, withoutFundersMoney);
  return Math.max(totalSpent(campaign), postedCosts);
}

/** What is spent once the costs have changed. What the accounts had added, such as a lost advance, still counts. */
export const adjustSpent = (spent: number, before: Campaign, after: Campaign): number =>
  Math.max(totalSpent(after), spent + totalSpent(after) - totalSpent(before));

/** What the book bears of the spent money, because it exceeds all contributions and grants. */
export const calculateUncovered = (fundings: readonly Funding[], spent: Money): Money =>
  subtractMoney(spent, sumMoney([...shareLoss(fundings, spent, { isSpent: true }).values()], spent.currency));

/** What each member bears of the spent money, in minor units. */
function borneByMembers(fundings: readonly Funding[], spent: Ending['spent']): Map<EnterpriseId, number> {
  const byPledge = shareLoss(fundings, spent, { isSpent: true });
  const byMember = new Map<EnterpriseId, number>();
  for (const { contributions } of fundings)
    for (const [member, { pledgeId }] of contributions) addTo(byMember, member, byPledge.get(pledgeId)?.minor ?? 0);
  return byMember;
}

/**
 * Calculates each contributor's price alone and its cost. The cost is its own money for the compared lines, plus an
 * equal part of what no member paid, since a subsidy is no saving. Example: a price alone of 900, own money of 300 and
 * a subsidy of 400 give a saving of 200. `enterpriseIds` are the members that had a stand; the others only have a cost.
 */
function computeSavings(
  campaign: Campaign,
  { spent, enterpriseIds }: Pick<Ending, 'spent' | 'enterpriseIds'>,
  fundings: readonly Funding[],
): Ending['parts'] {
  const { alone, compared, tax: wholeTax } = comparedSpending(campaign);
  if (compared === 0 || enterpriseIds.length === 0) return [];
  const { spent: shared, tax } = takeOutOverrun(
    { spent: spent.minor, tax: wholeTax, uncovered: calculateUncovered(fundings, spent).minor },
    totalSpent(campaign) - compared,
  );
  const toMoney = (minor: number) => money(minor, campaign.currency);
  const net = shared - tax;
  // Money pays for all budget lines in proportion to their costs. This gives the part of an amount that paid for the
  // compared lines, divided among `memberCount` members.
  const comparedPart = (minor: number, memberCount = 1) =>
    new Decimal(minor).times(compared).div(net).div(memberCount).round().toNumber();
  const borneByMember = borneByMembers(fundings, spent);
  const paidByMembers = sum([...borneByMember.values()]);
  // Members pay the tax, as far as their money goes.
  const netOfMembers = Math.max(0, paidByMembers - tax);
  const withoutTax = (minor: number) => minor && prorate(minor, netOfMembers, paidByMembers);
  const subsidy = comparedPart(net - netOfMembers, enterpriseIds.length);
  const hasPaid = (member: EnterpriseId): boolean => (borneByMember.get(member) ?? 0) !== 0;
  const hadStand = (member: EnterpriseId): boolean => enterpriseIds.includes(member);
  const otherContributors = [...borneByMember.keys()].filter((member) => hasPaid(member) && !hadStand(member)).sort();
  return [...enterpriseIds, ...otherContributors].map((enterpriseId) => {
    const ownMoney = comparedPart(withoutTax(borneByMember.get(enterpriseId) ?? 0));
    return hadStand(enterpriseId)
      ? { enterpriseId, alone: toMoney(alone), cost: toMoney(ownMoney + subsidy), subsidy: toMoney(subsidy) }
      : { enterpriseId, alone: toMoney(0), cost: toMoney(ownMoney), subsidy: toMoney(0) };
  });
}

/** The fields of an end that say who bears the costs, and what members saved. A cancelled campaign saves nothing. */
export function shareSpending(
  campaign: Campaign,
  end: Pick<Ending, 'spent' | 'enterpriseIds'> & { readonly reason?: unknown },
  fundings: readonly Funding[],
) {
  const uncovered = calculateUncovered(fundings, end.spent);
  return {
    fundingIds: fundings.map(({ fundingId }) => fundingId),
    parts: end.reason === undefined ? computeSavings(campaign, end, fundings) : [],
    ...(uncovered.minor > 0 && { uncovered }),
  };
}

type CorrectedDay = Pick<Ending, 'tradedAt' | 'movedDays'>;

/**
 * Returns the event that ends a campaign again with new figures, if its costs, prices alone or day have changed. Returns no
 * event if the campaign has not ended yet.
 */
export function recountEvents(
  before: Campaign,
  after: Campaign,
  known: FundingLookups,
  day?: CorrectedDay,
): CampaignEvent[] {
  const { currency, ended } = before;
  const change = totalSpent(after) - totalSpent(before);
  if (!ended) return [];
  const areFiguresUnchanged = change === 0 && isEqual(comparedSpending(before), comparedSpending(after));
  if (areFiguresUnchanged && !day) return [];
  const spent = money(adjustSpent(ended.spent.minor, before, after), currency);
  return [endedAgainEvent(after, { ...ended, spent, ...day }, known)];
}

/** Builds the event that repeats a campaign's end, with each member's part by the present costs, pledges and grants. */
export function endedAgainEvent(campaign: Campaign, ended: Ending, { funding }: FundingLookups): CampaignEvent {
  const shares = shareSpending(campaign, ended, listRaisedFundings(funding.state));
  const kept = pick(ended, ['campaignId', 'spent', 'enterpriseIds', 'tradedAt', 'movedDays']);
  // The reason for a cancellation is stored encrypted, and can't be read here. A fixed text takes its place.
  const cancellation = ended.reason !== undefined && { reason: 'It was cancelled before.' };
  return { type: 'CampaignEnded', data: { ...kept, ...shares, ...cancellation, isRecount: true } };
}
