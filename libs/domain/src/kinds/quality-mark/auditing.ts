// Audits decide who may use a quality mark. An auditor records whether a member's products meet the criteria. The
// result proposes a decision: to grant, suspend, restore or revoke the licence. Another person then approves that
// decision or turns it down.
import { Type } from '@sinclair/typebox';
import { pick } from 'es-toolkit';
import {
  accept,
  days,
  described,
  instant,
  later,
  newId,
  optional,
  orThrow,
  recordAs,
  type CommandId,
  type EnterpriseId,
  type Instant,
} from '@jointly/kernel';
import { isNotClusterAgent, requiresRole } from '../../authority';
import { getOrThrow } from '../../framework/get-or-throw';
import { withEnterprise, type ByEnterprise } from '../../framework/lookups';
import { noSuch } from '../../framework/refusals';
import { enterpriseIdSchema, idSchema, reasonSchema } from '../../framework/schemas';
import { notInOwnMatter } from '../../joint-action/another-person';
import { evidenceSchema } from '../../parts/evidence';
import { memberMarkCommand, markCommand, markApproval, type MarkRule } from './applying';
import { auditFields, type MarkDecision, type MarkSubject, type QualityMarkEvent } from './events';
import { refusal } from './refusals';
import {
  getMarkHolder,
  licenceAt,
  withoutOpenAudit,
  type MarkHolder,
  type MarkLicence,
  type QualityMark,
} from './state';

/** The time in which a member can answer before its licence is suspended or revoked. */
const timeToAnswer = days(14);

interface Audit {
  readonly enterpriseId: EnterpriseId;
  readonly subject: MarkSubject;
  readonly passed: boolean;
  readonly corrects?: string;
}

/**
 * Finds the audit with this id, and its member, if the audit is open. An audit is open while its auditor can correct
 * it.
 */
function findOpenAudit({ holders }: QualityMark, auditId: string | undefined) {
  if (auditId === undefined) return undefined;
  for (const [enterpriseId, { openAudit }] of holders) {
    if (openAudit?.auditId === auditId) return { enterpriseId, ...openAudit };
  }
  return undefined;
}

const correctsOwnAudit: MarkRule<Audit> = (mark, { actor, data: { corrects } }) =>
  corrects === undefined || findOpenAudit(mark, corrects)?.auditedBy === actor ? undefined : refusal('AUDIT_SETTLED');

/** What follows from an audit of a licence, by the standing that the licence has. */
type Consequences = Partial<Record<MarkLicence['standing'], MarkDecision>>;
const afterPassing: Consequences = { SUSPENDED: 'RESTORE', REVOKED: 'RESTORE' };
const afterFailing: Consequences = { VALID: 'SUSPEND', SUSPENDED: 'REVOKE' };

const licenceStanding = (mark: QualityMark, { enterpriseId }: Audit, now: Instant) =>
  licenceAt(getMarkHolder(mark, enterpriseId).licences, now)?.standing;

function findConsequence(mark: QualityMark, audit: Audit, now: Instant): MarkDecision | undefined {
  if (audit.subject === 'APPLICATION') return audit.passed ? 'GRANT' : undefined;
  const standing = licenceStanding(mark, audit, now);
  const consequences = audit.passed ? afterPassing : afterFailing;
  return standing && consequences[standing];
}

/** The member must have the application or licence that is audited. A wrong audit that this one corrects is ignored. */
const canBeAudited: MarkRule<Audit> = (mark, { data, now }) => {
  const holder = getMarkHolder(mark, data.enterpriseId);
  const isCorrected = data.corrects !== undefined && holder.openAudit?.auditId === data.corrects;
  const { application } = isCorrected ? withoutOpenAudit(holder) : holder;
  if (data.subject === 'APPLICATION') return application ? undefined : refusal('NOT_APPLIED_FOR');
  const standing = licenceStanding(mark, data, now);
  return standing && ['VALID', 'SUSPENDED', 'REVOKED'].includes(standing) ? undefined : refusal('NOT_LICENSED');
};

/**
 * After a suspension or revocation, the auditor who found the fault can't record that the products are good again, not
 * even if the member applies for a new licence.
 */
const isByAnotherAuditor: MarkRule<Audit> = (mark, { actor, data, now }) => {
  if (!data.passed) return undefined;
  // A first applicant has no licence, and so no standing.
  const standing = licenceStanding(mark, data, now);
  const isSuspendedOrRevoked = standing === 'SUSPENDED' || standing === 'REVOKED';
  const hasFoundTheFault = isSuspendedOrRevoked && getMarkHolder(mark, data.enterpriseId).auditedBy === actor;
  return hasFoundTheFault ? refusal('SAME_PERSON') : undefined;
};

