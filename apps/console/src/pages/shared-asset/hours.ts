// Computes the start and end times that the booking forms of a shared asset offer. All times are ISO texts.
import { uniq } from 'es-toolkit';
import { Temporal } from 'temporal-polyfill';

export interface Slot {
  readonly start: string;
  readonly end: string;
}

const oneHour = 3_600_000;

/**
 * Lists the times at which a booking can begin or end in a period: the period's start, each full local hour, and the
 * period's end. For 9:30 to 12:00, these are 9:30, 10:00, 11:00 and 12:00.
 */
export function listHours({ start, end }: Slot, timeZone: string): string[] {
  const hours = [start];
  const first = Temporal.Instant.from(start).toZonedDateTimeISO(timeZone);
  let fullHour = first.round({ smallestUnit: 'hour', roundingMode: 'floor' }).epochMilliseconds + oneHour;
  while (fullHour < Date.parse(end)) {
    hours.push(new Date(fullHour).toISOString());
    fullHour += oneHour;
  }
  return [...hours, end];
}

const minutesBetween = (from: string, until: string): number => (Date.parse(until) - Date.parse(from)) / 60_000;

/** The parts of the slots that lie within a period. */
export const clipSlots = (slots: readonly Slot[], within: Slot): Slot[] =>
  slots
    .map(({ start, end }) => ({
      start: start > within.start ? start : within.start,
      end: end < within.end ? end : within.end,
    }))
    .filter(({ start, end }) => start < end);

/**
 * Lists those of the slots in which a booking can end if it runs at `from`. They follow each other without a gap,
 * except for the gaps that `canSpan` allows, such as a night.
 */
export function listEndSlots(from: string, slots: readonly Slot[], canSpan: (gap: Slot) => boolean): Slot[] {
  const endSlots: Slot[] = [];
  for (const slot of slots.filter(({ end }) => end > from)) {
    const gap = { start: endSlots.at(-1)?.end ?? from, end: slot.start };
    if (gap.start < gap.end && !canSpan(gap)) break;
    endSlots.push(slot);
  }
  return endSlots;
}

export interface Limits {
  readonly minimumMinutes: number;
  readonly maximumMinutes: number;
}

/** A period in which a booking can begin, with the times to choose from. */
export interface Choice extends Slot {
  /** How many pieces are free in that period. */
  readonly pieces?: number;
  readonly starts: readonly string[];
  /** An end can be on a later day, if the asset is free until then. */
  readonly ends: readonly string[];
}

/**
 * Builds the times to choose from for a booking that begins in `startSlot`, such as one day's free time. The booking
 * ends in one of the `endSlots`, which can lie on later days. Returns undefined if the shortest booking that the rules
 * allow does not fit.
 */
export function buildChoice(
  startSlot: Slot,
  endSlots: readonly Slot[],
  limits: Limits,
  timeZone: string,
): Choice | undefined {
  const isAllowed = (start: string, end: string) =>
    minutesBetween(start, end) >= limits.minimumMinutes && minutesBetween(start, end) <= limits.maximumMinutes;
  const possibleEnds = endSlots
    .filter(({ start }) => minutesBetween(startSlot.end, start) <= limits.maximumMinutes)
    .flatMap((slot) => listHours(slot, timeZone));
  const starts = listHours(startSlot, timeZone)
    .slice(0, -1)
    .filter((start) => possibleEnds.some((end) => isAllowed(start, end)));
  const ends = uniq(possibleEnds).filter((end) => starts.some((start) => isAllowed(start, end)));
  return ends.length > 0 ? { ...startSlot, starts, ends } : undefined;
}
