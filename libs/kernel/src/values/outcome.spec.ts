import * as fc from 'fast-check';
import { days, instant, later } from './clock';
import { money } from './money';
import { lateOutcome, observedAt, observedWithin, paymentOutcome, quantityOutcome, shareOfValue } from './outcome';
import { quantity } from './quantity';

const due = instant('2025-03-01T00:00:00Z');
const after = (count: number) => later(due, days(count));

describe('The reliability score of a payment', () => {
  test.each([
    ['early', -5, '1'],
    ['on the dot', 0, '1'],
    ['a third of the grace period late', 10, '0.666667'],
    ['half of the grace period late', 15, '0.5'],
    ['at the end of the grace period', 30, '0'],
    ['long after', 400, '0'],
  ])('made %s (%i days after it was due, 30 days of grace) is %s', (_, daysLate, outcome) => {
    expect(paymentOutcome(due, after(daysLate), 30)).toBe(outcome);
  });

  test('is 1 on time and 0 afterwards if there is no grace period', () => {
    expect(paymentOutcome(due, due, 0)).toBe('1');
    expect(paymentOutcome(due, later(due, 1), 0)).toBe('0');
  });

  test('is never higher for a later payment', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: -1e9, max: 1e10 }), fc.nat(1e9), fc.nat(60), (paid, delay, grace) => {
        const sooner = paymentOutcome(due, later(due, paid), grace);
        const longer = paymentOutcome(due, later(due, paid + delay), grace);
        expect(Number(longer)).toBeLessThanOrEqual(Number(sooner));
      }),
    );
  });

  test('lateOutcome applies the same scale to a grace period of hours', () => {
    const hours = (count: number) => later(due, count * 3_600_000);
    expect([hours(-1), hours(1), hours(4), hours(9)].map((at) => lateOutcome(due, at, 4 * 3_600_000))).toEqual([
      '1',
      '0.75',
      '0',
      '0',
    ]);
    expect(observedWithin(due, hours(9), 4 * 3_600_000)).toBe(hours(4));
  });

  test('is dated on the day of payment, or at the end of the grace period at the latest', () => {
    expect(observedAt(due, after(-3), 30)).toBe(after(-3));
    expect(observedAt(due, after(12), 30)).toBe(after(12));
    expect(observedAt(due, after(45), 30)).toBe(after(30));
  });
});

describe('The reliability score for taking a committed quantity', () => {
  test.each([
    ['900', '1000', '0.9'],
    ['1000', '1000', '1'],
    ['1100', '1000', '1'],
    ['0', '1000', '0'],
    ['1', '3', '0.333333'],
    ['0', '0', '1'],
  ])('for taking %s kg of %s kg is %s', (taken, committed, outcome) => {
    expect(quantityOutcome(quantity(taken, 'kg'), quantity(committed, 'kg'))).toBe(outcome);
  });
});

test.each([
  [25_000, 100_000, '0.25'],
  [1, 3, '0.333333'],
  [0, 0, '1'],
])('a payment of %d on a debt of %d santim is a share of %s', (part, whole, share) => {
  expect(shareOfValue(money(part, 'ETB'), money(whole, 'ETB'))).toBe(share);
});
