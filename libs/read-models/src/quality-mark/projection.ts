// Computes the read model of quality marks from their events.
import {
  canWithdrawLicence,
  holderIn,
  isAboutChange,
  qualityMark,
  type QualityMark,
  type QualityMarkEvent,
  type QualityMarkState,
} from '@jointly/domain';
import {
  defineProjection,
  documents,
  type Recorded,
  type RecordedOfType,
  type StreamStates,
  type Writers,
} from '@jointly/projections';
import { ifSet, type EnterpriseId } from '@jointly/kernel';
import { dataWithSealPlaces, listed } from '../documents';
import type { MarkHolderDocument, QualityMarkDocument } from './documents';

/** `since` is the number of the first event about a mark or a holder. */
const tables = {
  marks: listed<QualityMarkDocument>(),
  holders: documents<MarkHolderDocument, 'mark' | 'since' | 'code'>({
    columns: { mark: 'markId', since: 'since', code: ({ code = null }) => code },
    indexes: [['association', 'mark', 'since'], ['code']],
  }),
};

/**
 * The read model of quality marks with their criteria, and of the enterprises that have a licence or applied for one.
 */
export const qualityMarks = defineProjection({
  name: 'quality-marks',
  foldVersion: 6,
  categories: [qualityMark.category],
  aggregates: [qualityMark],
  tables,
  fold(event: Recorded<QualityMarkEvent>, tables, { after }: StreamStates<QualityMarkState>) {
    if (isAboutChange(event)) return;
    const { sequence } = event;
    const mark = after as QualityMark;
    const { markId, title } = mark;
    if (event.type === 'QualityMarkSetUp' || event.type === 'MarkCriteriaChanged') {
      const { since, criteria } = tables.marks.get(markId) ?? { since: sequence, criteria: [] };
      tables.marks.put(markId, { id: markId, title, since, criteria: [...criteria, toCriteria(event, mark)] });
      return;
    }
    if (event.type === 'MarkRequirementsEdited') return putRequirements(tables, event.data);
    if (event.type === 'TitleCorrected' || event.type === 'TextEdited') return tables.marks.update(markId, { title });
    if (event.type !== 'QualityMarkCalledOff') return putHolder(tables, mark, event.data.enterpriseId, event);
    const { applicantIds } = event.data;
    tables.marks.update(markId, { calledOffAt: event.occurredAt, applicantIds });
    for (const enterpriseId of mark.holders.keys()) putHolder(tables, mark, enterpriseId, event);
  },
});

function putRequirements(
  { marks }: Writers<typeof tables>,
  { markId, criteriaVersion, requirements }: RecordedOfType<QualityMarkEvent, 'MarkRequirementsEdited'>['data'],
): void {
  const criteria = marks.get(markId)?.criteria ?? [];
  marks.update(markId, {
    criteria: criteria.map((criterion) =>
      criterion.version === criteriaVersion ? { ...criterion, requirements } : criterion,
    ),
  });
}

function putHolder(
  { holders }: Writers<typeof tables>,
  mark: QualityMark,
  enterpriseId: EnterpriseId,
  event: Recorded<QualityMarkEvent>,
): void {
  const { association, sequence } = event;
  const holderKey = [mark.markId, enterpriseId];
  const { since, audits: before } = holders.get(holderKey) ?? { since: sequence, audits: [] };
  const { code, licences, pending, openAudit, application: applied } = holderIn(mark, enterpriseId);
  const application = applied ? { ...applied, isChecked: pending.has('APPLICATION') } : null;
  const audits = auditsAfter(before ?? [], event).map((audit) => ({
    ...audit,
    isOpen: audit.id === openAudit?.auditId,
  }));
  holders.put(holderKey, {
    association,
    markId: mark.markId,
    enterpriseId,
    since,
    licences,
    isWithdrawable: canWithdrawLicence(holderIn(mark, enterpriseId)),
    application,
    ...ifSet({ code }),
    audits,
  });
}

function toCriteria(
  event: RecordedOfType<QualityMarkEvent, 'QualityMarkSetUp' | 'MarkCriteriaChanged'>,
  mark: QualityMark,
) {
  const { requirements, years, evidence } = dataWithSealPlaces(event);
  // `mark.years` has one entry for each version of the criteria.
  return { version: mark.years.length, requirements, years, evidence, decidedAt: event.occurredAt };
}

type Audits = NonNullable<MarkHolderDocument['audits']>;

function auditsAfter(audits: Audits, event: Recorded<QualityMarkEvent>): Audits {
  if (event.type === 'MarkAudited') return [...audits, toAudit(event)];
  if (event.type === 'MarkAuditVoided') return audits.filter(({ id }) => id !== event.data.auditId);
  if (event.type !== 'MarkNoticeAnswered') return audits;
  const { reply } = dataWithSealPlaces(event);
  // A member can only answer the latest audit of its licence.
  const answeredAudit = audits.findLast(({ subject }) => subject === 'LICENCE');
  return audits.map((audit) => (audit === answeredAudit ? { ...audit, reply } : audit));
}

function toAudit(event: RecordedOfType<QualityMarkEvent, 'MarkAudited'>): Audits[number] {
  const { auditId: id, subject, passed, findings, evidence, decision, decidableAt } = dataWithSealPlaces(event);
  return {
    id,
    subject,
    passed,
    findings,
    evidence,
    auditedById: event.metadata.actor,
    auditedAt: event.occurredAt,
    isOpen: true,
    ...ifSet({ decision, decidableAt }),
  };
}
