// Ends a campaign: what was spent, who saved what, and which money goes back.
import { Type } from '@sinclair/typebox';
import { sumBy } from 'es-toolkit';
import {
  accept,
  Decimal,
  inputRefusal,
  money,
  optional,
  sumDecimalsBy,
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
import { spentOn, type Campaign } from './state';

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

/**
 * The savings of each member who had what it would otherwise have paid for alone: the price alone, the equal share of
 * the joint cost, and the part that others paid, which is no saving. Example: alone 900, spent 700, paid 300 gives a
 * saving of 200 and a subsidy of 400.
 */
function computeSavings(
  campaign: Campaign,
  { spent, enterpriseIds }: Pick<Ending, 'spent' | 'enterpriseIds'>,
  fundings: readonly Funding[],
): Ending['parts'] {
  const amount = (minor: Decimal) => money(minor.round().toNumber(), campaign.currency);
  // Budget lines that each member would otherwise pay for alone, if money was spent on them.
  const lines = campaign.lines.filter(({ name, alone }) => alone && spentOn(campaign, name) > 0);
  if (lines.length === 0) return [];
  const alone = money(
    sumBy(lines, (line) => line.alone!.minor),
    campaign.currency,
  );
  const spentOnLines = sumDecimalsBy(lines, ({ name }) => spentOn(campaign, name));
  // How much of the spent money comes from each pledge and grant.
  const borne = shareLoss(fundings, spent, { isSpent: true });
  const cost = spentOnLines.div(enterpriseIds.length);
  return enterpriseIds.map((enterpriseId) => {
    const pledges = fundings.flatMap(({ contributions }) => contributions.get(enterpriseId)?.pledgeId ?? []);
    const paid = sumDecimalsBy(pledges, (id) => borne.get(id)?.minor ?? 0);
    // What members paid also covers the other budget lines, in proportion to what was spent.
    const paidForLines = paid.times(spentOnLines).div(spent.minor);
    const subsidy = cost.minus(paidForLines);
    return { enterpriseId, alone, cost: amount(cost), subsidy: amount(Decimal.max(0, subsidy)) };
  });
}

const fields = {
  reason: optional(reasonSchema, 'Why it was cancelled. Absent if it took place.'),
  enterpriseIds: optional(
    Type.Array(enterpriseIdSchema, { maxItems: maxContributions, uniqueItems: true }),
    'The contributing members that had what each would have paid for alone, such as a stand. Only these members have a saving. Absent to keep those named before; at first, there are none.',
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
