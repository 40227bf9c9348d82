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
export const isQuorate = checkEachVote(({ outcome, present, electorate, quorum }) =>
  outcome === 'PASSED' && compareWithRule(present, electorate, quorum) < 0
    ? [`it passed with ${present} of ${electorate} votes present, and the quorum is ${quorum.value}`]
    : [],
);

/**
 * Checks that all guarantees together stay within the limit of the statutes. `leverageRefusal` tests the consortium's
 * guarantees plus a further amount. That amount is 0 here, since the state after the event has the new guarantee
 * already.
 */
export const isCovered: Invariant = ({ type }, after) => {
  const refusal = type === 'GuaranteeIssued' ? leverageRefusal(after as Consortium, 0) : undefined;
  return refusal ? [refusal.message] : [];
};
