// Members pledge contributions, and withdraw their pledges.
import { omit } from 'es-toolkit';
import { newIdOf, described, Decimal, accept } from '@jointly/kernel';
import { requiresMembership } from '../authority';
import type { ByEnterprise } from '../framework/lookups';
import { noSuch } from '../framework/refusals';
import { amountSchema } from '../framework/schemas';
import { memberFundingCommand, isAnAmount, leaverFundingCommand, type FundRule } from './funding-command';
import { refusal } from './refusals';
import { currentFunding, maxContributions, fundingIds } from './rules';

/** The id of the pledge that this command makes. */
export const newPledgeId = newIdOf('pledge');

const hasRoomForPledge: FundRule<ByEnterprise> = (fund, { data }) => {
  const { contributions } = currentFunding(fund);
  const fits = contributions.has(data.enterpriseId) || contributions.size < maxContributions;
  return fits ? undefined : refusal('TOO_MANY_PLEDGES', { most: maxContributions });
};

export const Pledge = memberFundingCommand({
  type: 'Pledge',
  description:
    'A member pledges a contribution, which it owes if the target is reached. It takes two people unless the member’s own delegate does it.',
  fields: { amount: described(amountSchema, 'The maximum of its contribution. It replaces an earlier pledge.') },
  mandate: 'PLEDGE',
  // If a pledge is recorded from a signed paper, another person has to confirm it.
  binds: true,
  replacesUnconfirmed: true,
  worth: ({ amount }) => new Decimal(amount.minor),
  allowed: [requiresMembership],
  rules: [isAnAmount('amount'), hasRoomForPledge],
  decide: ({ id, data }, fund) =>
    accept({
      type: 'ContributionPledged',
      data: { ...omit(data, ['actionId']), ...fundingIds(fund, currentFunding(fund)), pledgeId: newPledgeId(id) },
    }),
});

const hasPledged: FundRule<ByEnterprise> = (fund, { data }) =>
  currentFunding(fund).contributions.has(data.enterpriseId) ? undefined : noSuch('pledge', 'enterpriseId');

export const WithdrawPledge = memberFundingCommand({
  type: 'WithdrawPledge',
  description:
    'A member withdraws its pledge before the deadline. It takes two people unless the member’s own delegate does it.',
  mandate: 'PLEDGE',
  // Others rely on the pledge. If its withdrawal is recorded from a signed paper, another person has to confirm it.
  binds: true,
  replacesUnconfirmed: true,
  rules: [hasPledged],
  decide: ({ data }, fund) =>
    accept({
      type: 'PledgeWithdrawn',
      data: { ...omit(data, ['actionId']), ...fundingIds(fund, currentFunding(fund)) },
    }),
});

export const EndPledgeOfLeaver = leaverFundingCommand({
  type: 'EndPledgeOfLeaver',
  description: 'The system ends a former member’s pledge, unless the funding is closed.',
  ends: (fund, { enterpriseId }) => {
    const funding = currentFunding(fund);
    const isOpen = !funding.outcome && funding.contributions.has(enterpriseId);
    return isOpen ? [{ type: 'PledgeLapsed', data: { ...fundingIds(fund, funding), enterpriseId } }] : [];
  },
  rejects: () => true,
});
