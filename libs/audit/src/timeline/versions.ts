// Keeps values by the number of the event that they follow from, so that an audit can ask what was known after any
// event. With values from the events 3 and 9, `at(7)` returns that of event 3.

/** Something that follows from the event with this number. */
export interface Numbered<Value> {
  readonly sequence: number;
  readonly value: Value;
}

/** Counts the items at the start of a sorted list that pass a test, by a binary search. */
export function countLeading<Item>(items: readonly Item[], passes: (item: Item) => boolean): number {
  let low = 0;
  let high = items.length;
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if (passes(items[middle] as Item)) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Values in the order of their events, such as the facts of a joint action, or each state that something had. */
export class Versions<Value> {
  private readonly items: Numbered<Value>[] = [];

  add(sequence: number, value: Value): void {
    this.items.push({ sequence, value });
  }

  countUpTo(upTo: number): number {
    return countLeading(this.items, ({ sequence }) => sequence <= upTo);
  }

  /** The last value up to an event, or of all. */
  at(upTo = Infinity): Value | undefined {
    return this.items[this.countUpTo(upTo) - 1]?.value;
  }

  allUpTo(upTo: number): Value[] {
    return this.items.slice(0, this.countUpTo(upTo)).map(({ value }) => value);
  }

  /** The values after one event and up to another. */
  between(after: number, upTo: number): Numbered<Value>[] {
    return this.items.slice(this.countUpTo(after), this.countUpTo(upTo));
  }
}
