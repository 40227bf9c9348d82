import { updatedTotal, changedSums, timelineOfPiece, timelineOfSteps, type CountTimeline } from '@jointly/indicators';
import type { Changed, Documents } from '@jointly/projections';
import type { ActionSavings, MemberTotals, PartTotals } from './documents';
import type { Part } from './parts';

/**
 * The running totals of participation. With them, a figure of all members does not have to read the state
 * of every enterprise in every joint action. Such a state is called a "part". The tables are the read model's own or,
 * for a figure of the past, tables in memory.
 */
export interface Totals {
  readonly partTotals: Table<PartTotals>;
  readonly memberTotals: Table<MemberTotals>;
}

type Table<Document extends object> = Pick<Documents<Document>, 'get' | 'put'>;

/**
 * Updates the totals of participation after a part has changed, and returns the member's new totals. A `course` holds
 * counts and how they change as time passes, such as an obligation that comes due next week. `updatedTotal` takes the
 * old counts out of a total and puts the new ones in.
 * @param sumOfPieces the counts so far of all the member's pieces in the joint action, such as bookings. Without it,
 * the part is the member's only one in the joint action.
 */
export function totalParticipation(
  { before, after }: Changed<Part<'participation'>>,
  sumOfPieces: CountTimeline | undefined,
  { partTotals, memberTotals }: Totals,
): MemberTotals {
  const { actionId, enterprise, asOf } = after;
  const pieceBefore = timelineOfPiece(before?.state, asOf);
  const pieceAfter = timelineOfPiece(after.state, asOf);
  const newSum = sumOfPieces && updatedTotal(sumOfPieces, pieceBefore, pieceAfter, asOf);
  if (newSum) partTotals.put([actionId, enterprise], { course: newSum });

  // The member's total counts each step, such as being invited, only once for each joint action.
  const stepsBefore = timelineOfSteps(sumOfPieces ?? pieceBefore);
  const stepsAfter = timelineOfSteps(newSum ?? pieceAfter);
  const totalBefore = memberTotals.get(enterprise)?.course ?? [];
  const newTotals = { enterprise, course: updatedTotal(totalBefore, stepsBefore, stepsAfter, asOf) };
  memberTotals.put(enterprise, newTotals);
  return newTotals;
}

/** Updates the savings of the part's joint action. The key begins with the kind, so it sorts as the parts' keys do. */
export function totalSavingsOfAction(
  { before, after }: Changed<Part<'savings'>>,
  { actionSavings }: { readonly actionSavings: Table<ActionSavings> },
): void {
  const { actionId } = after;
  // Any line of savings, old or new, tells the kind of the joint action.
  const anyLine = before?.state[0] ?? after.state[0];
  if (!anyLine) return;
  const id = [anyLine.action.kind, actionId];
  const sums = changedSums(actionSavings.get(id)?.sums ?? {}, before?.state ?? [], after.state);
  actionSavings.put(id, { actionId, sums });
}
