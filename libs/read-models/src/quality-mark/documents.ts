// What the read model of quality marks stores and the API shows.
import { Type } from '@sinclair/typebox';
import {
  auditFields,
  criteriaFields,
  idSchema,
  instantSchema,
  licenceFields,
  markDecision,
  markStanding,
  memberIdSchema,
  recordedAtSchema,
  titleSchema,
} from '@jointly/domain';
import { optional, nullable, described, type AssociationId } from '@jointly/kernel';
import { evidence, id, sealedText, defineDocument, type DocumentOf, type ListedDocumentOf } from '../document';

const criteria = defineDocument('MarkCriteria', 'What products have to meet to carry a mark.', {
  version: described(Type.Integer(), 'Its version, by which members apply.'),
  ...criteriaFields,
  decidedAt: described(instantSchema, 'Since when members apply by it.'),
  evidence: described(evidence, 'The criteria in full.'),
});

export const qualityMarkShape = defineDocument('QualityMark', 'A mark that members’ products can carry.', {
  id,
  title: titleSchema,
  criteria: described(Type.Array(criteria), 'Every version of its criteria, the latest last.'),
  calledOffAt: optional(instantSchema, 'When it was called off. Null while it is in use.'),
});
export interface QualityMarkDocument extends ListedDocumentOf<typeof qualityMarkShape> {
  /** The members whose applications ended when it was called off. */
  readonly applicantIds?: readonly string[];
}

const licence = defineDocument('MarkLicence', 'The standing of a licence from a point in time on.', {
  standing: described(markStanding, 'Whether the licence may be used at present.'),
  decidedAt: described(instantSchema, 'When this standing began.'),
  editedAt: optional(instantSchema, 'Since when it has these products and this end. Null unless they were edited.'),
  ...licenceFields,
  endsAt: described(instantSchema, 'When the licence expires, unless it is renewed.'),
});

const audit = defineDocument('MarkAudit', 'An audit of a member’s products.', {
  id,
  ...auditFields,
  findings: described(sealedText, 'The findings. Null if they were erased.'),
  evidence: described(evidence, 'The report.'),
  auditedById: described(idSchema, 'The auditor.'),
  auditedAt: recordedAtSchema,
  decision: optional(
    markDecision,
    'The decision that another person has to take because of it. Null if there is none.',
  ),
  decidableAt: optional(instantSchema, 'The deadline for the member’s answer, before a decision.'),
  isOpen: described(Type.Boolean(), 'Whether its auditor can still correct it.'),
  reply: optional(sealedText, 'What the member answered. Null if it was erased.'),
});

const notForAll = 'Null if the viewer neither acts for the member nor may see totals of all members.';

export const markHolderShape = defineDocument(
  'MarkHolder',
  'A member that has a licence for a mark, or applies for one.',
  {
    enterpriseId: memberIdSchema,
    code: optional(Type.String(), 'The code by which anybody can check its licence. Null before the first licence.'),
    standing: nullable(markStanding, 'The present standing of its licence. Null before the first licence.'),
    licences: described(Type.Array(licence), 'Every change of its licence, the latest last.'),
    isWithdrawable: described(Type.Boolean(), 'Whether officers can take back its latest licence as a mistake.'),
    application: nullable(
      defineDocument('MarkApplication', 'What a member applies for.', {
        ...licenceFields,
        isChecked: described(
          Type.Boolean(),
          'Whether it has passed an audit, and waits for another person’s decision.',
        ),
      }),
      `Its application. Null if there is none. ${notForAll}`,
    ),
    audits: nullable(Type.Array(audit), `The audits, the latest last. ${notForAll}`),
  },
);

/** The field `standing` is left out, since the status of a licence depends on the time of the query. */
export interface MarkHolderDocument extends Omit<DocumentOf<typeof markHolderShape>, 'standing'> {
  readonly association: AssociationId;
  readonly markId: string;
  /** The number of the first event about it. */
  readonly since: number;
}
