import {
  updatedTotal,
  changedSums,
  timelineOfPiece,
  timelineOfSteps,
  sumSavingLines,
  type IndicatorStates,
} from '@jointly/indicators';
import { orThrow } from '@jointly/kernel';
import { wholeAssociation, type Changed, type Documents } from '@jointly/projections';
import type { ActionSavings, MemberTotals, PartDocument, PartTotals, SavingsTotals } from './documents';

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
 * Changes the totals when a part in an action has changed, and returns the member's. A `course` holds counts and how
 * they change as time passes, such as an obligation that comes due next week.
 */
export function totalParticipation(
  { before, after }: ChangedPart<'participation'>,
  { partTotals, memberTotals }: Totals,
): MemberTotals {
  const { actionId, enterprise, asOf } = after;
  // The state of a single part has only one entry.
  const earlier = before && Object.values(before.state)[0];
  const current = orThrow(Object.values(after.state)[0], 'the involvement of a changed part');
  // The pieces of a part, such as bookings, are added up here. The member's total counts each step once.
  const partId = [actionId, enterprise];
  const earlierCourse = partTotals.get(partId)?.course ?? {};
  const earlierCounts = earlier ? timelineOfPiece(earlier, asOf) : {};
  const course = updatedTotal(earlierCourse, earlierCounts, timelineOfPiece(current, asOf), asOf);
  partTotals.put(partId, { course });
  const total = memberTotals.get(enterprise)?.course ?? {};
  const changed = {
    enterprise,
    course: updatedTotal(total, timelineOfSteps(earlierCourse), timelineOfSteps(course), asOf),
  };
  memberTotals.put(enterprise, changed);
  return changed;
}

function withSavingsChange(total: SavingsTotals | undefined, { before, after }: ChangedPart<'savings'>): SavingsTotals {
  const earlier = sumSavingLines(Object.values(before?.state ?? {}));
  return { sums: changedSums(total?.sums ?? {}, earlier, sumSavingLines(Object.values(after.state))) };
}

/** Updates the association's totals when the savings of a part have changed, and returns them. */
export function totalSavings(part: ChangedPart<'savings'>, { savingsTotals }: Totals): SavingsTotals {
  const changed = withSavingsChange(savingsTotals.get(wholeAssociation), part);
  savingsTotals.put(wholeAssociation, changed);
  return changed;
}

/** Updates the totals of the part's joint action. Their keys are in the same order as those of its parts. */
export function totalSavingsOfAction(
  part: ChangedPart<'savings'>,
  { actionSavings }: { readonly actionSavings: Table<ActionSavings> },
): void {
  const { actionId } = part.after;
  const [line] = Object.values({ ...part.before?.state, ...part.after.state });
  if (!line) return;
  const id = [line.action.kind, actionId];
  actionSavings.put(id, { actionId, ...withSavingsChange(actionSavings.get(id), part) });
}
