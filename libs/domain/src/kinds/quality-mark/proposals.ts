import type { QualityMarkEvent } from './events';
import { markDecisionId } from './state';
import type { ProposalsOf } from '../../framework/proposals';

/**
 * What a second person decides on in a quality mark. `opened` has the events that make a proposal. The other tables
 * have the events that end one, with its id or the field that contains it.
 */
export const markProposals: ProposalsOf<QualityMarkEvent> = {
  opened: {
    MarkAudited: ({ markId, enterpriseId, subject, auditId, decision }) =>
      decision && {
        id: markDecisionId({ markId, enterpriseId, subject }),
        kind: 'MARK',
        markId,
        enterpriseId,
        amount: null,
        approve: 'ApproveMarkDecision',
        reject: 'TurnDownMarkDecision',
        terms: [{ field: 'decision', value: decision }],
        data: { markId, enterpriseId, subject, auditId },
      },
  },
  approved: {
    MarkLicenceDecided: markDecisionId,
  },
  rejected: {
    MarkDecisionTurnedDown: markDecisionId,
  },
  lapsed: {
    // A new audit replaces the earlier one. If it has no consequence, nothing is left to decide.
    MarkAudited: (audit) => (audit.decision ? undefined : markDecisionId(audit)),
    MarkAppliedFor: (application) => markDecisionId({ ...application, subject: 'APPLICATION' }),
    MarkApplicationLapsed: (application) => markDecisionId({ ...application, subject: 'APPLICATION' }),
    MarkGivenUp: (licence) => markDecisionId({ ...licence, subject: 'LICENCE' }),
  },
};
