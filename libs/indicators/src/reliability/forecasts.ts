// Compares the reliability that members had at the start of each month with how they then kept that month's
// obligations. A member that began March with a reliability of 0.9 and kept 0.8 of March's obligations gives one
// forecast, with a squared error of 0.01.
import { Type } from '@sinclair/typebox';
import { sumBy } from 'es-toolkit';
import { described, instant, named, nullable, orThrow, type Instant } from '@jointly/kernel';
import { computed, count, decimal, ratio, ratioShape, sixDigits, type FigureOf } from '../figure';
import { hasWeight, type Obligation } from './obligations';
import { obligationsAt, type DatedObligationFact } from './obligations-over-time';
import { calculatePublishedFigure, reliability, type ReliabilityRules } from './reliability';
import { monthNumber, observe, startOfMonth } from './reliability-months';

/** One member's figure at the start of one month, and the share of that month's obligations that it kept. */
export interface Forecast {
  readonly expected: number;
  readonly outcome: number;
}

/**
 * The least numbers of forecasts and of members for which a result is shown. Fewer forecasts prove nothing. With fewer
 * members, a result could reveal what a single member did.
 */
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

/**
 * Whether the outcome of an obligation is still open, as for an unpaid bill within its grace period. A month with such
 * an obligation is left out, since only its punctual payments would be counted.
 */
function isUndecided(obligation: Obligation): boolean {
  // An obligation that is outside the figure, or that was excused (`aside`), holds up no month. A discharge reports how
  // a share of the obligation ended.
  if (!hasWeight(obligation) || obligation.aside) return false;
  const { discharges, unpaid } = obligation;
  if (discharges.length === 0) return true;
  // Once the grace period has ended, a discharge reports the rest as unpaid.
  const hasGracePeriodEnded = discharges.some((discharge) => discharge.unpaid);
  return unpaid > 0 && !hasGracePeriodEnded;
}

/**
 * Returns a forecast for each finished month whose outcome is known and which began with a published figure.
 * @param facts the facts of one enterprise, in the order of their recording
 */
export function replayForecasts(
  facts: readonly DatedObligationFact[],
  asOf: Instant,
  rules: ReliabilityRules,
): Forecast[] {
  const [obligationsKnownNow = {}] = obligationsAt(facts, [asOf]);
  const obligations = Object.values(obligationsKnownNow);
  const undecidedMonths = new Set(obligations.filter(isUndecided).map(({ dueAt }) => monthNumber(dueAt)));
  // `observe` adds up the obligations of each month: their `value`, and how much of that value was `kept`.
  const finishedMonths = observe(obligations, asOf).months.filter(({ month }) => month < monthNumber(asOf));
  const decidedMonths = finishedMonths.filter(({ month }) => !undecidedMonths.has(month));

  // A forecast uses only what was recorded up to the last millisecond before its month.
  const cutOffBefore = (month: number) => instant(startOfMonth(month) - 1);
  const cutOffs = decidedMonths.map(({ month }) => cutOffBefore(month));
  const knownAtCutOffs = [...obligationsAt(facts, cutOffs)];
  const forecasts: Forecast[] = [];
  for (const [index, { month, kept, value }] of decidedMonths.entries()) {
    const obligationsKnownThen = orThrow(knownAtCutOffs[index], 'the obligations before a month');
    const observations = observe(Object.values(obligationsKnownThen), cutOffBefore(month));
    const expected = calculatePublishedFigure(observations, startOfMonth(month), rules);
    const wasPublished = expected !== null;
    if (wasPublished) forecasts.push({ expected: Number(expected), outcome: kept / value });
  }
  return forecasts;
}

const mean = (forecasts: readonly Forecast[], valueOf: (forecast: Forecast) => number): number =>
  sumBy(forecasts, valueOf) / forecasts.length;

const countMembers = (byMember: readonly (readonly Forecast[])[]): number =>
  byMember.filter(({ length }) => length > 0).length;

/** Returns the lower bound of the band that a forecast falls into. */
const findBand = ({ expected }: Forecast) => lowerBounds.find((bound) => expected >= bound);

function summariseBand(from: number, byMember: readonly (readonly Forecast[])[], hasEnoughData: boolean) {
  const inBandByMember = byMember.map((forecasts) => forecasts.filter((forecast) => findBand(forecast) === from));
  const inBand = inBandByMember.flat();
  const band = { from: sixDigits(from), n: inBand.length };
  const hasEnoughForecasts = inBand.length >= enoughForecasts.inBand;
  const hasEnoughMembers = countMembers(inBandByMember) >= enoughForecasts.members;
  const isShown = hasEnoughData && hasEnoughForecasts && hasEnoughMembers;
  if (!isShown) return { ...band, expected: null, outcome: null, keptInFull: null };
  return {
    ...band,
    expected: sixDigits(mean(inBand, ({ expected }) => expected)),
    outcome: sixDigits(mean(inBand, ({ outcome }) => outcome)),
    keptInFull: ratio(inBand.filter(({ outcome }) => outcome === 1).length, inBand.length),
  };
}

/**
 * Measures how close the forecasts came to the outcomes, in all and for each band of reliability.
 * @param byMember the forecasts of each member, from `replayForecasts`
 */
export function forecastCheck(byMember: readonly (readonly Forecast[])[], asOf: Instant): ForecastCheck {
  const forecasts = byMember.flat();
  const members = countMembers(byMember);
  const hasEnoughData = forecasts.length >= enoughForecasts.inAll && members >= enoughForecasts.members;
  const meanSquaredError = (predict: (forecast: Forecast) => number): string | null => {
    if (!hasEnoughData) return null;
    const squaredError = (forecast: Forecast) => (predict(forecast) - forecast.outcome) ** 2;
    return sixDigits(mean(forecasts, squaredError));
  };
  const meanOutcome = mean(forecasts, ({ outcome }) => outcome);
  return {
    n: forecasts.length,
    members,
    squaredError: meanSquaredError(({ expected }) => expected),
    squaredErrorOfMean: meanSquaredError(() => meanOutcome),
    bands: lowerBounds.map((from) => summariseBand(from, byMember, hasEnoughData)),
    asOf,
    formulaVersion: reliability.formulaVersion,
  };
}
