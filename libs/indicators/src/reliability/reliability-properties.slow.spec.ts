import * as fc from 'fast-check';
import { instant, type Fact } from '@jointly/kernel';
import { bill, bills, disputes, excuses, figureOf, type Bill } from '../testing/bills';

const amount = fc.oneof(fc.integer({ min: 1, max: 50_00 }), fc.integer({ min: 1, max: 5_000_000_00 }));
const lateness = fc.oneof(fc.constant(0), fc.integer({ min: 1, max: 120 }), fc.constant('never' as const));
const anyBill = fc.record({ month: fc.integer({ min: -30, max: 3 }), minor: amount, late: lateness });
/** Some bills in the two months up to March 2026, and any others before. */
const history = fc
  .tuple(anyBill, anyBill, fc.array(anyBill, { maxLength: 25 }))
  .map(([february, march, others]): Bill[] => [{ ...february, month: 2 }, { ...march, month: 3 }, ...others]);

const asOf = instant('2026-09-01');
const figure = (facts: readonly Fact[]) => figureOf(facts, asOf, { minimumObservations: 1, minimumMonths: 1 });
const expected = (facts: readonly Fact[]) => Number(figure(facts).expected);
const holds = <Values>(property: fc.Property<Values>) => fc.assert(property, { seed: 53, numRuns: 200 });

describe('The reliability figure, for any history of bills:', () => {
  test('multiplying all amounts by one factor changes nothing', async () => {
    await holds(
      fc.property(history, fc.integer({ min: 2, max: 100_000 }), (past, factor) => {
        const scaled = past.map((pastBill) => ({ ...pastBill, minor: pastBill.minor * factor }));
        expect(figure(bills(...scaled))).toEqual(figure(bills(...past)));
      }),
    );
  });

  test('splitting each bill into two in the same month leaves the figure unchanged', async () => {
    await holds(
      fc.property(history, fc.double({ min: 0, max: 1, noNaN: true }), (past, share) => {
        const split = past.flatMap((pastBill) => {
          const part = Math.floor(pastBill.minor * share);
          return [part, pastBill.minor - part].map((minor) => ({ ...pastBill, minor }));
        });
        const { expected, low, high, evidence, months, goodRecord } = figure(bills(...past));
        expect(figure(bills(...split))).toMatchObject({ expected, low, high, evidence, months, goodRecord });
      }),
    );
  });

  test('a new bill that is open, disputed or missed never raises the figure', async () => {
    await holds(
      fc.property(history, amount, fc.constantFrom(3, 4), (past, minor, month) => {
        const facts = bills(...past);
        const and = (late: 'open' | 'never') => [...facts, ...bill({ month, minor, late, id: 'new' })];
        expect(expected(and('open'))).toBe(expected(facts));
        expect(expected(and('never'))).toBeLessThanOrEqual(expected(facts));
        expect(expected([...and('never'), disputes('new')])).toBe(expected(and('never')));
      }),
    );
  });

  test('paying or excusing a missed bill never lowers the figure', async () => {
    await holds(
      fc.property(history, amount, fc.integer({ min: 0, max: 120 }), (past, minor, late) => {
        const missed = [...bills(...past), ...bill({ month: 4, minor, late: 'never', id: 'new' })];
        const paid = [...missed, ...bill({ month: 4, minor, late, id: 'new' })];
        expect(expected(paid)).toBeGreaterThanOrEqual(expected(missed));
        expect(expected([...missed, excuses('new')])).toBe(expected(bills(...past)));
      }),
    );
  });

  test('one month of punctual bills raises the figure by at most 1 / (weight of past months + 2)', async () => {
    await holds(
      fc.property(history, fc.array(amount, { maxLength: 20 }), (past, amounts) => {
        const before = figure(bills(...past));
        const gain =
          expected(bills(...past, ...amounts.map((minor) => ({ month: 4, minor })))) - Number(before.expected);
        expect(gain).toBeGreaterThanOrEqual(0);
        expect(gain).toBeLessThanOrEqual(1 / (Number(before.evidence) + 2));
      }),
    );
  });

  test('the records of other members never enter the figure', async () => {
    await holds(
      fc.property(history, history, (own, others) => {
        const theirs = bills(...others.map((pastBill) => ({ ...pastBill, of: 'chala' })));
        expect(figure([...theirs, ...bills(...own)])).toEqual(figure(bills(...own)));
      }),
    );
  });
});
