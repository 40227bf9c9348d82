import { Temporal } from 'temporal-polyfill';

export interface Slot {
  readonly start: string;
  readonly end: string;
}

/** The times at which a booking can begin or end in a period: its start, each full local hour, and its end. */
export function listHours({ start, end }: Slot, timeZone: string): string[] {
  const hours = [start];
  const first = Temporal.Instant.from(start).toZonedDateTimeISO(timeZone);
  let next = first.round({ smallestUnit: 'hour', roundingMode: 'floor' }).add({ hours: 1 });
  for (; next.epochMilliseconds < Date.parse(end); next = next.add({ hours: 1 }))
    hours.push(new Date(next.epochMilliseconds).toISOString());
  return [...hours, end];
}

const minutesBetween = (from: string, until: string): number => (Date.parse(until) - Date.parse(from)) / 60_000;

/** Joins periods that follow each other without a gap, such as the free times of two days. */
export function joined(slots: readonly Slot[]): Slot[] {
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
  /** Can be on a later day, if the asset is free until then. */
  readonly ends: readonly string[];
}

/**
 * The times to choose from for a booking that begins in `part` and ends in `whole`, which contains it. Undefined if
 * nothing as long as the rules require fits in.
 */
export function buildChoice(part: Slot, whole: Slot, limits: Limits, timeZone: string): Choice | undefined {
  const { minimumMinutes, maximumMinutes } = limits;
  const starts = listHours(part, timeZone)
    .slice(0, -1)
    .filter((start) => minutesBetween(start, whole.end) >= minimumMinutes);
  const first = starts[0];
  const last = starts.at(-1);
  if (first === undefined || last === undefined) return undefined;
  const ends = listHours({ start: first, end: whole.end }, timeZone).filter(
    (end) => minutesBetween(first, end) >= minimumMinutes && minutesBetween(last, end) <= maximumMinutes,
  );
  return ends.length > 0 ? { ...part, starts, ends } : undefined;
}
