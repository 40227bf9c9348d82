// Calculates members' contributions again, after the target, a pledge or a grant was corrected or added.
// A contribution's `called` is the amount that the member was asked to pay so far. A funding has an `outcome` once it
// has closed, and `isRaised` if it ever reached its target.
import { daysAfter, ifSet, money, newId, partId, subtractMoney, type Command, type Refusal } from '@jointly/kernel';
import type { Consent } from '../parts/evidence';
import { returnEvents } from './closing-events';
import type { FundingEvent } from './events';
import { markIfHeld } from './held';
import { refusal } from './refusals';
import { calculateCorrectedContributions, fundingIds, shareLoss } from './rules';
import { withCorrectedPledge, type Funding, type FundingHistory, type PledgeCorrection } from './state';

type SentCommand = Pick<Command, 'id' | 'now'>;

/**
 * Refuses a correction if the contributions are final. They are final if the funding closed without reaching its
 * target, or if they have become shares in a consortium.
 */
export function finalContributionsRefusal(
  { action }: FundingHistory,
  { outcome, isRaised }: Funding,
): Refusal | undefined {
  if (!outcome) return undefined;
  if (!isRaised) return refusal('FUNDING_OVER');
  return action.kind === 'consortium' ? refusal('CAPITAL_STAYS') : undefined;
}

/** Whether the funding has ended, and its unspent money was returned to the members and grantors. */
export const wasMoneyReturned = ({ outcome }: Funding): boolean => outcome === 'SPENT' || outcome === 'CANCELLED';

/** Returns the fields to spread into a correction's event, or false if the money was not returned. */
export const afterReturnField = (funding: Funding) =>
  wasMoneyReturned(funding) && { isAfterReturn: true as const, ...ifSet({ tradedAt: funding.tradedAt }) };

/**
 * Builds an event for each member whose contribution differs from what was called. There are none while the funding is
 * open. Once the money has gone back, members owe only their part of the loss, so only changes of that part are posted.
 */
export function recalculationEvents(
  command: SentCommand,
  fund: FundingHistory,
  correctedFunding: Funding,
): FundingEvent[] {
  if (!correctedFunding.outcome) return [];
  const amounts = calculateCorrectedContributions(correctedFunding);
  const zeroAmount = money(0, fund.currency);
  const dueAt = daysAfter(command.now, correctedFunding.paymentDueDays);
  const contributions = correctedFunding.contributions.sortBy((_contribution, enterpriseId) => enterpriseId);
  const events = [...contributions].flatMap(([enterpriseId, contribution]): FundingEvent[] => {
    const { pledgeId, called: calledAmount = zeroAmount, increaseIds = [], chargeId = increaseIds[0] } = contribution;
    const amount = amounts.get(enterpriseId) ?? zeroAmount;
    if (amount.minor === calledAmount.minor) return [];
    const difference = wasMoneyReturned(correctedFunding) ? zeroAmount : subtractMoney(amount, calledAmount);
    // A reduction is taken off the member's first charge.
    const undoes = difference.minor < 0 ? chargeId : undefined;
    const posting = { itemId: partId('charge', command.id, enterpriseId), difference, dueAt, ...ifSet({ undoes }) };
    const ids = { ...fundingIds(fund, correctedFunding), pledgeId, enterpriseId };
    return [
      { type: 'ContributionRecalculated', data: { ...ids, amount, ...posting, ...markIfHeld(correctedFunding) } },
    ];
  });
  return [...events, ...lossSharedAgainEvents(command, fund, correctedFunding)];
}

/**
 * Shares the loss of a cancelled funding again, by the corrected contributions. A campaign does this itself, because it
 * shares its costs among all its fundings: see `RecountCampaign`.
 */
function lossSharedAgainEvents(
  { id, now }: SentCommand,
  fund: FundingHistory,
  correctedFunding: Funding,
): FundingEvent[] {
  if (!correctedFunding.lost || fund.action.kind === 'campaign') return [];
  const amounts = calculateCorrectedContributions(correctedFunding);
  const zeroAmount = money(0, fund.currency);
  const contributions = correctedFunding.contributions.map((contribution, enterpriseId) => ({
    ...contribution,
    called: amounts.get(enterpriseId) ?? zeroAmount,
    owed: contribution.owed ?? zeroAmount,
  }));
  const funding = { ...correctedFunding, contributions };
  const terms = { returnId: newId('return', id), dueAt: daysAfter(now, funding.paymentDueDays) };
  return returnEvents(fund, funding, { ...terms, borne: shareLoss([funding], correctedFunding.lost) });
}

/** Builds `PledgeCorrected`, and the events for the contributions that change because of the correction. */
export function pledgeCorrectionEvents(
  command: SentCommand,
  fund: FundingHistory,
  funding: Funding,
  correction: Omit<PledgeCorrection, 'pledgeId'> & { readonly consent: Consent; readonly tookPart?: boolean },
): FundingEvent[] {
  const earlierContribution = funding.contributions.get(correction.enterpriseId);
  const pledgeId = earlierContribution?.pledgeId ?? newId('pledge', command.id);
  const earlierAmount = earlierContribution?.pledged ?? money(0, fund.currency);
  const data = {
    ...correction,
    ...fundingIds(fund, funding),
    pledgeId,
    was: earlierAmount,
    ...afterReturnField(funding),
  };
  return [{ type: 'PledgeCorrected', data }, ...recalculationEvents(command, fund, withCorrectedPledge(funding, data))];
}
