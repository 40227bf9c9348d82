// Defines the commands on a funding: `fundingCommand` for officers and the system, `memberFundingCommand` for members.
import { formatMoney, inputRefusal, type Money } from '@jointly/kernel';
import { commandsOn, type ActionRule } from '../joint-action/commands-on';
import { moneyRefusal } from '../joint-action/amounts';
import { fundingStream } from '../framework/streams';
import type { FundingEvent } from './events';
import { refusal } from './refusals';
import { currentFunding } from './rules';
import type { Funding, FundingHistory } from './state';

/** A rule about a `fund`, which has all fundings of one joint action. It returns a refusal, or undefined. */
export type FundRule<Data = unknown, Lookups = unknown> = ActionRule<FundingHistory, Data, Lookups>;

/** The description of the field that names the funded joint action. */
export const whatIsFunded = 'The id of what is funded: a shared asset, a consortium or a campaign.';

export const {
  command: fundingCommand,
  approval: fundingApproval,
  memberCommand: memberFundingCommand,
  leavingCommand: leaverFundingCommand,
} = commandsOn<FundingHistory, FundingEvent, 'actionId'>({
  id: 'actionId',
  idDescription: whatIsFunded,
  stream: fundingStream,
  notFound: refusal('FUNDING_CLOSED'),
  // The latest funding has an `outcome` once it has closed. Only commands with `allowedWhenClosed` are accepted then.
  isUnderway: (fund) => (currentFunding(fund).outcome ? refusal('FUNDING_CLOSED') : undefined),
});

/** The field with this name must be an amount above zero and not too large. */
export function isAnAmount<Name extends string>(
  name: Name,
): ActionRule<Pick<FundingHistory, 'currency'>, Readonly<Record<Name, Money>>> {
  return (funding, { data }) => {
    const amount = data[name];
    if (amount.minor <= 0) return refusal('AMOUNT_NOT_POSITIVE', { field: name });
    return moneyRefusal(funding, amount, name);
  };
}

/** Zero passes, since it withdraws a pledge. */
export function unequalPledgeRefusal({ fixedPledge }: Funding, { minor }: Money) {
  if (!fixedPledge || minor === 0 || minor === fixedPledge.minor) return undefined;
  return inputRefusal('amount', `must be ${formatMoney(fixedPledge)}, as for every member of this fair`);
}

export const isFixedPledge: FundRule<{ readonly amount: Money }> = (fund, { data }) =>
  unequalPledgeRefusal(currentFunding(fund), data.amount);

export const isNoOpenFair: FundRule = (fund) => {
  const { outcome, fixedPledge } = currentFunding(fund);
  return fixedPledge && !outcome ? inputRefusal('actionId', 'names a fair. Correct its budget instead') : undefined;
};
