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
  /** True while the entry is joined to another entry of the same enterprise. */
  readonly isDuplicate?: boolean;
}

export type MembershipState = Readonly<Record<EnterpriseId, readonly MembershipSpan[]>>;

/** A period includes `from` and excludes `until`. */
export interface Period {
  readonly from: Instant;
  readonly until: Instant;
}

/**
 * Folds a fact into the record of who was a member when. Rates of participation need that record. Earlier memberships
 * are kept when an enterprise leaves and comes back.
 */
export function noteMembership(state: MembershipState, fact: Fact): MembershipState {
  if (fact.fact === 'duplicate') return markDuplicate(state, fact.enterprise, fact.isJoined);
  if (fact.fact !== 'membership') return state;
  const spans = state[fact.enterprise] ?? [];
  const latestSpan = spans.at(-1);
  const isMember = latestSpan !== undefined && latestSpan.until === null;
  if (isMember === fact.active) return state;
  const updatedSpans = isMember
    ? [...spans.slice(0, -1), { from: latestSpan.from, until: fact.occurredAt }]
    : [...spans, { from: fact.occurredAt, until: null }];
  return { ...state, [fact.enterprise]: updatedSpans };
}

function markDuplicate(state: MembershipState, enterprise: EnterpriseId, isDuplicate: boolean): MembershipState {
  const spans = state[enterprise];
  return spans ? { ...state, [enterprise]: spans.map((span) => ({ ...span, isDuplicate })) } : state;
}

export const wasMemberDuring = (span: MembershipSpan, period: Period): boolean =>
  !span.isDuplicate && latest(span.from, period.from) < earliest(span.until ?? period.until, period.until);

/** Lists the enterprises that were members at any time in a period. */
export function membersDuring(state: MembershipState, period: Period): EnterpriseId[] {
  return Object.entries(state)
    .filter(([, spans]) => spans.some((span) => wasMemberDuring(span, period)))
    .map(([enterprise]) => enterprise as EnterpriseId);
}

/** Lists the enterprises that were members for at least `minimumShare` (a decimal, 0 to 1) of a period. */
export function listEligibleMembers(state: MembershipState, period: Period, minimumShare: string): EnterpriseId[] {
  const eligibleMembers: EnterpriseId[] = [];
  for (const [enterprise, spans] of Object.entries(state)) {
    const memberMs = sumBy(spans, (span) => overlapMs(span, period));
    if (memberMs === 0) continue;
    const requiredMs = new Decimal(minimumShare).times(durationMs(period));
    if (new Decimal(memberMs).gte(requiredMs)) eligibleMembers.push(enterprise as EnterpriseId);
  }
  return eligibleMembers;
}

const durationMs = ({ from, until }: Period): number => millisecondsBetween(from, until);

/** For how many milliseconds of the period the membership lasted. */
function overlapMs(span: MembershipSpan, period: Period): number {
  const from = latest(span.from, period.from);
  const until = earliest(span.until ?? period.until, period.until);
  return Math.max(0, durationMs({ from, until }));
}
