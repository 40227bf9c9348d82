import { calculateFixedPledge, currentFunding, type FundingEvent, type FundingHistory } from '@jointly/domain';
import type { Invariant } from './check';

export const sharesFairEqually: Invariant<FundingEvent, FundingHistory> = ({ type, data }, fund) => {
  if (type !== 'ContributionPledged' && type !== 'FundingClosed') return [];
  const { target, minimumMembers, contributions } = currentFunding(fund);
  if (!minimumMembers) return [];
  if (type === 'FundingClosed') return data.reached && contributions.size < minimumMembers ? ['too few joined'] : [];
  return data.amount.minor === calculateFixedPledge(target, minimumMembers).minor ? [] : ['the pledge differs'];
};
