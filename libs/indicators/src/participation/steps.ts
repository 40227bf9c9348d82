// Counts how far an enterprise got in a joint action: responded, committed, fulfilled its obligations.
// An involvement holds what one enterprise did in one joint action. A shared asset has one involvement for each
// booking. The involvements of one enterprise in one action are called its "pieces", and their counts are added up.
// A duty is an obligation with the time at which it was met. A timeline holds how counts change at each moment.
import type { Instant } from '@jointly/kernel';
import { addCounts, buildCountTimeline, type Counts, type CountTimeline } from './count-timeline';
import { isDue, isLeftOut, isMet, isMissed, isOnTime, type Duty } from './duties';
import { type Involvement, listQualifyingDuties, isMistaken } from './involvement';

/** Counts are lists, since each event adds and stores several of them. These are the counts of pieces. */
type PieceCounts = readonly [
  pieces: number,
  responded: number,
  committed: number,
  recordedDays: number,
  /** The met obligations that make the enterprise a participant. A fee for staying away is not one of them. */
  metAndQualifying: number,
  ...DutyCounts,
];

type DutyCounts = readonly [due: number, met: number, payments: number, onTime: number];

type Steps = readonly [
  invited: number,
  responded: number,
  committed: number,
  tookPart: number,
  fulfilled: number,
  ...DutyCounts,
];

/** Names the counts that `deriveSteps` returns, or a sum of them. */
export function nameSteps(steps: Counts) {
  const [invited = 0, responded = 0, committed = 0, tookPart = 0, fulfilled = 0, ...duties] = steps;
  const [due = 0, met = 0, payments = 0, onTime = 0] = duties;
  return { invited, responded, committed, tookPart, fulfilled, due, met, payments, onTime };
}

/**
 * Counts what one involvement contributes at `asOf`. An involvement that was entered by mistake counts as no piece.
 */
export function countInvolvement(involvement: Involvement, asOf: Instant): Counts {
  const { response, intended, committed, recordedDays } = involvement;
  if (recordedDays) return [0, 0, 0, recordedDays.length, 0, 0, 0, 0, 0] satisfies PieceCounts;
  const countedDuties = Object.values(involvement.obligations).filter((duty) => isCounted(duty, asOf));
  const payments = countedDuties.filter((duty) => duty.of === 'PAYMENT');
  const pieces = isMistaken(involvement) ? 0 : 1;
  const responded = Number(response !== null || intended);
  const qualifying = listQualifyingDuties(involvement).filter((duty) => isMet(duty, asOf)).length;
  const due = countedDuties.length;
  const met = countedDuties.filter((duty) => isMet(duty, asOf)).length;
  const onTime = payments.filter((payment) => isOnTime(payment, asOf)).length;
  return [pieces, responded, Number(committed), 0, qualifying, due, met, payments.length, onTime] satisfies PieceCounts;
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
  const [pieces, responded, committed, recorded, metAndQualifying, due, met, payments, onTime] = sums as PieceCounts;
  const hasTakenPart = metAndQualifying > 0;
  const hasFulfilled = hasTakenPart && met === due;
  const hasCommitted = hasFulfilled || committed > 0;
  const hasResponded = hasCommitted || responded > 0;
  const isInvolved = pieces + responded + committed + due > 0;
  return [
    Number(isInvolved),
    Number(hasResponded),
    Number(hasCommitted),
    Number(hasTakenPart || recorded > 0),
    Number(hasFulfilled),
    due,
    met,
    payments,
    onTime,
  ] satisfies Steps;
}

/** The counts of an involvement from `asOf` on, if no further fact is recorded. */
export function timelineOfPiece(involvement: Involvement | undefined, asOf: Instant): CountTimeline {
  if (!involvement) return [];
  const moments = listMomentsOfChange(involvement, asOf).map((at) => ({ at }));
  return buildCountTimeline(moments, ({ at }) => countInvolvement(involvement, at));
}

/** Builds the timeline of an enterprise's steps in a joint action, from the summed timelines of all its pieces. */
export function timelineOfSteps(sums: CountTimeline): CountTimeline {
  let counts: Counts = [];
  return buildCountTimeline(sums, ({ change }) => {
    counts = addCounts(counts, change);
    return deriveSteps(counts);
  });
}

/** Lists `asOf` and the later moments at which obligations come due, are met or are excused, the earliest first. */
function listMomentsOfChange({ obligations }: Involvement, asOf: Instant): Instant[] {
  const moments = [asOf];
  const add = (moment: Instant) => {
    if (moment > asOf && !moments.includes(moment)) moments.push(moment);
  };
  for (const { dueAt, lateAfter = dueAt, metAt, discharges } of Object.values(obligations)) {
    // Once a duty is met, time changes nothing about it.
    if (metAt !== null && metAt <= asOf) continue;
    [dueAt, lateAfter, metAt ?? dueAt].forEach(add);
    for (const { observedAt } of discharges) add(observedAt);
  }
  return moments.sort();
}
