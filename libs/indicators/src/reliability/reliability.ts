import { Type } from '@sinclair/typebox';
import { named, nullable, described, enumSchema, type EnterpriseId, type Fact, type Instant } from '@jointly/kernel';
import { betaQuantile } from './beta';
import { computed, count, decimal, enterpriseId, ratioShape, sixDigits, type FigureOf } from '../figure';
import type { Indicator } from '../indicator';
import { isUnpaid, noteObligation, calculateOverdueMinor, type Obligations } from './obligations';
import { weighEvidence, calculateExpectation, observe, prior, type Observed } from './reliability-months';
import { countedResults, calculateKeptRatio } from './results';
import { withoutUnearned } from './unearned';

// Reliability is the share of its obligations that an enterprise is expected to keep on time, from 0 to 1. It starts at
// 0.85, and moves with each month in which obligations came due. It is published only once enough was observed.

/** The association's settings for this figure, with their version. */
export interface ReliabilityRules {
  readonly version: number;
  /** A month of this age counts half. */
  readonly halfLifeDays: number;
  /** With fewer observed obligations, no figure is published. */
  readonly minimumObservations: number;
  /** With observations in fewer months, no figure is published. */
  readonly minimumMonths?: number;
}

export const reliabilityRules = (rules: {
  readonly version: number;
  readonly reliability: Omit<ReliabilityRules, 'version'>;
}): ReliabilityRules => ({ ...rules.reliability, version: rules.version });

/**
 * The obligations of the enterprises whose facts were folded. For the figure of one enterprise, fold its facts only.
 */
export type ReliabilityState = Readonly<Record<EnterpriseId, Obligations>>;

const goodRecordThreshold = 0.9;

/** Whether a figure, as it is shown, is high enough for a good record. */
export const isHighEnough = (expected: string | null): boolean =>
  expected !== null && Number(expected) >= goodRecordThreshold;

const reliabilityStatus = enumSchema('ReliabilityStatus', 'Whether a reliability is published.', {
  PUBLISHED: 'Enough was observed.',
  INSUFFICIENT_EVIDENCE: 'Too little was observed to say anything.',
});

export const reliabilityShape = named(
  'Reliability',
  'The measure of trust. Starting from 0.85, the share of its obligations that an enterprise met on time. A late payment counts in part. Each month counts once, recent months more, and a large missed payment up to twelve times.',
  Type.Object({
    enterpriseId,
    status: described(reliabilityStatus, 'Whether it is published.'),
    expected: nullable(
      decimal,
      'Expected share of kept obligations, 0 to 1, 6 digits: (r + 1.7) / (r + s + 2). Null while too little was observed.',
    ),
    low: nullable(decimal, 'Lower bound of the 90 % interval.'),
    high: nullable(decimal, 'Upper bound of the 90 % interval.'),
    n: described(count, 'Obligations observed.'),
    months: described(count, 'The months in which observed obligations came due, up to the present one.'),
    commitments: described(
      ratioShape,
      'Bills, bookings and promises that were met in full and on time, of all whose result is known. Each counts once, whatever its value.',
    ),
    overdue: described(
      count,
      'The debts of which something is still owed after the due date, including dues and disputed debts. What was written off is not owed.',
    ),
    writtenOff: described(count, 'The debts past their due date of which all that was unpaid was written off.'),
    disputed: described(
      count,
      'The obligations that the member disputes at present. They count until they are excused.',
    ),
    goodRecord: described(Type.Boolean(), 'Whether `expected` is at least 0.9 and nothing is overdue or written off.'),
    evidence: described(decimal, 'What the observed months weigh now, after decay: r + s.'),
    rulesVersion: described(count, 'The version of the association’s rules that it was computed by.'),
    ...computed,
  }),
);
export interface Reliability extends FigureOf<typeof reliabilityShape> {
  /** How much kept obligations weigh now: r in the formula. */
  readonly kept: string;
  /** How much broken obligations weigh now: s in the formula. */
  readonly broken: string;
}

