// Imported members count as admitted on the day of their import. If a record shows that one of them took part before
// that day, the members that were entered with it could have taken part too. Participation is measured against them all.
import { mapValues } from 'es-toolkit';
import {
  daysAfter,
  daysBefore,
  earliest,
  instant,
  oncePerState,
  type EnterpriseId,
  type Instant,
} from '@jointly/kernel';
import type { MembershipState } from './membership';

/** A member's part in a record. */
export interface RecordedDays {
  readonly actionId: string;
  readonly enterprise: EnterpriseId;
  /** Empty if the part no longer counts. */
  readonly times: readonly Instant[];
  /** When the part was first approved. */
  readonly recordedAt: Instant;
}

/** Of all statements about each part, the earliest first, keeps the latest days and the first approval. */
export const listStandingParts = oncePerState((statements: readonly RecordedDays[]): readonly RecordedDays[] => {
  const parts = new Map<string, RecordedDays>();
  for (const part of statements) {
    const key = `${part.actionId}/${part.enterprise}`;
    const earlier = parts.get(key);
    parts.set(key, earlier ? { ...earlier, times: part.times } : part);
  }
  return [...parts.values()];
});

/** Members whose admissions are at most so many days apart count as entered together. */
const daysOfEntering = 30;

const sinceEver = instant(0);

type Starts = ReadonlyMap<string, Instant>;

/** Finds the admissions that came after a record's day, each with the first such day and the first such approval. */
function findLateAdmissions(admissions: Starts, parts: readonly RecordedDays[]) {
  const [firstAdmission = sinceEver] = [...admissions.values()].sort();
  const lateAdmissions = new Map<Instant, { readonly start: Instant; readonly recordedAt: Instant }>();
  for (const { enterprise, times, recordedAt } of parts.filter((part) => part.times.length > 0)) {
    const day = times.reduce(earliest);
    // Nothing says when a group began that is older than its register.
    const start = day < firstAdmission ? sinceEver : day;
    for (const admittedAt of [firstAdmission, admissions.get(enterprise)]) {
      if (!admittedAt || admittedAt <= day) continue;
      const known = lateAdmissions.get(admittedAt) ?? { start, recordedAt };
      lateAdmissions.set(admittedAt, {
        start: earliest(known.start, start),
        recordedAt: earliest(known.recordedAt, recordedAt),
      });
    }
  }
  return lateAdmissions;
}

/** Finds the enterprises that count as members before their first admission, and from when. */
export function findEarlierStarts(memberships: MembershipState, parts: readonly RecordedDays[]): Starts {
  const admissions = new Map(Object.entries(memberships).flatMap(([id, [span]]) => (span ? [[id, span.from]] : [])));
  const starts = new Map<string, Instant>();
  for (const [lateAdmission, { start, recordedAt }] of findLateAdmissions(admissions, parts)) {
    const first = daysBefore(lateAdmission, daysOfEntering);
    const last = earliest(daysAfter(lateAdmission, daysOfEntering), recordedAt);
    for (const [id, admittedAt] of admissions) {
      const wasEnteredTogether = first <= admittedAt && admittedAt <= last;
      if (wasEnteredTogether && start < (starts.get(id) ?? admittedAt)) starts.set(id, start);
    }
  }
  return starts;
}

export const withEarlierStarts = (memberships: MembershipState, starts: Starts): MembershipState =>
  mapValues(memberships, (spans, id) =>
    spans.map((span, index) => (index > 0 || span.isDuplicate ? span : { ...span, from: starts.get(id) ?? span.from })),
  );
