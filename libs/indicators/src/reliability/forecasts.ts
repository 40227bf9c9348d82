// Compares the reliability that members had at the start of each month with how they then kept that month's obligations.
import { Type } from '@sinclair/typebox';
import { sumBy } from 'es-toolkit';
import { described, instant, named, nullable, type Instant } from '@jointly/kernel';
import { computed, count, decimal, ratio, ratioShape, sixDigits, type FigureOf } from '../figure';
import { hasWeight, type Obligation } from './obligations';
import { obligationsAt, type DatedObligationFact } from './obligations-over-time';
import { publishedFigure, reliability, type ReliabilityRules } from './reliability';
import { monthNumber, observe, startOfMonth } from './reliability-months';

/** One member's figure at the start of one month, and the share of that month's obligations that it kept. */
export interface Forecast {
  readonly expected: number;
  readonly outcome: number;
}

/** Fewer forecasts say nothing, and those of fewer members would show what single members did. */
export const enoughForecasts = { inAll: 30, inBand: 10, members: 3 } as const;

/** The lowest reliability of each band, the highest band first. */
const lowerBounds = [0.9, 0.8, 0.7, 0];

const bandShape = named(
  'ForecastBand',
  'What happened in the months that members began with a reliability in one range.',
  Type.Object({
    from: described(decimal, 'The lowest reliability in the range. The range ends below that of the band before.'),
    n: described(count, 'The forecasts in it: one for each member and month.'),
    expected: nullable(
      decimal,
      `Their mean reliability. Null for fewer than ${enoughForecasts.inBand} forecasts or ${enoughForecasts.members} members, and while the whole says nothing.`,
    ),
    outcome: nullable(
      decimal,
      'The mean share of a month’s obligations that was then kept, by value. Null as `expected` is.',
    ),
    keptInFull: nullable(ratioShape, 'The months in which everything was kept on time. Null as `expected` is.'),
  }),
);

export const forecastCheckShape = named(
  'ForecastCheck',
  'How well reliability has foretold what members did. Each forecast uses only what had been recorded before its month.',
  Type.Object({
    n: described(
      count,
      'The forecasts: finished months that a member began with a published figure, and whose outcome is known.',
    ),
    members: described(count, 'The members that they are about.'),
    squaredError: nullable(
      decimal,
      `The mean of (forecast − outcome)²; lower is better. Null for fewer than ${enoughForecasts.inAll} forecasts or ${enoughForecasts.members} members.`,
    ),
    squaredErrorOfMean: nullable(
      decimal,
      'The same if every forecast had been the mean outcome, which nobody knew then. Null as `squaredError` is.',
    ),
    bands: described(Type.Array(bandShape), 'The forecasts by range, the highest first.'),
    ...computed,
  }),
);
export type ForecastCheck = FigureOf<typeof forecastCheckShape>;

/** A bill within its grace period may still be paid. To count its month now would count only the punctual part. */
const isUndecided = (one: Obligation): boolean =>
  hasWeight(one) &&
  !one.aside &&
  (one.discharges.length === 0 || (one.unpaid > 0 && !one.discharges.some(({ unpaid }) => unpaid)));

/** @param facts those of one enterprise, in the order of their recording */
export function forecastsOf(facts: readonly DatedObligationFact[], asOf: Instant, rules: ReliabilityRules): Forecast[] {
  const [knownNow = {}] = obligationsAt(facts, [asOf]);
  const obligations = Object.values(knownNow);
  const undecided = new Set(obligations.filter(isUndecided).map(({ dueAt }) => monthNumber(dueAt)));
  const decided = observe(obligations, asOf).months.filter(
    ({ month }) => month < monthNumber(asOf) && !undecided.has(month),
  );
  // A forecast uses only what was recorded up to the last millisecond before its month.
  const cutOffs = decided.map(({ month }) => instant(startOfMonth(month) - 1));
  return [...obligationsAt(facts, cutOffs)].flatMap((known, index) => {
    const { month, kept, value } = decided[index]!;
    const expected = publishedFigure(observe(Object.values(known), cutOffs[index]!), startOfMonth(month), rules);
    return expected ? { expected: Number(expected), outcome: kept / value } : [];
  });
}

const mean = (forecasts: readonly Forecast[], valueOf: (forecast: Forecast) => number): number =>
  sumBy(forecasts, valueOf) / forecasts.length;

const countMembers = (byMember: readonly (readonly Forecast[])[]): number =>
  byMember.filter(({ length }) => length > 0).length;

function summariseBand(from: number, byMember: readonly (readonly Forecast[])[], saysEnough: boolean) {
  const inBand = byMember.map((all) =>
    all.filter(({ expected }) => lowerBounds.find((bound) => expected >= bound) === from),
  );
  const all = inBand.flat();
  const isShown = saysEnough && all.length >= enoughForecasts.inBand && countMembers(inBand) >= enoughForecasts.members;
  return {
    from: sixDigits(from),
    n: all.length,
    expected: isShown ? sixDigits(mean(all, ({ expected }) => expected)) : null,
    outcome: isShown ? sixDigits(mean(all, ({ outcome }) => outcome)) : null,
    keptInFull: isShown ? ratio(all.filter(({ outcome }) => outcome === 1).length, all.length) : null,
  };
}

/** @param byMember what `forecastsOf` gives for each member */
export function forecastCheck(byMember: readonly (readonly Forecast[])[], asOf: Instant): ForecastCheck {
  const all = byMember.flat();
  const members = countMembers(byMember);
  const saysEnough = all.length >= enoughForecasts.inAll && members >= enoughForecasts.members;
  const meanSquaredError = (forecast: (one: Forecast) => number) =>
    saysEnough ? sixDigits(mean(all, (one) => (forecast(one) - one.outcome) ** 2)) : null;
  const meanOutcome = mean(all, ({ outcome }) => outcome);
  return {
    n: all.length,
    members,
    squaredError: meanSquaredError(({ expected }) => expected),
    squaredErrorOfMean: meanSquaredError(() => meanOutcome),
    bands: lowerBounds.map((from) => summariseBand(from, byMember, saysEnough)),
    asOf,
    formulaVersion: reliability.formulaVersion,
  };
}
