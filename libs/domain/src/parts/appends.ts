// A decision about all members leaves one event for each of them, which may take several appends.
import { positiveIntegerSchema } from '../framework/schemas';

/**
 * An event such as `CostsAllocated` is followed by an event for each member. A store accepts only a limited size at
 * once, so all of them may need several appends. This is the number of appends.
 */
export const partsSchema = positiveIntegerSchema;

const linesPerAppend = 1500;

/** An event without lines is as large as four lines. */
const linesPerEmptyEvent = 4;

/**
 * The number of members' events in one append, given the number of lines in each. A store accepts 900 KiB at once; an
 * event needs about 1 KiB, and each line less than a third of that. This must never change, since a sharing that is in
 * progress continues by it.
 */
export const maxMembersPerAppend = (lines = 0): number =>
  Math.max(1, Math.floor(linesPerAppend / (lines + linesPerEmptyEvent)));

/** The number of appends for these events. */
export const appendCount = (events: readonly unknown[], size = maxMembersPerAppend()): number =>
  Math.max(1, Math.ceil(events.length / size));

/**
 * The first items whose events fit in one append, by the same measure, and at least one. A long event before them fits
 * too, since a store compresses such an append.
 */
export function firstThatFit<Item>(items: readonly Item[], countLines: (item: Item) => number): Item[] {
  let lines = 0;
  for (const [index, item] of items.entries()) {
    lines += countLines(item) + linesPerEmptyEvent;
    if (lines > linesPerAppend) return items.slice(0, Math.max(1, index));
  }
  return [...items];
}