/**
 * How well an enterprise keeps its obligations. This is the Beta reputation of Jøsang and Ismail, "The Beta Reputation
 * System" (Bled, 2002), with months as observations; `reliability-months.ts` weighs them. Neutral outcomes (excused,
 * the supplier's fault) are not counted.
 */
export const reliability: Indicator<ReliabilityState, ReliabilityRules, readonly Reliability[]> = {
  name: 'reliability',
  formulaVersion: 7,
  initial: {},

  evolve(state: ReliabilityState, fact: Fact): ReliabilityState {
    if (!('obligation' in fact)) return state;
    const obligations = state[fact.enterprise] ?? {};
    const updatedObligations = noteObligation(obligations, fact);
    return updatedObligations === obligations ? state : { ...state, [fact.enterprise]: updatedObligations };
  },

  view: (state, asOf, rules) =>
    (Object.keys(state) as EnterpriseId[])
      .sort()
      .map((enterprise) => calculateReliability(state, enterprise, asOf, rules)),
};

/** The figure of one enterprise, even if nothing was observed yet. Debts are overdue by `now`, since no event says so. */
export function calculateReliability(
  state: ReliabilityState,
  enterprise: EnterpriseId,
  asOf: Instant,
  rules: ReliabilityRules,
  now = asOf,
): Reliability {
  const obligations = Object.values(state[enterprise] ?? {});
  const { months, n } = observe(obligations, asOf);
  const { kept, broken } = weighEvidence(months, Date.parse(asOf), rules.halfLifeDays);
  const expected = calculatePublishedFigure({ months, n }, Date.parse(asOf), rules);
  // The 90 % interval runs from the 5 % quantile to the 95 % quantile. It is published only with the figure.
  const calculateBound = (probability: number): string | null => {
    if (expected === null) return null;
    return sixDigits(betaQuantile(probability, kept + prior.kept, broken + prior.broken));
  };
  // An unpaid debt is either still owed, and so overdue, or written off.
  const unpaidDebts = obligations.filter((obligation) => isUnpaid(obligation, now));
  const overdueCount = unpaidDebts.filter((obligation) => calculateOverdueMinor(obligation, now) > 0).length;
  return {
    enterpriseId: enterprise,
    status: expected ? 'PUBLISHED' : 'INSUFFICIENT_EVIDENCE',
    expected,
    low: calculateBound(0.05),
    high: calculateBound(0.95),
    n,
    months: months.length,
    // `withoutUnearned` removes the credit for some kept obligations, such as for a booking whose bill is overdue.
    commitments: calculateKeptRatio(countedResults(withoutUnearned(obligations, asOf), asOf)),
    overdue: overdueCount,
    writtenOff: unpaidDebts.length - overdueCount,
    disputed: obligations.filter(({ disputed }) => disputed).length,
    goodRecord: unpaidDebts.length === 0 && isHighEnough(expected),
    evidence: sixDigits(kept + broken),
    kept: sixDigits(kept),
    broken: sixDigits(broken),
    asOf,
    rulesVersion: rules.version,
    formulaVersion: reliability.formulaVersion,
  };
}

/** Calculates only the field `expected` of an enterprise's reliability, which is enough for lists of all members. */
export const calculateExpectedShare = (
  obligations: Obligations,
  asOf: Instant,
  rules: ReliabilityRules,
): string | null => calculatePublishedFigure(observe(Object.values(obligations), asOf), Date.parse(asOf), rules);

/**
 * Returns the expected share of kept obligations with 6 digits, or null while too little was observed.
 * @param now in milliseconds since 1970
 */
export function calculatePublishedFigure({ months, n }: Observed, now: number, rules: ReliabilityRules): string | null {
  const { minimumObservations, minimumMonths = 1, halfLifeDays } = rules;
  const isEnough = n >= minimumObservations && months.length >= minimumMonths;
  return isEnough ? sixDigits(calculateExpectation(weighEvidence(months, now, halfLifeDays))) : null;
}
