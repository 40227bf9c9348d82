// Ends a campaign: what was spent, who saved what, and which money goes back.
import { Type } from '@sinclair/typebox';
import { sum, sumBy } from 'es-toolkit';
import {
  accept,
  addTo,
  Decimal,
  inputRefusal,
  money,
  optional,
  type EnterpriseId,
  type StreamState,
} from '@jointly/kernel';
import { noSuch } from '../../framework/refusals';
import { coordinatorsAndTreasurers, type AssociationLookups } from '../../authority';
import { shareLoss, openOrRaisedFundings, maxContributions } from '../../funding/rules';
import type { Funding, FundingLookups } from '../../funding/state';
import { withAssociation } from '../../framework/lookups';
import { enterpriseIdSchema, reasonSchema } from '../../framework/schemas';
import { unsharedSurplus } from '../../sharing-out/rules';
import type { SharingOutState } from '../../sharing-out/state';
import { fundingStream, sharingOutStream } from '../../framework/streams';
import { campaignCommand, type CampaignRule } from './budget';
import type { CampaignData } from './events';
import { refusal } from './refusals';
import { comparedSpending, spentOn, type Campaign } from './state';

type Ending = CampaignData<'CampaignEnded'>;
type MoneyLookups = AssociationLookups & FundingLookups & { readonly pool: StreamState<SharingOutState> };

const nothingWaits: CampaignRule = ({ costs }) =>
  costs.some(({ awaitsApproval, voided }) => awaitsApproval === true && !voided) ? refusal('COSTS_PENDING') : undefined;

/** Without the reason, a cancelled campaign would look as if it had taken place. */
const repeatsTheReason: CampaignRule<{ readonly reason?: string }> = ({ ended }, { data }) =>
  ended?.reason !== undefined && data.reason === undefined
    ? inputRefusal('reason', 'must be given again, because this was cancelled')
    : undefined;

interface Exhibiting {
  /** The members that had what each would have paid for alone, such as a stand at a fair. */
  readonly enterpriseIds?: readonly EnterpriseId[];
}

const haveContributed: CampaignRule<Exhibiting, MoneyLookups> = (_campaign, { data }, { funding }) => {
  const fundings = openOrRaisedFundings(funding.state);
  const place = (data.enterpriseIds ?? []).findIndex(
    (id) => !fundings.some(({ contributions }) => contributions.has(id)),
  );
  return place < 0 ? undefined : noSuch('contributor', `enterpriseIds.${place}`);
};

/** What each member bears of the spent money, in minor units. */
function borneByMembers(fundings: readonly Funding[], spent: Ending['spent']): Map<EnterpriseId, number> {
  const byPledge = shareLoss(fundings, spent, { isSpent: true });
  const byMember = new Map<EnterpriseId, number>();
  for (const { contributions } of fundings)
    for (const [member, { pledgeId }] of contributions) addTo(byMember, member, byPledge.get(pledgeId)?.minor ?? 0);
  return byMember;
}

/**
 * Each contributor's price alone, and its cost: its own money for the compared lines, plus an equal part of what no member
 * paid, which is no saving. Example: alone 900, own money 300 and a subsidy of 400 give a saving of 200.
 */
function computeSavings(
  campaign: Campaign,
  { spent, enterpriseIds }: Pick<Ending, 'spent' | 'enterpriseIds'>,
  fundings: readonly Funding[],
): Ending['parts'] {
  const { alone, compared } = comparedSpending(campaign);
  if (compared === 0 || enterpriseIds.length === 0) return [];
  const amount = (minor: number) => money(minor, campaign.currency);
  // All money also covers the other budget lines, in proportion to what was spent.
  const comparedPart = (minor: number, among = 1) =>
    new Decimal(minor).times(compared).div(spent.minor).div(among).round().toNumber();
  const borne = borneByMembers(fundings, spent);
  const subsidy = comparedPart(spent.minor - sum([...borne.values()]), enterpriseIds.length);
  const others = [...borne.keys()].filter((member) => borne.get(member) && !enterpriseIds.includes(member)).sort();
  return [...enterpriseIds, ...others].map((enterpriseId) => {
    const own = comparedPart(borne.get(enterpriseId) ?? 0);
    return enterpriseIds.includes(enterpriseId)
      ? { enterpriseId, alone: amount(alone), cost: amount(own + subsidy), subsidy: amount(subsidy) }
      : { enterpriseId, alone: amount(0), cost: amount(own), subsidy: amount(0) };
  });
}

const fields = {
  reason: optional(reasonSchema, 'Why it was cancelled. Absent if it took place.'),
  enterpriseIds: optional(
    Type.Array(enterpriseIdSchema, { maxItems: maxContributions, uniqueItems: true }),
    'The contributing members that had what each would have paid for alone, such as a stand. Only these members have a saving; what other members paid towards it is their loss. Absent to keep those named before; at first, there are none.',
  ),
};

export const EndCampaign = campaignCommand<MoneyLookups, typeof fields>({
  type: 'EndCampaign',
  description:
    'A coordinator or treasurer ends a campaign that took place, or cancels it. What is left of the money goes back to grantors and members, in the grants’ order of repayment. Ending it again counts the spending again; for a cancelled campaign, repeat the reason. One person is enough: the amounts follow from the books, and each payment takes two people.',
  fields,
  lookups: ({ association, data }) => ({
    ...withAssociation({ association, data }),
    funding: fundingStream(association, data.campaignId),
    pool: sharingOutStream(association, data.campaignId),
  }),
  allowed: coordinatorsAndTreasurers,
  rules: [nothingWaits, repeatsTheReason, haveContributed],
  decide: ({ data }, campaign, { funding, pool: { state: pool } }) => {
    // The accounts know more, such as lost advances, but learn of a cost later than the campaign does.
    const recorded = sumBy(campaign.lines, ({ name }) => spentOn(campaign, name));
    // In the accounts, the cost is a negative surplus. The 0 means that the funders' money does not reduce it.
    const posted = pool.status === 'ABSENT' ? 0 : -unsharedSurplus(pool, 0);
    const spent = money(Math.max(recorded, posted), campaign.currency);
    const fundings = openOrRaisedFundings(funding.state);
    const { enterpriseIds = campaign.ended?.enterpriseIds ?? [] } = data;
    const parts = data.reason === undefined ? computeSavings(campaign, { spent, enterpriseIds }, fundings) : [];
    const fundingIds = fundings.map(({ fundingId }) => fundingId);
    return accept({ type: 'CampaignEnded', data: { ...data, spent, fundingIds, enterpriseIds, parts } });
  },
});
