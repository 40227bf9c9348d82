import { Type } from '@sinclair/typebox';
import { named, nullable, described, enumSchema, type EnterpriseId, type Fact, type Instant } from '@jointly/kernel';
import { betaQuantile } from './beta';
import { computed, count, decimal, ratioShape, sixDigits, type FigureOf } from '../figure';
import type { Indicator } from '../indicator';
import { hasWeight, isOverdue, noteObligation, observedParts, type Obligations } from './obligations';
import { evidenceOf, expectationOf, monthsOf, prior, type Evidence } from './reliability-months';
import { keptOf } from './results';

/** The association's settings for this figure, with their version. */
export interface ReliabilityRules {
  readonly version: number;
  /** A month of this age counts half. */
  readonly halfLifeDays: number;
  /** With observations in fewer months, no figure is published. */
  readonly minimumObservations: number;
  /** The probability of the published interval. */
  readonly interval: number;
}

/** The settings of a new association. Its own settings replace them. */
export const initialReliabilityRules = {
  halfLifeDays: 365,
  minimumObservations: 3,
  interval: 0.9,
} as const satisfies Omit<ReliabilityRules, 'version'>;

/** An association's settings, completed with those that are the same for all associations. */
export const reliabilityRules = ({
  version,
  reliability: ownSettings,
}: {
  readonly version: number;
  readonly reliability: Pick<ReliabilityRules, 'halfLifeDays' | 'minimumObservations'>;
}): ReliabilityRules => ({ ...initialReliabilityRules, ...ownSettings, version });

/**
 * The obligations of the enterprises whose facts were folded. For the figure of one enterprise, fold its facts only.
 */
export type ReliabilityState = Readonly<Record<EnterpriseId, Obligations>>;

/** Whether a figure, as it is shown, is high enough for a good record. */
export const isHighEnough = (expected: string | null): boolean => expected !== null && Number(expected) >= 0.9;

const reliabilityStatus = enumSchema('ReliabilityStatus', 'Whether a reliability is published.', {
  PUBLISHED: 'Enough was observed.',
  INSUFFICIENT_EVIDENCE: 'Too little was observed to say anything.',
});

export const reliabilityShape = named(
  'Reliability',
  'Starting from 0.85, the share of its obligations that an enterprise met on time. Each month counts once, recent months more, and a large missed payment up to twelve times.',
  Type.Object({
    enterpriseId: described(
      Type.Unsafe<EnterpriseId>(Type.String({ title: 'ID' })),
      'The enterprise, as the register lists it.',
    ),
    status: described(reliabilityStatus, 'Whether it is published.'),
    expected: nullable(
      decimal,
      'Expected share of kept obligations, 0 to 1, 6 digits: (r + 1.7) / (r + s + 2). Null while too few months were observed.',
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
      'The debts of which something is unpaid after the due date, including dues, and debts that are disputed or written off.',
    ),
    disputed: described(
      count,
      'The obligations that the member disputes at present. They count until they are excused.',
    ),
    goodRecord: described(Type.Boolean(), 'Whether `expected` is at least 0.9 and nothing is overdue.'),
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
 * System" (Bled, 2002), with months as observations; `reliability-months.ts` weighs them. Neutral outcomes (excused, the
 * supplier's fault) are not counted.
 */
export const reliability: Indicator<ReliabilityState, ReliabilityRules, readonly Reliability[]> = {
  name: 'reliability',
  formulaVersion: 3,
  initial: {},

  evolve(state: ReliabilityState, fact: Fact): ReliabilityState {
    if (!('obligation' in fact)) return state;
    const obligations = state[fact.enterprise] ?? {};
    const noted = noteObligation(obligations, fact);
    return noted === obligations ? state : { ...state, [fact.enterprise]: noted };
  },

  view: (state, asOf, rules) =>
    (Object.keys(state) as EnterpriseId[]).sort().map((enterprise) => reliabilityOf(state, enterprise, asOf, rules)),
};

/** The figure of one enterprise, even if nothing was observed yet. */
export function reliabilityOf(
  state: ReliabilityState,
  enterprise: EnterpriseId,
  asOf: Instant,
  rules: ReliabilityRules,
): Reliability {
  const obligations = Object.values(state[enterprise] ?? {});
  const months = monthsOf(obligations, asOf);
  const evidence = evidenceOf(months, Date.parse(asOf), rules.halfLifeDays);
  const figure = months.length < rules.minimumObservations ? unpublished : published(evidence, rules.interval);
  const overdue = obligations.filter((one) => isOverdue(one, asOf)).length;
  return {
    enterpriseId: enterprise,
    ...figure,
    n: obligations.filter((one) => hasWeight(one) && observedParts(one, asOf).length > 0).length,
    months: months.length,
    commitments: keptOf(obligations, asOf),
    overdue,
    disputed: obligations.filter(({ disputed }) => disputed).length,
    goodRecord: overdue === 0 && isHighEnough(figure.expected),
    evidence: sixDigits(evidence.kept + evidence.broken),
    kept: sixDigits(evidence.kept),
    broken: sixDigits(evidence.broken),
    asOf,
    rulesVersion: rules.version,
    formulaVersion: reliability.formulaVersion,
  };
}

const unpublished = { status: 'INSUFFICIENT_EVIDENCE', expected: null, low: null, high: null } as const;

function published(evidence: Evidence, probability: number) {
  const quantile = (p: number) =>
    sixDigits(betaQuantile(p, evidence.kept + prior.kept, evidence.broken + prior.broken));
  return {
    status: 'PUBLISHED' as const,
    expected: sixDigits(expectationOf(evidence)),
    low: quantile((1 - probability) / 2),
    high: quantile((1 + probability) / 2),
  };
}
