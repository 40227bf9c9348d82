import type { EnterpriseId } from '@jointly/kernel';
import type { QualityMarkEvent } from './events';
import { getMarkHolder, markDecisionId, type QualityMark } from './state';
import type { ProposalsOf } from '../../framework/proposals';

/**
 * Declares what a second person decides on in a quality mark, which is mainly the consequence of an audit. `opened`
 * names the events that begin a proposal. `approved`, `rejected` and `lapsed` name the events that end one, and return
 * its id. `changes` (by event) and `changesOfPapers` (by command) say what the second person is shown: the values
 * `before` the change, and its `effects`.
 */
export const markProposals: ProposalsOf<QualityMarkEvent, QualityMark> = {
  opened: {
    MarkAudited: ({ markId, enterpriseId, subject, auditId, decision }) =>
      decision && {
        id: markDecisionId({ markId, enterpriseId, subject }),
        kind: 'MARK',
        markId,
        enterpriseId,
        approve: 'ApproveMarkDecision',
        reject: 'TurnDownMarkDecision',
        terms: [{ field: 'decision', value: decision }],
        data: { markId, enterpriseId, subject, auditId },
      },
  },
  changes: {
    MarkAudited: {
      effects: ({ enterpriseId, decision }, mark) => {
        const { application, licences } = getMarkHolder(mark, enterpriseId);
        if (decision === 'GRANT') {
          if (!application) return {};
          const { products, criteriaVersion } = application;
          return { products, criteriaVersion, years: mark.years[criteriaVersion - 1] };
        }
        const licence = licences.at(-1);
        if (!licence) return {};
        const { products, criteriaVersion, endsAt } = licence;
        return { products, criteriaVersion, endsAt };
      },
    },
  },
  changesOfPapers: {
    WithdrawMarkLicence: {
      effects: ({ enterpriseId }, mark) => {
        const { licences, latestGrant } = getMarkHolder(mark, enterpriseId as EnterpriseId);
        // `latestGrant.place` is the index at which the wrong licence begins. The entry before it applies again.
        const replacedLicence = licences.slice(0, latestGrant?.place ?? 0).at(-1);
        const productsLicensedAgain = replacedLicence?.standing === 'VALID' ? replacedLicence.products : undefined;
        return { products: licences.at(-1)?.products, productsLicensedAgain };
      },
    },
    EditMarkProducts: {
      before: ({ enterpriseId, endsAt }, mark) => {
        const licence = getMarkHolder(mark, enterpriseId as EnterpriseId).licences.at(-1);
        return { products: licence?.products, ...(endsAt !== undefined && { endsAt: licence?.endsAt }) };
      },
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
    MarkAuditVoided: markDecisionId,
    QualityMarkCalledOff: ({ markId, applicantIds }) =>
      applicantIds.map((enterpriseId) => markDecisionId({ markId, enterpriseId, subject: 'APPLICATION' })),
    MarkAppliedFor: (application) => markDecisionId({ ...application, subject: 'APPLICATION' }),
    MarkApplicationLapsed: (application) => markDecisionId({ ...application, subject: 'APPLICATION' }),
    MarkGivenUp: (licence) => markDecisionId({ ...licence, subject: 'LICENCE' }),
  },
};
