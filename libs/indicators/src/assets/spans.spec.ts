import * as fc from 'fast-check';
import { instant } from '@jointly/kernel';
import type { Period } from '../participation/membership';
import { intersection, countHours, mergePeriods, difference, type Spans } from './spans';

/** Hours of one day. */
const spans = (...hours: (readonly [number, number])[]): Period[] =>
  hours.map(([from, until]) => ({ from: at(from), until: at(until) }));
const at = (hour: number) => instant(Date.UTC(2026, 0, 1, hour));

test('mergePeriods joins overlapping and adjacent periods, and drops empty ones', () => {
  expect(mergePeriods(spans([9, 11], [8, 10], [11, 12], [14, 14]))).toEqual(spans([8, 12]));
});

test('intersection gives the time that two lists of periods share, and difference the rest of the first', () => {
  const open = mergePeriods(spans([8, 12], [14, 18]));
  const down = mergePeriods(spans([7, 9], [11, 15], [18, 19]));
  expect(intersection(open, down)).toEqual(spans([8, 9], [11, 12], [14, 15]));
  expect(difference(open, down)).toEqual(spans([9, 11], [15, 18]));
  expect(difference(open, [])).toEqual(open);
});

test('each hour of a span is in either the intersection or the difference', async () => {
  const some = fc
    .array(fc.tuple(fc.integer({ min: 0, max: 40 }), fc.integer({ min: 0, max: 40 })))
    .map((pairs) => mergePeriods(spans(...pairs)));
  const covers = (hour: number) => (periods: Spans) =>
    periods.some(({ from, until }) => from <= at(hour) && at(hour) < until);
  await fc.assert(
    fc.property(some, some, fc.integer({ min: 0, max: 40 }), (a, b, hour) => {
      const within = covers(hour);
      expect(within(intersection(a, b))).toBe(within(a) && within(b));
      expect(within(difference(a, b))).toBe(within(a) && !within(b));
      expect(
        countHours(intersection(a, b))
          .plus(countHours(difference(a, b)))
          .eq(countHours(a)),
      ).toBe(true);
    }),
  );
});
