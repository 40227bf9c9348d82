import {
  updatedTotal,
  changedSums,
  timelineOfPiece,
  timelineOfSteps,
  sumsOf,
  type IndicatorStates,
} from '@jointly/indicators';
import { wholeAssociation, type Changed, type Documents } from '@jointly/projections';
import type { MemberTotals, PartDocument, PartTotals, SavingsTotals } from './documents';

/**
 * What figures of all members are computed from, so that they do not have to read every part in every action. The
 * tables are those of the read model or, for a figure of the past, in memory.
 */
export interface Totals {
  readonly partTotals: Table<PartTotals>;
  readonly memberTotals: Table<MemberTotals>;
  readonly savingsTotals: Table<SavingsTotals>;
}

type Table<Document extends object> = Pick<Documents<Document>, 'get' | 'put'>;
type ChangedPart<Name extends keyof IndicatorStates> = Changed<PartDocument<IndicatorStates[Name]>>;

/**
 * Changes the totals when a part in an action has changed. A `course` holds counts and how they change as time passes,
 * such as an obligation that comes due next week.
 */
export function totalParticipation(
  { before, after }: ChangedPart<'participation'>,
  { partTotals, memberTotals }: Totals,
): void {
  const { actionId, enterprise, asOf } = after;
  // The state of a single part has only one entry.
  const [earlier, current] = [before, after].map((part) => part && Object.values(part.state)[0]);
  // The pieces of a part, such as bookings, are added up here. The member's total counts each step once.
  const partId = [actionId, enterprise];
  const earlierCourse = partTotals.get(partId)?.course ?? {};
  const earlierCounts = earlier ? timelineOfPiece(earlier, asOf) : {};
  const course = updatedTotal(earlierCourse, earlierCounts, timelineOfPiece(current!, asOf), asOf);
  partTotals.put(partId, { course });
  const total = memberTotals.get(enterprise)?.course ?? {};
  const changed = updatedTotal(total, timelineOfSteps(earlierCourse), timelineOfSteps(course), asOf);
  memberTotals.put(enterprise, { enterprise, course: changed });
}

/** The same when the savings of a part have changed. */
export function totalSavings({ before, after }: ChangedPart<'savings'>, { savingsTotals }: Totals): void {
  const [earlier, current] = [before, after].map((part) => sumsOf(Object.values(part?.state ?? {})));
  const sums = savingsTotals.get(wholeAssociation)?.sums ?? {};
  savingsTotals.put(wholeAssociation, { sums: changedSums(sums, earlier!, current!) });
}
