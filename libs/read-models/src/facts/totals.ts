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
 * The running totals of participation and savings. With them, a figure of all members does not have to read the state
 * of every enterprise in every joint action. Such a state is called a "part". The tables are the read model's own or,
 * for a figure of the past, tables in memory.
 */
export interface Totals {
  readonly partTotals: Table<PartTotals>;
  readonly memberTotals: Table<MemberTotals>;
  readonly savingsTotals: Table<SavingsTotals>;
}

type Table<Document extends object> = Pick<Documents<Document>, 'get' | 'put'>;
type ChangedPart<Name extends keyof IndicatorStates> = Changed<PartDocument<IndicatorStates[Name]>>;

/**
 * Updates the totals of participation after a part has changed, and returns the member's new totals. A `course` holds
 * counts and how they change as time passes, such as an obligation that comes due next week. `updatedTotal` takes the
 * old counts out of a total and puts the new ones in.
 */
export function totalParticipation(
  { before, after }: ChangedPart<'participation'>,
  { partTotals, memberTotals }: Totals,
): MemberTotals {
  const { actionId, enterprise, asOf } = after;
  // The state of a single part has only one entry.
  const earlierInvolvement = before && Object.values(before.state)[0];
  const involvement = orThrow(Object.values(after.state)[0], 'the involvement of a changed part');
  // A member can have several pieces in one joint action, such as bookings. First, the counts of these are added up.
  const memberInAction = [actionId, enterprise];
  const pieceBefore = earlierInvolvement ? timelineOfPiece(earlierInvolvement, asOf) : {};
  const pieceAfter = timelineOfPiece(involvement, asOf);
  const inActionBefore = partTotals.get(memberInAction)?.course ?? {};
  const inActionAfter = updatedTotal(inActionBefore, pieceBefore, pieceAfter, asOf);
  partTotals.put(memberInAction, { course: inActionAfter });

  // Then the member's total is updated. It counts each step, such as being invited, only once for each joint action.
  const stepsBefore = timelineOfSteps(inActionBefore);
  const stepsAfter = timelineOfSteps(inActionAfter);
  const totalBefore = memberTotals.get(enterprise)?.course ?? {};
  const newTotals = { enterprise, course: updatedTotal(totalBefore, stepsBefore, stepsAfter, asOf) };
  memberTotals.put(enterprise, newTotals);
  return newTotals;
}

function withSavingsChange(total: SavingsTotals | undefined, { before, after }: ChangedPart<'savings'>): SavingsTotals {
  const earlierSums = sumSavingLines(Object.values(before?.state ?? {}));
  const newSums = sumSavingLines(Object.values(after.state));
  return { sums: changedSums(total?.sums ?? {}, earlierSums, newSums) };
}

/** Updates the association's totals when the savings of a part have changed, and returns them. */
export function totalSavings(part: ChangedPart<'savings'>, { savingsTotals }: Totals): SavingsTotals {
  const newTotals = withSavingsChange(savingsTotals.get(wholeAssociation), part);
  savingsTotals.put(wholeAssociation, newTotals);
  return newTotals;
}

/** Updates the savings of the part's joint action. The key begins with the kind, so it sorts as the parts' keys do. */
export function totalSavingsOfAction(
  part: ChangedPart<'savings'>,
  { actionSavings }: { readonly actionSavings: Table<ActionSavings> },
): void {
  const { actionId } = part.after;
  // Any line of savings, old or new, tells the kind of the joint action.
  const [anyLine] = Object.values({ ...part.before?.state, ...part.after.state });
  if (!anyLine) return;
  const id = [anyLine.action.kind, actionId];
  actionSavings.put(id, { actionId, ...withSavingsChange(actionSavings.get(id), part) });
}
