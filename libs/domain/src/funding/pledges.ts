// Members pledge contributions, and withdraw their pledges. A `fund` has all fundings of one joint action.
// When a funding closes, it gets an `outcome`. If it reached its target, members are asked to pay: this is "the call".
import { omit } from 'es-toolkit';
import { defineIdKind, described, Decimal, accept, money } from '@jointly/kernel';
import { requiresMembership, type MemberLookups } from '../authority';
import type { ByEnterprise } from '../framework/lookups';
import { noSuch } from '../framework/refusals';
import { amountSchema } from '../framework/schemas';
import { notInOwnMatter } from '../joint-action/another-person';
import {
  memberFundingCommand,
  isAnAmount,
  isFixedPledge,
  leaverFundingCommand,
  type FundRule,
} from './funding-command';
import { finalContributionsRefusal, pledgeCorrectionEvents } from './recalculation';
import { refusal } from './refusals';
import { currentFunding, maxContributions, fundingIds } from './rules';

/** The id of the pledge that this command makes. */
export const newPledgeId = defineIdKind('pledge');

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
  // A new pledge replaces the member's earlier papers that still wait for confirmation.
  replacesUnconfirmed: true,
  // This amount must be within the limit of the delegate's mandate, if the mandate has one.
  worth: ({ amount }) => new Decimal(amount.minor),
  allowed: [requiresMembership],
  rules: [isAnAmount('amount'), isFixedPledge, hasRoomForPledge],
  decide: ({ id, data }, fund) =>
    accept({
      type: 'ContributionPledged',
      data: { ...omit(data, ['actionId']), ...fundingIds(fund, currentFunding(fund)), pledgeId: newPledgeId(id) },
    }),
});

const hasPledged: FundRule<ByEnterprise> = (fund, { data }) => {
  const pledgedAmount = currentFunding(fund).contributions.get(data.enterpriseId)?.pledged.minor ?? 0;
  return pledgedAmount === 0 ? noSuch('pledge', 'enterpriseId') : undefined;
};

/**
 * After the call, only people who never acted for the member can take back a pledge, which was then entered by mistake.
 */
const canBeWithdrawn: FundRule<unknown, MemberLookups> = (fund, command, known) => {
  const funding = currentFunding(fund);
  const isOpen = funding.outcome === undefined;
  if (isOpen) return undefined;
  const areContributionsFinal = finalContributionsRefusal(fund, funding) !== undefined;
  if (areContributionsFinal) return refusal('FUNDING_CLOSED');
  const ownMatterRefusal = notInOwnMatter(fund, command, known);
  return ownMatterRefusal ? refusal('FUNDING_CLOSED') : undefined;
};

export const WithdrawPledge = memberFundingCommand({
  type: 'WithdrawPledge',
  description:
    'A member withdraws its pledge before the deadline. After the call, a coordinator can withdraw one that was entered by mistake, and all contributions are calculated again. It takes two people unless the member’s own delegate does it.',
  mandate: 'PLEDGE',
  // Others rely on the pledge. If its withdrawal is recorded from a signed paper, another person has to confirm it.
  binds: true,
  replacesUnconfirmed: true,
  rules: [canBeWithdrawn, hasPledged],
  allowedWhenClosed: true,
  decide: (command, fund) => {
    const funding = currentFunding(fund);
    const data = omit(command.data, ['actionId']);
    return funding.outcome
      ? accept(...pledgeCorrectionEvents(command, fund, funding, { ...data, amount: money(0, fund.currency) }))
      : accept({ type: 'PledgeWithdrawn', data: { ...data, ...fundingIds(fund, funding) } });
  },
});

export const EndPledgeOfLeaver = leaverFundingCommand({
  type: 'EndPledgeOfLeaver',
  description: 'The system ends a former member’s pledge, unless the funding is closed.',
  ends: (fund, { enterpriseId }) => {
    const funding = currentFunding(fund);
    const hasOpenPledge = !funding.outcome && funding.contributions.has(enterpriseId);
    return hasOpenPledge ? [{ type: 'PledgeLapsed', data: { ...fundingIds(fund, funding), enterpriseId } }] : [];
  },
  // The former member's pledges on paper that still wait for confirmation are rejected.
  rejects: () => true,
});
