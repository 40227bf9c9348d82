// Checks votes and guarantees of consortia.
import { compareWithRule, leverageRefusal, type Consortium, type ConsortiumEvent } from '@jointly/domain';
import type { DataOfType } from '@jointly/kernel';
import type { Invariant } from './check';

type VoteCount = DataOfType<ConsortiumEvent, 'VotesCounted'>;

/** Builds an invariant that passes the count of every vote to `faultsIn`. */
const checkEachVote =
  (faultsIn: (voteCount: VoteCount) => readonly string[]): Invariant<ConsortiumEvent> =>
  ({ type, data }) =>
    type === 'VotesCounted' ? faultsIn(data) : [];

/** Checks that as many votes were counted as members were present. */
export const votesOnce = checkEachVote(({ electorate, present, votesFor, votesAgainst, abstained }) => {
  if (votesFor + votesAgainst + abstained === present && present <= electorate) return [];
  const votes = `${votesFor} + ${votesAgainst} + ${abstained}`;
  return [`${votes} votes were counted, with ${present} present and ${electorate} in all`];
});

/** Checks that enough votes were present for a decision that passed. */
export const isQuorate = checkEachVote(({ outcome, present, electorate, quorum }) => {
  if (outcome !== 'PASSED') return [];
  const isBelowQuorum = compareWithRule(present, electorate, quorum) < 0;
  if (!isBelowQuorum) return [];
  return [`it passed with ${present} of ${electorate} votes present, and the quorum is ${quorum.value}`];
});

/** Checks that all guarantees together stay within the limit of the statutes. */
export const isCovered: Invariant = ({ type }, consortiumAfter) => {
  if (type !== 'GuaranteeIssued') return [];
  // The consortium has the new guarantee already, so nothing is added to its guarantees for the test.
  const furtherAmount = 0;
  const refusal = leverageRefusal(consortiumAfter as Consortium, furtherAmount);
  return refusal ? [refusal.message] : [];
};
