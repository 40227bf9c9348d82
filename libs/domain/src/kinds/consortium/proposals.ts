import type { ConsortiumEvent } from './events';
import type { Consortium } from './state/consortium';
import type { ProposalsOf } from '../../framework/proposals';

/** What a second person decides on in a consortium. */
export const consortiumProposals: ProposalsOf<ConsortiumEvent, Consortium> = {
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
  changes: {
    // A motion that passes is carried out.
    VotesReported: {
      leftOut: ['itemId'],
      effects: ({ meetingId, itemId }, { meetings }) => ({
        motion: meetings.get(meetingId)?.items.get(itemId)?.motion,
      }),
    },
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
