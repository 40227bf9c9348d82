// The association's own record: how often it kept its word, and whether its members come back.
import { Type, type Static } from '@sinclair/typebox';
import { described, instantSchema, named, nullable, addTo, type Instant } from '@jointly/kernel';
import { count, ratio, ratioShape, type Ratio } from './figure';
import type { Period } from './participation/membership';

/** A ratio is shown only if it involves this many members. With fewer, it would reveal what a single member did. */
export const leastMembers = 3;

const measure = (text: string) => nullable(ratioShape, `${text} Null unless it involves three members.`);

const quarterMeasures = {
  pricesHeld: measure(
    'Of the purchases and rounds billed, those in which no member paid over 2 % more for a unit than was confirmed.',
  ),
  delivered: measure('Of the completed orders with a promised time, those that arrived by then.'),
  membersPaid: measure(
    'Of the refunds and proceeds owed to members, those paid or set off within 30 days of falling due.',
  ),
  suppliersPaid: measure('Of the suppliers’ invoices that fell due, those paid in full by then.'),
  recordedPromptly: measure(
    'Of the members’ payments that were confirmed, those confirmed within 7 days of being paid.',
  ),
  betweenMembers: measure('Of the obligations that fell due to another member, those that were met.'),
  declinedForTrust: measure('Of the invitations that were answered, those declined for lack of trust.'),
};
type Measure = keyof typeof quarterMeasures;

const quarterShape = named(
  'QuarterRecord',
  'How the association kept its word in one finished quarter.',
  Type.Object({
    startsAt: described(instantSchema, 'The first moment of the quarter, by the association’s clock.'),
    endsAt: described(instantSchema, 'The first moment after the quarter.'),
    ...quarterMeasures,
  }),
);

export const associationRecordShape = named(
  'AssociationRecord',
  'How the association kept its word in a calendar year. The ratios hold no amounts, and are never combined.',
  Type.Object({
    year: described(count, 'The calendar year, such as 2026.'),
    quarters: described(Type.Array(quarterShape), 'The quarters that are over, the earliest first.'),
    returning: measure(
      'Of the members that fulfilled a joint action the year before, those that committed again. Null until the year is over.',
    ),
    growingStakes: measure(
      'Of the returning members, those that committed more money than the year before, inflation included. Null until the year is over.',
    ),
  }),
);
export type AssociationRecord = Static<typeof associationRecordShape>;

/** One case that a ratio counts, such as one invoice that fell due. */
export interface Observed {
  /** The ratio that the case belongs to. */
  readonly of: Measure;
  readonly at: Instant;
  /** Whether it is among the k of the ratio k / n, such as an invoice that was paid in time. */
  readonly counts: boolean;
  /** The members that the case involves. */
  readonly members: Iterable<string>;
}

/** What a member committed to pay in one joint action, in minor units. */
export interface Stake {
  readonly member: string;
  readonly at: Instant;
  readonly minor: number;
}

const isInPeriod = (at: Instant, { from, until }: Period): boolean => at >= from && at < until;

function calculateRatio(cases: readonly Pick<Observed, 'counts' | 'members'>[]): Ratio | null {
  const involvedMembers = new Set(cases.flatMap(({ members }) => [...members]));
  return involvedMembers.size < leastMembers ? null : ratio(cases.filter(({ counts }) => counts).length, cases.length);
}

/** Calculates each ratio of a quarter from the cases that fall within the quarter. */
export function quarterRecord(
  observedCases: readonly Observed[],
  quarter: Period,
): AssociationRecord['quarters'][number] {
  const inQuarter = observedCases.filter(({ at }) => isInPeriod(at, quarter));
  const ratios = Object.keys(quarterMeasures).map((name) => {
    const cases = inQuarter.filter((observation) => observation.of === name);
    return [name, calculateRatio(cases)];
  });
  return {
    startsAt: quarter.from,
    endsAt: quarter.until,
    ...(Object.fromEntries(ratios) as Record<Measure, Ratio | null>),
  };
}

/**
 * Calculates how many of the previous year's members came back in a year, and how many of those committed more money.
 * @param previousParticipants the members that fulfilled a joint action in the previous year
 */
export function yearRecord(
  previousParticipants: ReadonlySet<string>,
  stakes: readonly Stake[],
  [previousYear, year]: readonly [Period, Period],
): Pick<AssociationRecord, 'returning' | 'growingStakes'> {
  const stakesOfPreviousYear = sumStakesByMember(stakes, previousYear);
  const stakesOfYear = sumStakesByMember(stakes, year);
  const returnCases = [...previousParticipants].map((member) => ({
    counts: stakesOfYear.has(member),
    members: [member],
  }));
  const growthCases = [...stakesOfYear]
    .filter(([member]) => previousParticipants.has(member))
    .map(([member, stake]) => ({ counts: stake > (stakesOfPreviousYear.get(member) ?? 0), members: [member] }));
  return { returning: calculateRatio(returnCases), growingStakes: calculateRatio(growthCases) };
}

function sumStakesByMember(stakes: readonly Stake[], period: Period): Map<string, number> {
  const sums = new Map<string, number>();
  for (const { member, at, minor } of stakes) if (isInPeriod(at, period)) addTo(sums, member, minor);
  return sums;
}
