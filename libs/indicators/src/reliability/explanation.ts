// Explains a member's reliability commitment by commitment. The reliability is (r + 1.7) / (r + s + 2), where r is the
// weight of what was kept and s that of what was broken. The fixed numbers are the `prior`, with which a new member
// starts at 0.85.
//
// The formula weighs months, and not single commitments. So each month's weights are shared among its commitments by
// what they add to the month. If bills of 300 and 100 were paid on time in a month that adds 0.8 to r, they get 0.6 and
// 0.2. The shares add up to r and s exactly.
import { Type, type Static } from '@sinclair/typebox';
import { sortBy, sum, sumBy, zip } from 'es-toolkit';
import { described, enumSchema, instantSchema, named, nullable, type EnterpriseId } from '@jointly/kernel';
import { computed, decimal, sixDigits } from '../figure';
import { hasWeight, isExcused, metAt, observedParts, type Obligation, type Obligations } from './obligations';
import { calculateDaysLate, entryShape, type RecordTime } from './record';
import { calculateReliability, reliabilityShape, type ReliabilityRules } from './reliability';
import {
  calculateLateValue,
  measureParts,
  monthNumber,
  observe,
  prior,
  weighMonths,
  type Evidence,
} from './reliability-months';
import { classifyCommitment, resultSchema } from './results';
import { withoutUnearned } from './unearned';

const reasonSchema = enumSchema('UncountedReason', 'Why a commitment adds nothing to a reliability.', {
  OPEN: 'It is not met yet, and its due date or its days of grace have not passed.',
  LATER_MONTH: 'It is due in a later month, and counts from then on.',
  EXCUSED: 'Mediators excused it.',
  RELEASED: 'It was cancelled, replaced or settled without the member’s doing.',
  OTHER_DEBT: 'Dues and other debts outside joint actions never count.',
  NO_VALUE: 'It has no value in money.',
  REFUNDABLE: 'The member could get the money back: it paid ahead and has no bill yet, or paid for its own machine.',
  UNEARNED: 'It was kept, but its bill is overdue, was missed or is zero.',
});

const weighedCommitmentShape = named(
  'WeighedCommitment',
  'One commitment of a member, and what it adds to the two sums of its reliability.',
  Type.Object({
    ...Type.Pick(entryShape, ['lineId', 'actionId', 'dueAt', 'value', 'isDisputed']).properties,
    kind: described(entryShape.properties.kind, 'What the member had to do.'),
    metAt: nullable(instantSchema, 'When the last of it was paid or done. Null while a part is open or was missed.'),
    daysLate: nullable(Type.Integer(), 'The days from the due date to the payment or to `asOf`. Null unless late.'),
    result: nullable(resultSchema, 'What came of it. Null while that is not known.'),
    keptWeight: described(decimal, 'What it adds to r, with 6 digits.'),
    brokenWeight: described(decimal, 'What it adds to s, with 6 digits.'),
    uncountedBecause: nullable(reasonSchema, 'Why it adds nothing. Null if it counts.'),
  }),
);
export type WeighedCommitment = Static<typeof weighedCommitmentShape>;

export const trustExplanationShape = named(
  'TrustExplanation',
  'A member’s reliability at a moment, by the rules of that time, with each commitment behind it.',
  Type.Object({
    ...Type.Pick(reliabilityShape, ['enterpriseId', 'expected', 'rulesVersion']).properties,
    asOf: computed.asOf,
    kept: described(reliabilityShape.properties.commitments, 'Met in full and on time, as `Reliability.commitments`.'),
    keptWeight: described(decimal, 'The sum r of the formula. The weights of all commitments add up to it exactly.'),
    brokenWeight: described(decimal, 'The sum s of the formula. The weights of all commitments add up to it exactly.'),
    commitments: described(Type.Array(weighedCommitmentShape), 'By due date, the earliest first.'),
  }),
);
export type TrustExplanation = Static<typeof trustExplanationShape>;

/**
 * `stated` is a commitment as it was recorded. `earned` is the same without the parts that were kept but earn no trust,
 * such as paying ahead for goods whose bill is then missed.
 */
interface Commitment {
  readonly lineId: string;
  readonly stated: Obligation;
  readonly earned: Obligation;
}

export function explainTrust(
  enterpriseId: EnterpriseId,
  obligations: Obligations,
  time: RecordTime,
  rules: ReliabilityRules,
): TrustExplanation {
  const figure = calculateReliability({ [enterpriseId]: obligations }, enterpriseId, time.asOf, rules);
  const commitments = listByDueDate(obligations, time);
  const weigh = prepareWeighing(Object.values(obligations), time, rules);
  const weights = commitments.map(({ earned }) => weigh(earned));
  const keptWeights = roundToTotal(weights, 'kept', figure.kept);
  const brokenWeights = roundToTotal(weights, 'broken', figure.broken);
  return {
    enterpriseId,
    asOf: time.asOf,
    expected: figure.expected,
    rulesVersion: rules.version,
    kept: figure.commitments,
    keptWeight: figure.kept,
    brokenWeight: figure.broken,
    commitments: zip(commitments, keptWeights, brokenWeights).map(([commitment, keptWeight, brokenWeight]) => ({
      ...describeCommitment(commitment, time),
      keptWeight,
      brokenWeight,
    })),
  };
}