export const RecordMarkAudit = markCommand({
  type: 'RecordMarkAudit',
  description:
    'An inspector or a verifier who does not act for the member records whether its products meet the criteria. Another person then decides to give, suspend, restore or revoke a licence. A decision against a member has to wait for its answer, or for 14 days. It takes two people.',
  fields: {
    enterpriseId: described(enterpriseIdSchema, 'The member whose products they are.'),
    ...auditFields,
    endangers: optional(Type.Boolean(), 'Whether the products are dangerous. A decision can then be taken at once.'),
    findings: described(reasonSchema, 'The findings. Stored encrypted.'),
    evidence: described(evidenceSchema, 'The report.'),
    corrects: optional(
      idSchema,
      'The auditor’s own wrong audit that this one replaces, before anybody has decided on it.',
    ),
  },
  lookups: withEnterprise,
  allowed: [requiresRole('INSPECTOR', 'VERIFIER')],
  rules: [notInOwnMatter, correctsOwnAudit, canBeAudited, isByAnotherAuditor],
  decide: ({ id, now, data: { endangers, corrects, ...audit } }, mark) => {
    const decision = findConsequence(mark, audit, now);
    const decidableAt = audit.passed || endangers ? now : later(now, timeToAnswer);
    const consequence = decision && { decision, decidableAt };
    const wrongAudit = findOpenAudit(mark, corrects);
    const events: QualityMarkEvent[] = [];
    if (wrongAudit) {
      const voidedAudit = { markId: mark.markId, ...pick(wrongAudit, ['enterpriseId', 'subject', 'auditId']) };
      events.push({ type: 'MarkAuditVoided', data: voidedAudit });
    }
    events.push({ type: 'MarkAudited', data: { ...audit, auditId: newId('audit', id), ...consequence } });
    return accept(...events);
  },
});

/** A "notice" is a proposed suspension or revocation. The member can answer only while one waits for a decision. */
const hasNotice: MarkRule<ByEnterprise> = (mark, { data }) => {
  const decision = getMarkHolder(mark, data.enterpriseId).pending.get('LICENCE')?.decision;
  return decision === 'SUSPEND' || decision === 'REVOKE' ? undefined : refusal('NO_NOTICE');
};

export const AnswerMarkNotice = memberMarkCommand({
  type: 'AnswerMarkNotice',
  description:
    'A member answers findings against its licence, within 14 days. One person is enough: it is the member’s own affair.',
  fields: { reply: described(reasonSchema, 'The answer. Stored encrypted.') },
  mandate: 'COMMIT',
  rules: [hasNotice],
  decide: recordAs('MarkNoticeAnswered'),
});

interface OnAudit {
  readonly enterpriseId: EnterpriseId;
  readonly subject: MarkSubject;
  readonly auditId: string;
}

const hadTimeToAnswer: MarkRule<OnAudit> = (mark, { now, data }) => {
  const { decidableAt: until } = getOrThrow(getMarkHolder(mark, data.enterpriseId).pending, data.subject);
  return until <= now ? undefined : refusal('NOTICE_RUNS', { until });
};

/**
 * Makes the code that is printed on products: 12 hexadecimal digits of a new id. Nobody can guess it from another code.
 */
const newCode = (command: CommandId): string => newId('code', command).slice(5, 17).toUpperCase();

function yearsLater(from: Instant, years: number): Instant {
  const end = new Date(from);
  return instant(end.setUTCFullYear(end.getUTCFullYear() + years));
}

/** A new licence has the products of the application, and lasts as long as its version of the criteria says. */
function describeNewLicence(mark: QualityMark, holder: MarkHolder, now: Instant) {
  const { products, criteriaVersion } = orThrow(holder.application, 'the application for the licence');
  // `years` has the duration of a licence for each version of the criteria, from version 1 on.
  const years = orThrow(mark.years[criteriaVersion - 1], 'the duration of the licence');
  return { products, criteriaVersion, endsAt: yearsLater(now, years) };
}

export const [ApproveMarkDecision, TurnDownMarkDecision] = markApproval({
  fields: {
    enterpriseId: described(enterpriseIdSchema, 'The member whose licence it is.'),
    subject: auditFields.subject,
    auditId: described(idSchema, 'The audit that the decision is based on.'),
  },
  lookups: withEnterprise,
  allowed: [requiresRole('COORDINATOR', 'COMMISSION'), isNotClusterAgent],
  rules: [notInOwnMatter],
  findProposal: (mark, data) => {
    const audit = getMarkHolder(mark, data.enterpriseId).pending.get(data.subject);
    return audit?.auditId === data.auditId
      ? { by: audit.auditedBy, delegates: mark.delegates }
      : noSuch('audit', 'auditId');
  },
  approve: {
    type: 'ApproveMarkDecision',
    description:
      'A person other than the auditor gives, suspends, restores or revokes a licence, as follows from the audit. It takes two people.',
    rules: [hadTimeToAnswer],
    decide: ({ id, now, data }, mark) => {
      const holder = getMarkHolder(mark, data.enterpriseId);
      const { licences, pending, code = newCode(id) } = holder;
      const { decision } = getOrThrow(pending, data.subject);
      const { products, criteriaVersion, endsAt } =
        decision === 'GRANT' ? describeNewLicence(mark, holder, now) : orThrow(licences.at(-1), 'the latest licence');
      const licence = { code, products: [...products], criteriaVersion, endsAt };
      return accept({ type: 'MarkLicenceDecided', data: { ...data, decision, ...licence } });
    },
  },
  reject: {
    type: 'TurnDownMarkDecision',
    description: 'A person other than the auditor decides that an audit has no consequence. It takes two people.',
    fields: { reason: described(reasonSchema, 'Why not. Stored encrypted.') },
    decide: ({ actor, data }, mark) => {
      const { auditedBy } = getOrThrow(getMarkHolder(mark, data.enterpriseId).pending, data.subject);
      // An auditor who turns down their own audit withdraws it. The member's application then stays.
      const withdrawal = auditedBy === actor && { isWithdrawn: true as const };
      return accept({ type: 'MarkDecisionTurnedDown', data: { ...data, ...withdrawal } });
    },
  },
});
