// Events about a mark for members' products, and about the licences to use it. `personal` and `evidenceAbout` mark
// fields that are encrypted with the key that belongs to the id in the named field.
import { Type, type Static } from '@sinclair/typebox';
import {
  defineEvent,
  defineInertEvent,
  optional,
  personal,
  described,
  enumSchema,
  type EventOf,
} from '@jointly/kernel';
import type { TitleEvent } from '../../party-states/entry/events';
import { consentSchema, evidenceAbout } from '../../parts/evidence';
import {
  enterpriseIdSchema,
  idSchema,
  instantSchema,
  integerBetween,
  listSchema,
  nameSchema,
  positiveIntegerSchema,
  optionalFlag,
  reasonSchema,
  textSchema,
} from '../../framework/schemas';

const markIdField = { markId: idSchema };
const holderIds = { ...markIdField, enterpriseId: enterpriseIdSchema };

export const criteriaFields = {
  requirements: described(textSchema(2000), 'The criteria in short, as shown to everybody who checks a licence.'),
  years: described(integerBetween(1, 10), 'The duration of a licence in years.'),
};

export const QualityMarkSetUp = defineEvent(
  'QualityMarkSetUp',
  'A coordinator created a quality mark, with the first version of its criteria.',
  { ...markIdField, title: nameSchema, ...criteriaFields, evidence: evidenceAbout('markId') },
);

export const MarkCriteriaChanged = defineEvent(
  'MarkCriteriaChanged',
  'A mark got new criteria. Licences under earlier ones stay valid until they end.',
  {
    ...markIdField,
    version: Type.Integer({ minimum: 2 }),
    ...criteriaFields,
    evidence: evidenceAbout('markId'),
  },
);

export const QualityMarkCalledOff = defineEvent(
  'QualityMarkCalledOff',
  'A coordinator called off a quality mark for which nobody had a licence yet. All applications ended.',
  { ...markIdField, reason: personal(reasonSchema, 'markId'), applicantIds: Type.Array(enterpriseIdSchema) },
);

/** The products that a member applies for and is licensed for. */
export const licenceFields = {
  products: described(listSchema(nameSchema, 20), 'Its products that carry the mark.'),
  criteriaVersion: described(
    positiveIntegerSchema,
    'Which edition of the mark’s criteria applies. Each change raises the number.',
  ),
};

export const MarkAppliedFor = defineEvent(
  'MarkAppliedFor',
  'A member applied for a licence. This replaces its earlier application; without products, the member withdrew it.',
  { ...holderIds, ...licenceFields, consent: consentSchema },
);

export const MarkGivenUp = defineEvent('MarkGivenUp', 'A member gave up its licence.', {
  ...holderIds,
  consent: consentSchema,
});

export const MarkApplicationLapsed = defineEvent(
  'MarkApplicationLapsed',
  'A member left the association before its application was decided. A licence that it has stays as it is.',
  holderIds,
);

const markSubject = enumSchema('MarkSubject', 'The subject of an audit.', {
  APPLICATION: 'Whether the products that a member applies for meet the criteria.',
  LICENCE: 'Whether those that it is licensed for still do.',
});
export type MarkSubject = Static<typeof markSubject>;

export const markDecision = enumSchema('MarkDecision', 'The decision about a licence.', {
  GRANT: 'It is given.',
  SUSPEND: 'The mark may not be used until another check is passed.',
  RESTORE: 'It is valid again, until the same day as before.',
  REVOKE: 'It is revoked.',
});
export type MarkDecision = Static<typeof markDecision>;

export const auditFields = {
  subject: described(markSubject, 'What the inspector examined.'),
  passed: described(Type.Boolean(), 'Whether the products meet the criteria.'),
};

export const MarkAudited = defineEvent(
  'MarkAudited',
  'An inspector or a verifier recorded whether a member’s products meet the criteria. Another person decides on the consequence.',
  {
    ...holderIds,
    auditId: idSchema,
    ...auditFields,
    findings: personal(reasonSchema, 'enterpriseId'),
    evidence: evidenceAbout('enterpriseId'),
    /** Absent if the audit has no consequence. */
    decision: optional(markDecision),
    /** Until then the member can answer. */
    decidableAt: optional(instantSchema),
  },
);

export const MarkAuditVoided = defineEvent(
  'MarkAuditVoided',
  'An auditor took back a wrong audit before anybody had decided on it. An application that it ended is open again.',
  { ...holderIds, subject: markSubject, auditId: idSchema },
);

export const MarkNoticeAnswered = defineEvent(
  'MarkNoticeAnswered',
  'A member answered the findings. A decision can now be taken.',
  { ...holderIds, reply: personal(reasonSchema, 'enterpriseId'), consent: consentSchema },
);

const decisionFields = { ...holderIds, subject: markSubject, auditId: idSchema };

export const MarkLicenceDecided = defineEvent(
  'MarkLicenceDecided',
  'A person other than the auditor decided to give, suspend, restore or revoke a licence.',
  {
    ...decisionFields,
    decision: markDecision,
    /** The code with which anybody can check the licence. A holder keeps the same code. */
    code: Type.String({ pattern: '^[0-9A-F]{12}$' }),
    ...licenceFields,
    endsAt: instantSchema,
  },
);

export const MarkDecisionTurnedDown = defineEvent(
  'MarkDecisionTurnedDown',
  'A person other than the auditor decided that an audit has no consequence. This ends an application.',
  {
    ...decisionFields,
    reason: personal(reasonSchema, 'enterpriseId'),
    isWithdrawn: optionalFlag('Set if the auditor withdrew the audit. An application then stays.'),
  },
);

export const MarkProductsEdited = defineEvent(
  'MarkProductsEdited',
  'Two people edited the names of the products on a licence, or moved its end. Its standing stays.',
  { ...holderIds, products: licenceFields.products, endsAt: optional(instantSchema) },
);

export const MarkLicenceWithdrawn = defineEvent(
  'MarkLicenceWithdrawn',
  'Two people took back a member’s latest licence, which was given by mistake. The proposal has the paper on which the member agreed.',
  { ...holderIds, reason: personal(reasonSchema, 'enterpriseId') },
);

export const MarkRequirementsEdited = defineInertEvent(
  'MarkRequirementsEdited',
  'Two people edited the wording of one version of the criteria. The paper with the full criteria stays.',
  { ...markIdField, criteriaVersion: licenceFields.criteriaVersion, requirements: criteriaFields.requirements },
);

export type QualityMarkEvent = EventOf<typeof import('./events')> | TitleEvent;
