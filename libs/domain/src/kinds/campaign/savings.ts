// Calculates what a campaign cost each contributor and what the contributor saved. The calculation is repeated if a
// figure changes after the end. Only the "compared" budget lines count. These are the lines with a "price alone": what
// one member would pay by itself, such as for its own stand at a fair.
import { sum, sumBy, isEqual, pick } from 'es-toolkit';
import { addTo, Decimal, money, type Command, type EnterpriseId } from '@jointly/kernel';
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
export function computeSavings(
  campaign: Campaign,
  { spent, enterpriseIds }: Pick<Ending, 'spent' | 'enterpriseIds'>,
  fundings: readonly Funding[],
): Ending['parts'] {
  const { alone, compared, tax } = comparedSpending(campaign);
  if (compared === 0 || enterpriseIds.length === 0) return [];
  const toMoney = (minor: number) => money(minor, campaign.currency);
  const net = spent.minor - tax;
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

/**
 * Returns the event that ends a campaign again with new figures, if its costs or prices alone have changed. Returns no
 * event if the campaign has not ended yet.
 */
export function recountEvents(before: Campaign, after: Campaign, known: FundingLookups): CampaignEvent[] {
  const { currency, ended } = before;
  const change = totalSpent(after) - totalSpent(before);
  if (!ended) return [];
  const areFiguresUnchanged = change === 0 && isEqual(comparedSpending(before), comparedSpending(after));
  if (areFiguresUnchanged) return [];
  // What the accounts added to the costs at the end, such as a lost advance, still counts.
  const spent = money(Math.max(totalSpent(after), ended.spent.minor + change), currency);
  return [endedAgainEvent(after, { ...ended, spent }, known)];
}

/** Builds the event that repeats a campaign's end, with each member's part by the present costs, pledges and grants. */
export function endedAgainEvent(campaign: Campaign, ended: Ending, { funding }: FundingLookups): CampaignEvent {
  const fundings = listRaisedFundings(funding.state);
  const kept = pick(ended, ['campaignId', 'spent', 'enterpriseIds', 'tradedAt']);
  // The reason for a cancellation is stored encrypted, and can't be read here. A fixed text takes its place.
  const wasCancelled = ended.reason !== undefined;
  const outcome = wasCancelled
    ? { parts: [], reason: 'It was cancelled before.' }
    : { parts: computeSavings(campaign, ended, fundings) };
  const fundingIds = fundings.map(({ fundingId }) => fundingId);
  return { type: 'CampaignEnded', data: { ...kept, fundingIds, ...outcome, isRecount: true } };
}