type Weights = Pick<WeighedCommitment, 'keptWeight' | 'brokenWeight'>;

/**
 * Returns by how much a change of the weights moved a reliability between two days. The effects of all changes add up
 * to the difference, since E′ − E = ((1 − E)·Δr − E·Δs) / (r′ + s′ + 2). E is the reliability, and ′ marks the later
 * day.
 */
export function calculateEffect(before: Weights, after: Weights, change: Weights): number {
  const sumUp = ({ keptWeight, brokenWeight }: Weights) =>
    Number(keptWeight) + Number(brokenWeight) + prior.kept + prior.broken;
  const expected = (Number(before.keptWeight) + prior.kept) / sumUp(before);
  return ((1 - expected) * Number(change.keptWeight) - expected * Number(change.brokenWeight)) / sumUp(after);
}

/** As in a member's record, dues and other debts are listed only while they are overdue or written off. */
function listByDueDate(obligations: Obligations, { asOf }: RecordTime): Commitment[] {
  const entries = zip(Object.entries(obligations), withoutUnearned(Object.values(obligations), asOf));
  const commitments = entries.map(([[lineId, stated], earned]) => ({ lineId, stated, earned }));
  const listed = commitments.filter(({ stated }) => stated.of !== 'OTHER_DEBT' || classifyCommitment(stated, asOf));
  return sortBy(listed, [({ stated }) => stated.dueAt, 'lineId']);
}

/** Returns a function that gives a commitment its share of the weights of its month. */
function prepareWeighing(obligations: readonly Obligation[], { asOf }: RecordTime, rules: ReliabilityRules) {
  const { months } = observe(obligations, asOf);
  const weighed = zip(months, weighMonths(months, Date.parse(asOf), rules.halfLifeDays));
  const byMonth = new Map(weighed.map(([total, weights]) => [total.month, { total, weights }]));
  return (earned: Obligation): Evidence => {
    const month = byMonth.get(monthNumber(earned.dueAt));
    if (!month || !hasWeight(earned)) return { kept: 0, broken: 0 };
    const { total, weights } = month;
    const parts = measureParts(earned, asOf);
    const share = (measure: (part: typeof total) => number) =>
      measure(total) > 0 ? sumBy(parts, measure) / measure(total) : 0;
    return {
      kept: weights.kept * share(({ kept }) => kept),
      broken: weights.late * share(calculateLateValue) + weights.missed * share(({ missed }) => missed),
    };
  };
}

const millionths = 1_000_000;

/** Rounds running sums instead of single weights, so that the rounded weights add up to the total exactly. */
function roundToTotal(weights: readonly Evidence[], side: keyof Evidence, total: string): string[] {
  const values = weights.map((weight) => weight[side]);
  const exactTotal = sum(values);
  const roundedTotal = Math.round(Number(total) * millionths);
  let exactSoFar = 0;
  let roundedSoFar = 0;
  return values.map((value) => {
    exactSoFar += value;
    const roundedBefore = roundedSoFar;
    // The formula adds in another order, which can tip the total's last digit.
    const isComplete = exactSoFar === exactTotal;
    roundedSoFar = isComplete ? roundedTotal : Math.min(roundedTotal, Math.round(exactSoFar * millionths));
    return sixDigits((roundedSoFar - roundedBefore) / millionths);
  });
}

function describeCommitment(commitment: Commitment, time: RecordTime) {
  const { lineId, stated, earned } = commitment;
  const { of: kind, action, dueAt, value, disputed = false } = stated;
  return {
    lineId,
    kind,
    actionId: kind === 'OTHER_DEBT' ? null : action.id,
    dueAt,
    value,
    isDisputed: disputed,
    metAt: findTimeMet(stated),
    daysLate: calculateDaysLate(stated, time),
    result: classifyCommitment(earned, time.asOf) ?? null,
    uncountedBecause: findReason(commitment, time),
  };
}

/** A payment after the days of grace earns nothing, but it was made. So its day is shown too. */
function findTimeMet({ discharges, unpaid }: Obligation) {
  if (unpaid > 0) return null;
  return metAt(discharges.map((part) => (part.paidAt ? { ...part, outcome: '1', observedAt: part.paidAt } : part)));
}

function findReason({ stated, earned }: Commitment, { asOf }: RecordTime): WeighedCommitment['uncountedBecause'] {
  if (stated.of === 'OTHER_DEBT') return 'OTHER_DEBT';
  if (!hasWeight(stated)) return isExcused(stated.discharges, asOf) ? 'RELEASED' : 'NO_VALUE';
  if (observedParts(earned, asOf).length > 0)
    return monthNumber(stated.dueAt) > monthNumber(asOf) ? 'LATER_MONTH' : null;
  if (observedParts(stated, asOf).length > 0) return stated.unbilled && !stated.billed ? 'REFUNDABLE' : 'UNEARNED';
  if (stated.aside) return 'EXCUSED';
  return isExcused(stated.discharges, asOf) ? 'RELEASED' : 'OPEN';
}
