// Computes the read model of quality marks from their events.
import {
  canWithdrawLicence,
  getMarkHolder,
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
import { dataWithSealPlaces, listed, withChangesWhere } from '../documents';
import type { MarkHolderDocument, QualityMarkDocument } from './documents';

/** A holder is a member that has a licence or applied for one. `since` is the number of a document's first event. */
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
    // An event about a change that waits for approval affects only the list of proposals.
    if (isAboutChange(event)) return;
    // `after` is the state of the mark's stream after this event.
    const mark = after as QualityMark;
    switch (event.type) {
      case 'QualityMarkSetUp':
      case 'MarkCriteriaChanged':
        return addCriteria(tables, mark, event);
      case 'MarkRequirementsEdited':
        return editRequirements(tables, event);
      case 'TitleCorrected':
      case 'TextEdited':
        return tables.marks.update(mark.markId, { title: mark.title });
      case 'QualityMarkCalledOff':
        return callOffMark(tables, mark, event);
      default:
        // All other events are about one member's application or licence.
        return putHolder(tables, mark, event.data.enterpriseId, event);
    }
  },
});

type Tables = Writers<typeof tables>;
type EventOfType<Type extends QualityMarkEvent['type']> = RecordedOfType<QualityMarkEvent, Type>;
type CriteriaEvent = EventOfType<'QualityMarkSetUp' | 'MarkCriteriaChanged'>;

/** Adds a version of the criteria. The first version creates the mark's document. */
function addCriteria({ marks }: Tables, mark: QualityMark, event: CriteriaEvent): void {
  const { markId, title } = mark;
  const { since, criteria } = marks.get(markId) ?? { since: event.sequence, criteria: [] };
  marks.put(markId, { id: markId, title, since, criteria: [...criteria, toCriteria(event, mark)] });
}

function editRequirements({ marks }: Tables, event: EventOfType<'MarkRequirementsEdited'>): void {
  const { markId, criteriaVersion, requirements } = event.data;
  marks.update(markId, ({ criteria }) => ({
    criteria: withChangesWhere(criteria, { version: criteriaVersion }, { requirements }),
  }));
}

function callOffMark(tables: Tables, mark: QualityMark, event: EventOfType<'QualityMarkCalledOff'>): void {
  tables.marks.update(mark.markId, { calledOffAt: event.occurredAt, applicantIds: event.data.applicantIds });
  for (const enterpriseId of mark.holders.keys()) putHolder(tables, mark, enterpriseId, event);
}

/** Builds a holder's document from the mark's state. Its audits come from the events, since the state lacks them. */
function putHolder(
  { holders }: Tables,
  mark: QualityMark,
  enterpriseId: EnterpriseId,
  event: Recorded<QualityMarkEvent>,
): void {
  const { association, sequence } = event;
  const holderKey = [mark.markId, enterpriseId];
  const { since, audits: earlierAudits } = holders.get(holderKey) ?? { since: sequence, audits: [] };
  const holder = getMarkHolder(mark, enterpriseId);
  const { code, licences, pending, openAudit, application: applied } = holder;
  const application = applied ? { ...applied, isChecked: pending.has('APPLICATION') } : null;
  const audits = applyToAudits(earlierAudits ?? [], event).map((audit) => ({
    ...audit,
    isOpen: audit.id === openAudit?.auditId,
  }));
  holders.put(holderKey, {
    association,
    markId: mark.markId,
    enterpriseId,
    since,
    licences,
    isWithdrawable: canWithdrawLicence(holder),
    application,
    ...ifSet({ code }),
    audits,
  });
}

function toCriteria(event: CriteriaEvent, mark: QualityMark) {
  const { requirements, years, evidence } = dataWithSealPlaces(event);
  // `mark.years` has one entry for each version of the criteria.
  return { version: mark.years.length, requirements, years, evidence, decidedAt: event.occurredAt };
}

type Audits = NonNullable<MarkHolderDocument['audits']>;

function applyToAudits(audits: Audits, event: Recorded<QualityMarkEvent>): Audits {
  if (event.type === 'MarkAudited') return [...audits, toAudit(event)];
  if (event.type === 'MarkAuditVoided') return audits.filter(({ id }) => id !== event.data.auditId);
  if (event.type !== 'MarkNoticeAnswered') return audits;
  const { reply } = dataWithSealPlaces(event);
  // A member can only answer the latest audit of its licence.
  const answeredAudit = audits.findLast(({ subject }) => subject === 'LICENCE');
  return audits.map((audit) => (audit === answeredAudit ? { ...audit, reply } : audit));
}

function toAudit(event: EventOfType<'MarkAudited'>): Audits[number] {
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
