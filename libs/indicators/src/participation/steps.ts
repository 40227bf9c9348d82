// Counts how far an enterprise got in a joint action: responded, committed, fulfilled its obligations.
// An involvement holds what one enterprise did in one joint action. A shared asset has one involvement for each
// booking. The involvements of one enterprise in one action are called its "pieces", and their counts are added up.
// A duty is an obligation with the time at which it was met. A timeline holds how counts change at each moment.
import { uniq } from 'es-toolkit';
import type { Instant } from '@jointly/kernel';
import { addCounts, getChange, momentsOf, buildCountTimeline, type Counts, type CountTimeline } from './count-timeline';
import { isDue, isLeftOut, isMet, isMissed, isOnTime, type Duty } from './duties';
import { type Involvement, listQualifyingDuties, isMistaken } from './involvement';

/**
 * Counts what one involvement contributes at `asOf`. An involvement that was entered by mistake counts as no piece.
 */
export function countInvolvement(involvement: Involvement, asOf: Instant): Counts {
  const { response, intended, committed, recordedDays } = involvement;
  if (recordedDays) return { recorded: recordedDays.length };
  const countedDuties = Object.values(involvement.obligations).filter((duty) => isCounted(duty, asOf));
  const payments = countedDuties.filter((duty) => duty.of === 'PAYMENT');
  const hasResponded = response !== null || intended;
  return {
    pieces: isMistaken(involvement) ? 0 : 1,
    responded: hasResponded ? 1 : 0,
    committed: committed ? 1 : 0,
    due: countedDuties.length,
    fulfilled: countedDuties.filter((duty) => isMet(duty, asOf)).length,
    // These are the met obligations that make the enterprise a participant. A fee for staying away is not one of them.
    kept: listQualifyingDuties(involvement).filter((duty) => isMet(duty, asOf)).length,
    payments: payments.length,
    onTime: payments.filter((payment) => isOnTime(payment, asOf)).length,
  };
}

/** Whether an obligation counts at `asOf`. It counts once it is met, missed or due, unless it was excused. */
function isCounted(duty: Duty, asOf: Instant): boolean {
  if (isLeftOut(duty, asOf)) return false;
  return isMet(duty, asOf) || isMissed(duty) || isDue(duty, asOf);
}

/**
 * Derives how far an enterprise got in a joint action. Each step is 1 if the enterprise reached it, and 0 otherwise. A
 * later step implies the earlier ones, so an enterprise that came uninvited counts as invited. The numbers of
 * obligations and payments are passed on.
 * @param sums the counts of all pieces, added up
 */
export function deriveSteps(sums: Counts): Counts {
  const { pieces = 0, responded = 0, committed = 0, payments = 0, onTime = 0, recorded = 0 } = sums;
  const { due = 0, fulfilled: met = 0, kept: metAndQualifying = 0 } = sums;
  const hasTakenPart = metAndQualifying > 0;
  const hasFulfilled = hasTakenPart && met === due;
  const hasCommitted = hasFulfilled || committed > 0;
  const hasResponded = hasCommitted || responded > 0;
  const isInvolved = pieces + responded + committed + due > 0;
  return {
    invited: isInvolved ? 1 : 0,
    responded: hasResponded ? 1 : 0,
    committed: hasCommitted ? 1 : 0,
    tookPart: hasTakenPart || recorded > 0 ? 1 : 0,
    fulfilled: hasFulfilled ? 1 : 0,
    due,
    met,
    payments,
    onTime,
  };
}

/** The counts of an involvement from `asOf` on, if no further fact is recorded. */
export function timelineOfPiece(involvement: Involvement, asOf: Instant): CountTimeline {
  const moments = [asOf, ...listMomentsOfChange(involvement, asOf)];
  return buildCountTimeline(moments, (moment) => countInvolvement(involvement, moment));
}

/** Builds the timeline of an enterprise's steps in a joint action, from the summed timelines of all its pieces. */
export function timelineOfSteps(sums: CountTimeline): CountTimeline {
  let counts: Counts = {};
  return buildCountTimeline(momentsOf(sums).sort(), (moment) => {
    counts = addCounts(counts, getChange(sums, moment));
    return deriveSteps(counts);
  });
}

/** Lists the moments after `asOf` at which obligations come due, are met or are excused, the earliest first. */
function listMomentsOfChange({ obligations }: Involvement, asOf: Instant): Instant[] {
  const moments = Object.values(obligations).flatMap(({ dueAt, lateAfter = dueAt, metAt, discharges }) => [
    dueAt,
    lateAfter,
    ...(metAt === null ? [] : [metAt]),
    ...discharges.map(({ observedAt }) => observedAt),
  ]);
  return uniq(moments)
    .filter((moment) => moment > asOf)
    .sort();
}
