// What the approver of a correction to a funding sees.
import { sumMoney, type EnterpriseId, type Money } from '@jointly/kernel';
import type { ProposalsOf } from '../framework/proposals';
import type { FundingEvent } from './events';
import { findGrant } from './grants';
import { amountsAfterCorrection, currentFunding, withGranted, withPledged } from './rules';
import type { Funding, FundingHistory } from './state';

type Amounts = ReadonlyMap<EnterpriseId, Money | undefined>;

const calledIn = ({ contributions }: Funding): Amounts => new Map(contributions.map(({ called }) => called));

/** Other members' own parts are left out, since the member whose pledge is corrected can see the proposal. */
const totalOf = (amounts: Amounts, { currency }: FundingHistory): Money =>
  sumMoney(
    [...amounts.values()].flatMap((amount) => amount ?? []),
    currency,
  );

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
    CorrectGrant: {
      effects: (said, fund) => {
        const { grantId, amount } = said as unknown as { grantId: string; amount: Money };
        const funding = findGrant(fund, grantId)?.funding;
        const amounts = funding && amountsAfterCorrection(withGranted(funding, grantId, amount));
        return { grantId: undefined, allContributions: amounts && totalOf(amounts, fund) };
      },
      before: ({ grantId }, fund) => {
        const { funding, grant } = findGrant(fund, grantId as string) ?? {};
        const allContributions = funding && totalOf(calledIn(funding), fund);
        return { amount: grant?.amount, goesBack: grant?.goesBack, allContributions };
      },
    },
    CorrectPledge: {
      effects: (said, fund) => {
        const { enterpriseId, amount } = said as unknown as { enterpriseId: EnterpriseId; amount: Money };
        const funding = currentFunding(fund);
        if (!funding.contributions.has(enterpriseId)) return {};
        const amounts = amountsAfterCorrection(withPledged(funding, enterpriseId, amount));
        return { contribution: amounts.get(enterpriseId), allContributions: totalOf(amounts, fund) };
      },
      before: ({ enterpriseId }, fund) => {
        const funding = currentFunding(fund);
        const { pledged, called } = funding.contributions.get(enterpriseId as EnterpriseId) ?? {};
        return { amount: pledged, contribution: called, allContributions: totalOf(calledIn(funding), fund) };
      },
    },
  },
};
