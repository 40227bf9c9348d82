// Time stands still while an association is closed, so that nobody becomes late.
import {
  daysAfter,
  earliest,
  endOfTime,
  ifSet,
  later,
  latest,
  millisecondsBetween,
  type Instant,
  type RecordedEvent,
} from '@jointly/kernel';

/** A period in which the association was closed. */
export interface Closure {
  readonly from: Instant;
  readonly until: Instant;
}

/** After a reopening, members have this long for what they could not do meanwhile. */
export const daysAfterClosure = 7;

/**
 * Moves a member's deadline, so that closures don't count against it. Suppose that the association is closed from day 10
 * to day 100. A deadline on day 30 moves to day 107. One on day 8 moves to day 98, so the member is still two days late.
 * @param actedAt when the member did what was due. Later days don't move the deadline.
 */
export function allowForClosures(deadline: Instant, closures: readonly Closure[] = [], actedAt = endOfTime): Instant {
  return closures.reduce((end, { from, until }) => {
    if (actedAt <= from) return end;
    if (end >= from) return latest(end, daysAfter(until, daysAfterClosure));
    return later(end, millisecondsBetween(from, earliest(until, actedAt)));
  }, deadline);
}

/** Moves the end of the time to object or dispute. One that was over before a closure keeps its day. */
export const extendUnlessOver = (deadline: Instant, closures: readonly Closure[] = []): Instant =>
  closures.reduce((end, closure) => (end < closure.from ? end : allowForClosures(end, [closure])), deadline);

/** The time by which figures are judged. */
export interface FigureTime {
  /** When the last event was recorded. It never runs backwards. */
  readonly asOf: Instant;
  /** The earliest first. One that has not ended lasts until `endOfTime`. */
  readonly closures?: readonly Closure[];
}

/** A moment at which the association was closed counts as the moment of that closing. */
export const findJudgingTime = (at: Instant, { closures = [] }: Pick<FigureTime, 'closures'>): Instant =>
  closures.find(({ from, until }) => from <= at && at < until)?.from ?? at;

export function advanceTime(
  time: FigureTime | undefined,
  { type, recordedAt }: Pick<RecordedEvent, 'type' | 'recordedAt'>,
): FigureTime {
  const now = latest(recordedAt, time?.asOf ?? recordedAt);
  let closures = time?.closures;
  const isClosed = closures?.at(-1)?.until === endOfTime;
  const closes = type === 'AssociationClosed' || (type === 'ErasureRecordAccepted' && !isClosed);
  if (closes) closures = [...(closures ?? []), { from: now, until: endOfTime }];
  if (type === 'AssociationReopened')
    closures = closures?.map((closure) => (closure.until === endOfTime ? { ...closure, until: now } : closure));
  const closuresField = ifSet({ closures });
  return { asOf: findJudgingTime(now, closuresField), ...closuresField };
}
