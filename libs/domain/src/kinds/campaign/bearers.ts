// Calculates who would bear a campaign's costs if a waiting change were approved, so that the approver sees it. The
// change is the campaign's end, a cost above its budget, or a change of a grant.
//
// Example: a fair costs 1,000. Members contributed 600 and a grantor gave 300, so the association bears the other 100.
// A "funding" is one call for such contributions and grants.
import { pickBy, sum, sumBy } from 'es-toolkit';
import { money, type JsonObject } from '@jointly/kernel';
import type { PoolTotalsState } from '../../accounts/pool';
import type { Values } from '../../framework/changes';
import { associationBook, bookOf } from '../../framework/streams';
import { predictGrantChange } from '../../funding/proposals';
import { listRaisedFundings, shareLoss, totalRaised } from '../../funding/rules';
import type { Funding, FundingHistory, FundingState } from '../../funding/state';
import { withFinalCosts } from './final-costs';
import { adjustSpent, calculateSpent, calculateUncovered, totalSpent } from './savings';
import { withApproved } from './spending';
import type { Campaign } from './state';

/** `pool` has the campaign's totals in the accounts. */
interface CampaignMoney {
  readonly fund: FundingState;
  readonly pool: PoolTotalsState;
}

/**
 * Divides what was spent among members, grantors, and the association or consortium that keeps the campaign's book.
 * `lostBesideCosts` is the part of the spending that is no recorded cost, such as a lost advance. Amounts of zero are
 * left out.
 */
function divideCosts(campaign: Campaign, fundings: readonly Funding[], spentMinor: number) {
  const toMoney = (minor: number) => money(minor, campaign.currency);
  const spent = toMoney(spentMinor);
  const shares = shareLoss(fundings, spent, { isSpent: true });
  const grantIds = fundings.flatMap(({ grants }) => [...grants.keys()]);
  const granted = sumBy(grantIds, (id) => shares.get(id)?.minor ?? 0);
  const uncovered = calculateUncovered(fundings, spent);
  const bookField = bookOf(campaign.campaignId) === associationBook ? 'borneByAssociation' : 'borneByConsortium';
  const amounts = {
    lostBesideCosts: toMoney(spentMinor - totalSpent(campaign)),
    borneByMembers: toMoney(spent.minor - granted - uncovered.minor),
    borneByGrantors: toMoney(granted),
    [bookField]: uncovered,
  };
  return pickBy(amounts, ({ minor }) => minor > 0);
}

/** What members and grantors get back at the end. A grant that is never repaid stays, even if it is not spent. */
function calculateReturned(fundings: readonly Funding[], spent: number): number {
  const grants = fundings.flatMap((funding) => [...funding.grants.values()]);
  const staying = sum(grants.map(({ goesBack, amount }) => (goesBack === 'NEVER' ? amount.minor : 0)));
  return sumBy(fundings, totalRaised) - Math.max(staying, spent);
}

/** @param input that of the waiting `EndCampaign` */
export function describeBearersAtEnd(campaign: Campaign, { fund, pool }: CampaignMoney, input: JsonObject): Values {
  const ended = withFinalCosts(campaign, input);
  const fundings = listRaisedFundings(fund);
  const spent = adjustSpent(calculateSpent(campaign, pool), campaign, ended);
  const returned = calculateReturned(fundings, spent);
  return {
    ...divideCosts(ended, fundings, spent),
    ...(returned > 0 && { returnedMoney: money(returned, ended.currency) }),
  };
}

/** Until money is raised or the campaign has ended, it is open who bears a cost. */
export function describeBearersWithCost(campaign: Campaign, { fund, pool }: CampaignMoney, costId: string): Values {
  const fundings = listRaisedFundings(fund);
  if (fundings.length === 0 && !campaign.ended) return {};
  const withCost = withApproved(campaign, costId);
  const spent = adjustSpent(campaign.ended?.spent.minor ?? calculateSpent(campaign, pool), campaign, withCost);
  return { spent: money(totalSpent(withCost), campaign.currency), ...divideCosts(withCost, fundings, spent) };
}

/**
 * Says who bears the costs of an ended campaign once a grant has changed.
 * @param input that of the waiting `CorrectGrant` or `WithdrawGrant`
 */
export function describeBearersWithGrant(campaign: Campaign, fund: FundingHistory, input: JsonObject): Values {
  const changed = predictGrantChange(fund, input);
  if (!campaign.ended || !changed) return {};
  const fundings = listRaisedFundings({ ...fund, fundings: fund.fundings.set(changed.fundingId, changed) });
  return divideCosts(campaign, fundings, campaign.ended.spent.minor);
}
