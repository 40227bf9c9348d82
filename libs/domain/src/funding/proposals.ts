// Says what the approver of a correction to a funding sees. For each command, `before` gives the present values, and
// `effects` the values that would follow from the command. A field that is set to undefined is hidden.
// A member's `pledged` amount is the most that it offered. Its `called` amount, or contribution, is what it has to pay.
import { ifSet, money, sumMoney, type EnterpriseId, type JsonObject, type Money } from '@jointly/kernel';
import type { Values } from '../framework/changes';
import type { ByEnterprise } from '../framework/lookups';
import type { ProposalsOf } from '../framework/proposals';
import { associationBook, bookOf } from '../framework/streams';
import { findFundingOfCorrectedPledge, findTookPart, type CorrectedPledge } from './called-pledges';
import { namedFunding } from './cancelling';
import type { FundingEvent } from './events';
import { findGrant } from './grants';
import { wasMoneyReturned } from './recalculation';
import { calculateCorrectedContributions, currentFunding, totalRaised, withChangedGrant } from './rules';
import { withCorrectedPledge, withNewGrant, type Funding, type FundingHistory, type Grant } from './state';

type Amounts = ReadonlyMap<EnterpriseId, Money | undefined>;

const calledAmounts = ({ contributions }: Funding): Amounts => new Map(contributions.map(({ called }) => called));

/** Adds up contributions. A proposal shows only this total, since a member can read it and must not see the others. */
const sumContributions = (amounts: Amounts, { currency }: FundingHistory): Money =>
  sumMoney(
    [...amounts.values()].flatMap((amount) => amount ?? []),
    currency,
  );

/** Tells the approver if the unspent money was returned already. Contributions then only say how costs are shared. */
const returnNote = (funding: Funding | undefined): Values =>
  funding && wasMoneyReturned(funding) ? { isRestReturned: true } : {};

/** The pledge that a new one replaces while the funding is open. */
function presentPledge({ enterpriseId }: JsonObject, { fundings }: FundingHistory): Values {
  const pledged = fundings.last()?.contributions.get(enterpriseId as EnterpriseId)?.pledged;
  return pledged?.minor ? { amount: pledged } : {};
}

/** What the approver of a corrected or withdrawn pledge sees. */
function pledgeChanges(fund: FundingHistory, input: JsonObject): Record<'before' | 'after', Values> {
  const pledgeInput = input as unknown as Partial<CorrectedPledge> & ByEnterprise;
  // A withdrawal has no amount. It counts as a correction to zero.
  const { enterpriseId, amount = money(0, fund.currency) } = pledgeInput;
  const pledge = { ...pledgeInput, amount };
  const { funding, inPlaceOf } = findFundingOfCorrectedPledge(fund, pledge) ?? {};
  if (!funding?.isRaised) return { before: presentPledge(input, fund), after: {} };
  const { pledged, called } = funding.contributions.get(enterpriseId) ?? {};
  const correction = { pledgeId: '', enterpriseId, amount, ...ifSet({ inPlaceOf }) };
  const amounts = calculateCorrectedContributions(withCorrectedPledge(funding, correction));
  const contribution = amounts.get(enterpriseId) ?? money(0, fund.currency);
  return {
    before: { amount: pledged, contribution: called, allContributions: sumContributions(calledAmounts(funding), fund) },
    after: {
      corrects: undefined,
      wrongEnterpriseId: inPlaceOf,
      amount,
      contribution,
      allContributions: sumContributions(amounts, fund),
      ...returnNote(funding),
      onlyPaid: undefined,
      tookPart: findTookPart(fund, pledge),
    },
  };
}

const changesOfPledge = {
  effects: (input: JsonObject, fund: FundingHistory) => pledgeChanges(fund, input).after,
  before: (input: JsonObject, fund: FundingHistory) => pledgeChanges(fund, input).before,
};

/** Returns the funding as it will be once a grant is corrected. An input without an amount withdraws the grant. */
export function predictGrantChange(fund: FundingHistory, input: JsonObject): Funding | undefined {
  const { grantId, amount, goesBack } = input as unknown as Partial<Grant> & { readonly grantId: string };
  const funding = findGrant(fund, grantId)?.funding;
  if (!funding) return undefined;
  // A withdrawal bills no member.
  if (!amount) return { ...funding, grants: funding.grants.delete(grantId) };
  const corrected = withChangedGrant(funding, grantId, { amount, ...ifSet({ goesBack }) });
  const amounts = calculateCorrectedContributions(corrected);
  const contributions = corrected.contributions.map((contribution, enterpriseId) => ({
    ...contribution,
    called: amounts.get(enterpriseId) ?? money(0, fund.currency),
  }));
  return { ...corrected, contributions };
}

/** What members are billed after the change of a grant, and what is then missing while the money can still be spent. */
function describeGrantChange(fund: FundingHistory, input: JsonObject): Values {
  const funding = predictGrantChange(fund, input);
  if (!funding) return {};
  const missing = funding.outcome === 'REACHED' ? funding.target.minor - totalRaised(funding) : 0;
  const field = bookOf(fund.action.id) === associationBook ? 'missingForAssociation' : 'missingForConsortium';
  return {
    allContributions: sumContributions(calledAmounts(funding), fund),
    ...(missing > 0 && { [field]: money(missing, fund.currency) }),
    ...returnNote(funding),
  };
}

export const fundingProposals: ProposalsOf<FundingEvent, FundingHistory> = {
  opened: {},
  approved: {},
  changesOfPapers: {
    CorrectFundingTarget: { before: (_, fund) => ({ target: currentFunding(fund).target }) },
    WithdrawGrant: {
      effects: (input, fund) => {
        const { amount, party } = findGrant(fund, input['grantId'] as string)?.grant ?? {};
        return { grantId: undefined, amount, party, ...describeGrantChange(fund, input) };
      },
    },
    AddLateGrant: {
      effects: (input, fund) => {
        const grant = { ...(input as unknown as Pick<Grant, 'amount' | 'goesBack'>), grantId: 'new' };
        const funding = withNewGrant(currentFunding(fund), grant);
        return {
          sameGrantorAs: undefined,
          allContributions: sumContributions(calculateCorrectedContributions(funding), fund),
          ...returnNote(funding),
        };
      },
      before: (_, fund) => ({ allContributions: sumContributions(calledAmounts(currentFunding(fund)), fund) }),
    },
    CorrectGrant: {
      effects: (input, fund) => ({ grantId: undefined, ...describeGrantChange(fund, input) }),
      before: ({ grantId }, fund) => {
        const { funding, grant } = findGrant(fund, grantId as string) ?? {};
        const allContributions = funding && sumContributions(calledAmounts(funding), fund);
        return { amount: grant?.amount, goesBack: grant?.goesBack, allContributions };
      },
    },
    Pledge: { before: presentPledge },
    CorrectPledge: changesOfPledge,
    WithdrawPledge: changesOfPledge,
    CancelFunding: {
      effects: (input, fund) => {
        const funding = namedFunding(fund, input);
        return { fundingId: undefined, raisedMoney: funding && money(totalRaised(funding), fund.currency) };
      },
    },
  },
};
