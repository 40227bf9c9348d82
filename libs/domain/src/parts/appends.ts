// An append is one write to the log, and its size is limited. A decision about all members records one event for each
// member, which may take several appends. This file says how many of those events go into one append.
// Size is estimated in lines, such as the lines of a member's bill. For example, events with 6 lines each count as
// 6 + 4 = 10 lines, so 1,500 / 10 = 150 of them fit in one append.
import { positiveIntegerSchema } from '../framework/schemas';

/**
 * The field in which an event such as `CostsAllocated` says how many appends the members' events after it take.
 */
export const partsSchema = positiveIntegerSchema;

const linesPerAppend = 1500;

/** An event without lines is as large as four lines. */
const linesPerEmptyEvent = 4;

/**
 * The number of members' events in one append, given the number of lines in each. A store accepts 900 KiB at once; an
 * event needs about 1 KiB, and each line less than a third of that. The formula must never change, since a half-written
 * series of appends is continued with it.
 */
export const maxMembersPerAppend = (lines = 0): number =>
  Math.max(1, Math.floor(linesPerAppend / (lines + linesPerEmptyEvent)));

/** The number of appends for these events. */
export const appendCount = (events: readonly unknown[], size = maxMembersPerAppend()): number =>
  Math.max(1, Math.ceil(events.length / size));

/**
 * Returns as many of the first items as fit in one append, with one event for each item, and always at least one. The
 * append may also begin with another long event, since the store compresses an append that is too large.
 */
export function takeItemsForOneAppend<Item>(items: readonly Item[], countLines: (item: Item) => number): Item[] {
  let lines = 0;
  for (const [index, item] of items.entries()) {
    lines += countLines(item) + linesPerEmptyEvent;
    if (lines > linesPerAppend) return items.slice(0, Math.max(1, index));
  }
  return [...items];
}
