import type { Fact } from '@jointly/kernel';
import { forecastCheck, replayForecasts, type Forecast } from './forecasts';
import type { DatedObligationFact } from './obligations-over-time';
import { bill, fifteenth, figureOf, firstOfMay, rules, type Bill } from '../testing/bills';

/** Each bill is recorded with its outcome on its due date. */
const recorded = (...monthlyBills: readonly Bill[]) =>
  monthlyBills.flatMap((monthlyBill) =>
    bill(monthlyBill).map((fact) => ({ ...fact, recordedAt: fifteenth(monthlyBill.month) })),
  ) as (Fact & DatedObligationFact)[];

const punctual = [-1, 0, 1].map((month) => ({ month, minor: 100_00 }));

describe('The forecasts of a member’s reliability', () => {
  test('list for each past month the reliability expected at its start and how the member then paid', () => {
    const facts = recorded(...punctual, { month: 2, minor: 100_00, late: 15 }, { month: 3, minor: 100_00 });
    const before = (months: number, day: string) =>
      Number(figureOf(facts.slice(0, 2 * months), day as typeof firstOfMay).expected);
    expect(replayForecasts(facts, firstOfMay, rules)).toEqual([
      { expected: before(3, '2026-02-01T00:00:00.000Z'), outcome: 0.5 },
      { expected: before(4, '2026-03-01T00:00:00.000Z'), outcome: 1 },
    ]);
  });

  test('do not use what was recorded later about earlier months', () => {
    const facts = recorded(...punctual.map((monthlyBill) => ({ ...monthlyBill, id: `of${monthlyBill.month}` })), {
      month: 2,
      minor: 100_00,
    });
    const bounced = recorded({ month: 1, minor: 100_00, late: 'never', id: 'of1' }).map((fact) => ({
      ...fact,
      recordedAt: fifteenth(3),
    }));
    expect(replayForecasts([...facts, ...bounced], firstOfMay, rules)).toEqual(
      replayForecasts(facts, firstOfMay, rules),
    );
  });

  test('are not made for the present month, or for a month with a bill that may still be paid', () => {
    const april = [
      { month: 4, minor: 1_00 },
      { month: 4, minor: 100_00, late: 'open' as const },
    ];
    expect(replayForecasts(recorded(...punctual, ...april, { month: 5, minor: 1_00 }), fifteenth(5), rules)).toEqual(
      [],
    );
  });
});

describe('forecastCheck', () => {
  const times = (length: number, forecast: Forecast) => Array.from({ length }, () => forecast);
  const good = [...times(9, { expected: 0.9, outcome: 1 }), { expected: 0.9, outcome: 0 }];

  test('compares a forecast of 0.9 with how often those members really paid', () => {
    const check = forecastCheck([good, good, good], firstOfMay);
    expect(check).toMatchObject({ n: 30, members: 3, squaredError: '0.090000', squaredErrorOfMean: '0.090000' });
    expect(check.bands[0]).toMatchObject({
      from: '0.900000',
      expected: '0.900000',
      outcome: '0.900000',
      keptInFull: { k: 27, n: 30 },
    });
  });

  test('gives no figures for too few forecasts or too few members', () => {
    for (const few of [[good, good, good.slice(1)], [good, [...good, ...good]], []])
      expect(forecastCheck(few, firstOfMay)).toMatchObject({
        squaredError: null,
        bands: times(4, { outcome: null } as never),
      });
    const [, , , lowest] = forecastCheck(
      [good, good, good, times(20, { expected: 0.4, outcome: 0 })],
      firstOfMay,
    ).bands;
    expect(lowest).toEqual({ from: '0.000000', n: 20, expected: null, outcome: null, keptInFull: null });
  });
});
