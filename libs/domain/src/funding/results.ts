// States who funded a machine, since its funders bear its wear or its repairs. A campaign needs no such facts, because
// it spends its money, and the accounts report the contributions.
import { ifSet, type ResultFact } from '@jointly/kernel';
import { requireExisting } from '../framework/existing';
import type { ResultTable } from '../framework/fact-table';
import { getOrThrow } from '../framework/get-or-throw';
import type { FundingEvent, RecordedFundingEvent } from './events';
import { partOfAction, totalCalled, totalGranted, totalRaised, type OfFunding } from './rules';
import type { FundingHistory, FundingState } from './state';

export const fundingResults: ResultTable<FundingState, FundingEvent> = {
  FundingClosed: raisedFacts,
  GrantRecorded: raisedFacts,
  GrantCorrected: raisedFacts,
  GrantWithdrawn: raisedFacts,
  ContributionRecalculated: (before, event, fund) => [...calledFacts(event), ...raisedFacts(before, event, fund)],

  // Every member's results read the total. So it is stated once, and not with each of up to 300 calls.
  ContributionCalled: (before, event, fund) => {
    const funding = getOrThrow(fund.fundings, event.data.fundingId);
    const isCallUnderWay =
      totalRaised(funding) < funding.target.minor && !funding.contributions.some(({ isLate }) => isLate === true);
    return [...calledFacts(event), ...(isCallUnderWay ? [] : raisedFacts(before, event, fund))];
  },

  FundingCancelled: (before, event, fund) => {
    const { action, fundingId: id, lost } = event.data;
    const { isRaised, target, outcome } = getOrThrow(requireExisting(before).fundings, id);
    if (action.kind !== 'sharedAsset' || !isRaised) return [];
    const ofFunding = { action, id, at: event.occurredAt };
    return [
      ...raisedFacts(before, event, fund),
      // A later event corrects the loss, and not its day.
      ...(outcome === 'REACHED' ? [{ fact: 'returned' as const, ...ofFunding }] : []),
      // Version 3 of the formula takes the givers' part off what the association bears.
      { fact: 'borne', ...ofFunding, minor: -Math.min(lost.minor, target.minor), isFinancing: true },
    ];
  },
};

function calledFacts({ data }: RecordedFundingEvent<'ContributionCalled' | 'ContributionRecalculated'>): ResultFact[] {
  if (data.action.kind !== 'sharedAsset') return [];
  return [{ fact: 'called', action: partOfAction(data), enterprise: data.enterpriseId, minor: data.amount.minor }];
}

function raisedFacts(
  _before: FundingState,
  { data }: { readonly data: OfFunding },
  fund: FundingHistory,
): ResultFact[] {
  const { action, fundingId: id } = data;
  const funding = getOrThrow(fund.fundings, id);
  if (action.kind !== 'sharedAsset' || !funding.isRaised) return [];
  const amounts = { called: totalCalled(funding), granted: totalGranted(funding).minor };
  return [
    { fact: 'raised', action, id, openedAt: funding.openedAt, ...amounts, ...ifSet({ lost: funding.lost?.minor }) },
  ];
}
