import { money, type EnterpriseId } from '@jointly/kernel';
import { toTerms, type ProposalsOf } from '../../framework/proposals';
import type { ConsortiumEvent } from './events';
import { outcomeOfCount } from './rules/votes';
import type { Consortium } from './state/consortium';
import { multiplyMoney, sharePrice } from './state/statutes';

/**
 * What a second person decides on in a consortium: the tellers' counts, and corrections. `opened`, `approved` and
 * `rejected` name the events that begin and end a proposal. `changes` and `changesOfPapers` say what that person is
 * shown: the values `before` the change, and its `effects`.
 */
export const consortiumProposals: ProposalsOf<ConsortiumEvent, Consortium> = {
  opened: {
    VotesReported: ({ consortiumId, reportId: id, votesFor, votesAgainst, abstained }) => ({
      id,
      kind: 'VOTE_COUNT',
      consortiumId,
      data: { consortiumId, reportId: id },
      terms: toTerms({ votesFor, votesAgainst, abstained }),
      approve: 'ConfirmVotes',
      reject: 'RejectVotes',
    }),
  },
  changes: {
    // The second person sees the motion, and the outcome that confirming the count would have.
    VotesReported: {
      leftOut: ['itemId'],
      effects: ({ meetingId, itemId }, consortium, now) => {
        const meeting = consortium.meetings.get(meetingId);
        const item = meeting?.items.get(itemId);
        const decides = meeting && item?.report && outcomeOfCount(consortium, meeting, item, now);
        return { motion: item?.motion, decides };
      },
    },
  },
  // These entries are by the type of the command that waits. A field that is set to `undefined` is not shown.
  changesOfPapers: {
    WithdrawGuaranteeClaim: {
      effects: ({ guaranteeId }, { guarantees, claims = [] }) => {
        const claim = claims.find((candidate) => candidate.guaranteeId === guaranteeId);
        const supplierId = guarantees.get(guaranteeId as string)?.supplierId;
        return { guaranteeId: undefined, supplierId, amount: claim?.amount, shares: claim?.forfeit?.shares };
      },
    },
    CorrectFoundersPayee: { before: ({ isPaidDirectly }) => ({ isPaidDirectly: !isPaidDirectly }) },
    CorrectShares: {
      effects: ({ enterpriseId, shares }, consortium) => {
        const addedShares = Number(shares) - consortium.shares.get(enterpriseId as EnterpriseId, 0);
        return { changedBy: multiplyMoney(sharePrice(consortium), addedShares) };
      },
      before: ({ enterpriseId }, { shares }) => ({ shares: shares.get(enterpriseId as EnterpriseId) }),
    },
    CorrectGuaranteedDebt: {
      effects: () => ({ guaranteeId: undefined }),
      before: ({ guaranteeId }, { guarantees, currency }) => ({
        debt: guarantees.get(guaranteeId as string)?.debt ?? money(0, currency),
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
