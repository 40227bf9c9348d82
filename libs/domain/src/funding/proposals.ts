// What the approver of a correction to a funding sees.
import { ifSet, money, sumMoney, type EnterpriseId, type JsonObject, type Money } from '@jointly/kernel';
import type { Values } from '../framework/changes';
import type { ByEnterprise } from '../framework/lookups';
import type { ProposalsOf } from '../framework/proposals';
import { findCorrected, findTookPart, type CorrectedPledge } from './called-pledges';
import { namedFunding } from './cancelling';
import type { FundingEvent } from './events';
import { findGrant } from './grants';
import { hasGoneBack } from './recalculation';
import { amountsAfterCorrection, currentFunding, totalRaised, withGranted } from './rules';
import { withCorrectedPledge, withNewGrant, type Funding, type FundingHistory, type Grant } from './state';

type Amounts = ReadonlyMap<EnterpriseId, Money | undefined>;

const calledIn = ({ contributions }: Funding): Amounts => new Map(contributions.map(({ called }) => called));

/** Other members' own parts are left out, since the member whose pledge is corrected can see the proposal. */
const totalOf = (amounts: Amounts, { currency }: FundingHistory): Money =>
  sumMoney(
    [...amounts.values()].flatMap((amount) => amount ?? []),
    currency,
  );

/** Once the rest has gone back, contributions only say how the costs are shared. */
const returnNote = (funding: Funding | undefined): Values =>
  funding && hasGoneBack(funding) ? { isRestReturned: true } : {};

/** The pledge that a new one replaces while the funding is open. */
function presentPledge({ enterpriseId }: JsonObject, { fundings }: FundingHistory): Values {
  const pledged = fundings.last()?.contributions.get(enterpriseId as EnterpriseId)?.pledged;
  return pledged?.minor ? { amount: pledged } : {};
}

/** What the approver of a corrected or withdrawn pledge sees. */
function pledgeChanges(fund: FundingHistory, said: JsonObject): Record<'before' | 'after', Values> {
  const {
    enterpriseId,
    amount = money(0, fund.currency),
    ...named
  } = said as unknown as Partial<CorrectedPledge> & ByEnterprise;
  const { funding, inPlaceOf } = findCorrected(fund, { ...named, enterpriseId, amount }) ?? {};
  if (!funding?.isRaised) return { before: presentPledge(said, fund), after: {} };
  const { pledged, called } = funding.contributions.get(enterpriseId) ?? {};
  const correction = { pledgeId: '', enterpriseId, amount, ...ifSet({ inPlaceOf }) };
  const amounts = amountsAfterCorrection(withCorrectedPledge(funding, correction));
  const contribution = amounts.get(enterpriseId) ?? money(0, fund.currency);
  return {
    before: { amount: pledged, contribution: called, allContributions: totalOf(calledIn(funding), fund) },
    after: {
      corrects: undefined,
      wrongEnterpriseId: inPlaceOf,
      amount,
      contribution,
      allContributions: totalOf(amounts, fund),
      ...returnNote(funding),
      onlyPaid: undefined,
      tookPart: findTookPart(fund, { ...named, enterpriseId, amount }),
    },
  };
}

const changesOfPledge = {
  effects: (said: JsonObject, fund: FundingHistory) => pledgeChanges(fund, said).after,
  before: (said: JsonObject, fund: FundingHistory) => pledgeChanges(fund, said).before,
};

export const fundingProposals: ProposalsOf<FundingEvent, FundingHistory> = {
  opened: {},
  approved: {},
  changesOfPapers: {
    CorrectFundingTarget: { before: (_, fund) => ({ target: currentFunding(fund).target }) },
    WithdrawGrant: {
      effects: ({ grantId }, fund) => {
        const { amount, party } = findGrant(fund, grantId as string)?.grant ?? {};
        return { grantId: undefined, amount, party };
      },
    },
    AddLateGrant: {
      effects: (said, fund) => {
        const grant = { ...(said as unknown as Pick<Grant, 'amount' | 'goesBack'>), grantId: 'new' };
        const funding = withNewGrant(currentFunding(fund), grant);
        return { allContributions: totalOf(amountsAfterCorrection(funding), fund), ...returnNote(funding) };
      },
      before: (_, fund) => ({ allContributions: totalOf(calledIn(currentFunding(fund)), fund) }),
    },
    CorrectGrant: {
      effects: (said, fund) => {
        const { grantId, amount } = said as unknown as { grantId: string; amount: Money };
        const funding = findGrant(fund, grantId)?.funding;
        const amounts = funding && amountsAfterCorrection(withGranted(funding, grantId, { amount }));
        return { grantId: undefined, allContributions: amounts && totalOf(amounts, fund), ...returnNote(funding) };
      },
      before: ({ grantId }, fund) => {
        const { funding, grant } = findGrant(fund, grantId as string) ?? {};
        const allContributions = funding && totalOf(calledIn(funding), fund);
        return { amount: grant?.amount, goesBack: grant?.goesBack, allContributions };
      },
    },
    Pledge: { before: presentPledge },
    CorrectPledge: changesOfPledge,
    WithdrawPledge: changesOfPledge,
    CancelFunding: {
      effects: (said, fund) => {
        const funding = namedFunding(fund, said);
        return { fundingId: undefined, raisedMoney: funding && money(totalRaised(funding), fund.currency) };
      },
    },
  },
};
