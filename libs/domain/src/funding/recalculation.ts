// Calculates members' contributions again, after the target, a pledge or a grant was corrected or added.
import { daysAfter, ifSet, money, newId, partId, subtractMoney, type Command, type Refusal } from '@jointly/kernel';
import type { Consent } from '../parts/evidence';
import { returnEvents } from './closing-events';
import type { FundingEvent } from './events';
import { refusal } from './refusals';
import { calculateCorrectedContributions, fundingIds, shareLoss } from './rules';
import { withCorrectedPledge, type Funding, type FundingHistory, type PledgeCorrection } from './state';

type SentCommand = Pick<Command, 'id' | 'now'>;

/** The refusal if contributions can't change any more. What was called for a consortium has become shares. */
export function finalRefusal({ action }: FundingHistory, { outcome, isRaised }: Funding): Refusal | undefined {
  if (!outcome) return undefined;
  if (!isRaised) return refusal('FUNDING_OVER');
  return action.kind === 'consortium' ? refusal('CAPITAL_STAYS') : undefined;
}

export const hasGoneBack = ({ outcome }: Funding): boolean => outcome === 'SPENT' || outcome === 'CANCELLED';

/** Marks the event of a correction that comes after the money was returned. */
export const returnMark = (funding: Funding) => hasGoneBack(funding) && { isAfterReturn: true as const };

/**
 * Builds an event for each member whose contribution differs from what was called. There are none while the funding is
 * open. Once the money has gone back, members owe only their part of the loss, so only the change of that is posted.
 */
export function recalculationEvents(command: SentCommand, fund: FundingHistory, corrected: Funding): FundingEvent[] {
  if (!corrected.outcome) return [];
  const amounts = calculateCorrectedContributions(corrected);
  const nothing = money(0, fund.currency);
  const dueAt = daysAfter(command.now, corrected.paymentDueDays);
  const contributions = corrected.contributions.sortBy((_contribution, enterpriseId) => enterpriseId);
  const events = [...contributions].flatMap(([enterpriseId, contribution]): FundingEvent[] => {
    const { pledgeId, called = nothing, increaseIds = [], chargeId = increaseIds[0] } = contribution;
    const amount = amounts.get(enterpriseId) ?? nothing;
    if (amount.minor === called.minor) return [];
    const difference = hasGoneBack(corrected) ? nothing : subtractMoney(amount, called);
    const undoes = difference.minor < 0 ? chargeId : undefined;
    const posting = { itemId: partId('charge', command.id, enterpriseId), difference, dueAt, ...ifSet({ undoes }) };
    const ids = { ...fundingIds(fund, corrected), pledgeId, enterpriseId };
    return [{ type: 'ContributionRecalculated', data: { ...ids, amount, ...posting } }];
  });
  return [...events, ...lossSharedAgainEvents(command, fund, corrected)];
}

/**
 * Shares the loss of a cancelled funding again, by the corrected contributions. A campaign does this itself, because it
 * shares its costs among all its fundings: see `RecountCampaign`.
 */
function lossSharedAgainEvents({ id, now }: SentCommand, fund: FundingHistory, corrected: Funding): FundingEvent[] {
  if (!corrected.lost || fund.action.kind === 'campaign') return [];
  const amounts = calculateCorrectedContributions(corrected);
  const nothing = money(0, fund.currency);
  const contributions = corrected.contributions.map((contribution, enterpriseId) => ({
    ...contribution,
    called: amounts.get(enterpriseId) ?? nothing,
    owed: contribution.owed ?? nothing,
  }));
  const funding = { ...corrected, contributions };
  const terms = { returnId: newId('return', id), dueAt: daysAfter(now, funding.paymentDueDays) };
  return returnEvents(fund, funding, { ...terms, borne: shareLoss([funding], corrected.lost) });
}

export function pledgeCorrectionEvents(
  command: SentCommand,
  fund: FundingHistory,
  funding: Funding,
  correction: Omit<PledgeCorrection, 'pledgeId'> & { readonly consent: Consent; readonly tookPart?: boolean },
): FundingEvent[] {
  const earlier = funding.contributions.get(correction.enterpriseId);
  const pledgeId = earlier?.pledgeId ?? newId('pledge', command.id);
  const was = earlier?.pledged ?? money(0, fund.currency);
  const data = { ...correction, ...fundingIds(fund, funding), pledgeId, was, ...returnMark(funding) };
  return [{ type: 'PledgeCorrected', data }, ...recalculationEvents(command, fund, withCorrectedPledge(funding, data))];
}
