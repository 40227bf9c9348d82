// Computes the start and end times that the booking forms of a shared asset offer. All times are ISO texts.
import { Temporal } from 'temporal-polyfill';

export interface Slot {
  readonly start: string;
  readonly end: string;
}

/**
 * Lists the times at which a booking can begin or end in a period: the period's start, each full local hour, and the
 * period's end. For 9:30 to 12:00, these are 9:30, 10:00, 11:00 and 12:00.
 */
export function listHours({ start, end }: Slot, timeZone: string): string[] {
  const hours = [start];
  const first = Temporal.Instant.from(start).toZonedDateTimeISO(timeZone);
  let fullHour = first.round({ smallestUnit: 'hour', roundingMode: 'floor' }).add({ hours: 1 });
  while (fullHour.epochMilliseconds < Date.parse(end)) {
    hours.push(new Date(fullHour.epochMilliseconds).toISOString());
    fullHour = fullHour.add({ hours: 1 });
  }
  return [...hours, end];
}

const minutesBetween = (from: string, until: string): number => (Date.parse(until) - Date.parse(from)) / 60_000;

/** Joins periods that follow each other without a gap, such as the free times of two days. */
export function joinAdjacentSlots(slots: readonly Slot[]): Slot[] {
  const spans: Slot[] = [];
  for (const slot of slots) {
    const last = spans.at(-1);
    if (last?.end === slot.start) spans[spans.length - 1] = { start: last.start, end: slot.end };
    else spans.push(slot);
  }
  return spans;
}

export interface Limits {
  readonly minimumMinutes: number;
  readonly maximumMinutes: number;
}

/** A period in which a booking can begin, with the times to choose from. */
export interface Choice extends Slot {
  readonly starts: readonly string[];
  /** An end can be on a later day, if the asset is free until then. */
  readonly ends: readonly string[];
}

/**
 * Builds the times to choose from for a booking that begins in `startSlot`, such as one day's free time. The booking
 * ends in `enclosingSlot`, which contains `startSlot` and can reach into later days. Returns undefined if the shortest
 * booking that the rules allow does not fit.
 */
export function buildChoice(
  startSlot: Slot,
  enclosingSlot: Slot,
  limits: Limits,
  timeZone: string,
): Choice | undefined {
  const { minimumMinutes, maximumMinutes } = limits;
  const starts = listHours(startSlot, timeZone)
    .slice(0, -1)
    .filter((start) => minutesBetween(start, enclosingSlot.end) >= minimumMinutes);
  const first = starts[0];
  const last = starts.at(-1);
  if (first === undefined || last === undefined) return undefined;
  // An end is offered if it is late enough for the first start, and early enough for the last start.
  const ends = listHours({ start: first, end: enclosingSlot.end }, timeZone).filter(
    (end) => minutesBetween(first, end) >= minimumMinutes && minutesBetween(last, end) <= maximumMinutes,
  );
  return ends.length > 0 ? { ...startSlot, starts, ends } : undefined;
}
