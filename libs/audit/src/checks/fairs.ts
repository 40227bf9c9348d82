// Checks the funding of a fair. Each member pledges the target divided by the minimum number of members, rounded up:
// 1,000.00 for at least 3 members is 333.34 each. The fair goes ahead only if that many have joined.
import { calculateFixedPledge, currentFunding, type FundingEvent, type FundingHistory } from '@jointly/domain';
import type { Invariant } from './check';

/** Returns what is wrong with the event. Only the funding of a fair has `minimumMembers`. */
export const sharesFairEqually: Invariant<FundingEvent, FundingHistory> = ({ type, data }, fund) => {
  if (type !== 'ContributionPledged' && type !== 'FundingClosed') return [];
  const { target, minimumMembers, contributions } = currentFunding(fund);
  if (!minimumMembers) return [];
  if (type === 'FundingClosed') return data.reached && contributions.size < minimumMembers ? ['too few joined'] : [];
  return data.amount.minor === calculateFixedPledge(target, minimumMembers).minor ? [] : ['the pledge differs'];
};
