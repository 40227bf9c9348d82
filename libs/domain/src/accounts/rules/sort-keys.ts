// Turns a test into a key for `sortBy`, which puts lower keys first.

/** Sorts the values that pass the test before those that fail it. */
export function trueFirst<Value>(test: (value: Value) => boolean): (value: Value) => number {
  return (value) => (test(value) ? 0 : 1);
}

/** Sorts the values that fail the test before those that pass it. */
export function falseFirst<Value>(test: (value: Value) => boolean): (value: Value) => number {
  return (value) => (test(value) ? 1 : 0);
}
