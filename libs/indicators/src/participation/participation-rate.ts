import type { EnterpriseId, Instant } from '@jointly/kernel';
import { ratio, type Ratio } from '../figure';
import { listEligibleMembers, type MembershipState, type Period } from './membership';
import { type Involvement, type ParticipationState, listQualifyingDuties } from './involvement';

/** An enterprise met one of its obligations at this time, or took part in a recorded action. */
interface Fulfilment {
  readonly enterprise: EnterpriseId;
  readonly metAt: Instant;
}

/** Lists who met an obligation within a period, and when. A fee for staying away does not count. */
export function listFulfilments(involvements: readonly Involvement[], { from, until }: Period): Fulfilment[] {
  const fulfilments: Fulfilment[] = [];
  for (const involvement of involvements) {
    const times = involvement.recordedDays ?? listQualifyingDuties(involvement).map(({ metAt }) => metAt);
    for (const metAt of times) {
      const isMetInPeriod = metAt !== null && metAt >= from && metAt < until;
      if (isMetInPeriod) fulfilments.push({ enterprise: involvement.enterprise, metAt });
    }
  }
  return fulfilments;
}

export const findPeriodParticipants = (state: ParticipationState, period: Period): ReadonlySet<EnterpriseId> =>
  new Set(listFulfilments(Object.values(state), period).map(({ enterprise }) => enterprise));

/**
 * The share of participants among the enterprises that were members for at least `minimumMembershipShare` of the period
 * (half, unless the association sets another share). The rate is measured against members, not against invited
 * enterprises, so that more invitations do not lower it.
 * @param participants the enterprises that met an obligation in the same period
 */
export function participationRate(
  participants: ReadonlySet<EnterpriseId>,
  memberships: MembershipState,
  period: Period,
  rules: { readonly minimumMembershipShare: string },
): Ratio {
  const eligibleMembers = listEligibleMembers(memberships, period, rules.minimumMembershipShare);
  return ratio(eligibleMembers.filter((enterprise) => participants.has(enterprise)).length, eligibleMembers.length);
}
