import { sumBy } from 'es-toolkit';
import {
  Decimal,
  earliest,
  latest,
  millisecondsBetween,
  type EnterpriseId,
  type Fact,
  type Instant,
} from '@jointly/kernel';

/** A membership from `from` until before `until`, which is null while it lasts. */
interface MembershipSpan {
  readonly from: Instant;
  readonly until: Instant | null;
}

export type MembershipState = Readonly<Record<EnterpriseId, readonly MembershipSpan[]>>;

/** From `from` until before `until`. */
export interface Period {
  readonly from: Instant;
  readonly until: Instant;
}

/**
 * Notes who was a member and when, since rates are measured against the members. Earlier memberships are kept when an
 * enterprise leaves and comes back.
 */
export function noteMembership(state: MembershipState, fact: Fact): MembershipState {
  if (fact.fact !== 'membership') return state;
  const spans = state[fact.enterprise] ?? [];
  const latestSpan = spans.at(-1);
  const isMember = latestSpan !== undefined && latestSpan.until === null;
  if (isMember === fact.active) return state;
  const next = isMember
    ? [...spans.slice(0, -1), { from: latestSpan.from, until: fact.occurredAt }]
    : [...spans, { from: fact.occurredAt, until: null }];
  return { ...state, [fact.enterprise]: next };
}

/** The enterprises that were members just before a moment. */
export const membersBefore = (state: MembershipState, end: Instant): EnterpriseId[] =>
  Object.entries(state).flatMap(([enterprise, spans]) =>
    spans.some(({ from, until }) => from < end && (until === null || until >= end)) ? (enterprise as EnterpriseId) : [],
  );

/** The enterprises that were members for at least `minimumShare` (a decimal, 0 to 1) of a period. */
export const eligibleIn = (state: MembershipState, period: Period, minimumShare: string): EnterpriseId[] =>
  (Object.keys(state) as EnterpriseId[]).filter((enterprise) => {
    const memberTime = sumBy(state[enterprise]!, (span) => overlapMs(span, period));
    return memberTime > 0 && new Decimal(memberTime).gte(new Decimal(minimumShare).times(durationMs(period)));
  });

const durationMs = ({ from, until }: Period): number => millisecondsBetween(from, until);

const overlapMs = (span: MembershipSpan, { from, until }: Period): number =>
  Math.max(0, durationMs({ from: latest(span.from, from), until: earliest(span.until ?? until, until) }));
