import type { ConsortiumEvent } from './events';
import type { ProposalsOf } from '../../framework/proposals';

/** What a second person decides on in a consortium. */
export const consortiumProposals: ProposalsOf<ConsortiumEvent> = {
  opened: {
    VotesReported: ({ consortiumId, reportId: id, votesFor, votesAgainst, abstained }) => ({
      id,
      kind: 'VOTE_COUNT',
      consortiumId,
      amount: null,
      data: { consortiumId, reportId: id },
      terms: Object.entries({ votesFor, votesAgainst, abstained }).map(([field, votes]) => ({
        field,
        value: `${votes}`,
      })),
      approve: 'ConfirmVotes',
      reject: 'RejectVotes',
    }),
  },
  approved: {
    // In an election, a count can be confirmed before those for the other candidates. The result then follows later.
    ReportConfirmed: 'reportId',
    VotesCounted: 'reportId',
  },
  rejected: {
    ReportRejected: 'reportId',
  },
};
