import type { EnterpriseId } from '@jointly/kernel';
import { ratio, type Ratio } from '../figure';
import { eligibleIn, type MembershipState, type Period } from './membership';
import { type Involvement, type ParticipationState, dutiesOfTakingPart } from './involvement';

/**
 * Who fulfilled an obligation within a period, and when. An invitation, a promise, a withdrawal or a fee does not count.
 */
export const takingPartIn = (involvements: readonly Involvement[], { from, until }: Period) =>
  involvements.flatMap((involvement) =>
    dutiesOfTakingPart(involvement).flatMap(({ metAt }) =>
      metAt !== null && metAt >= from && metAt < until ? { enterprise: involvement.enterprise, metAt } : [],
    ),
  );

export const participantsIn = (state: ParticipationState, period: Period): ReadonlySet<EnterpriseId> =>
  new Set(takingPartIn(Object.values(state), period).map(({ enterprise }) => enterprise));

/**
 * The share of participants among the enterprises that were members for at least `minimumMembershipShare` of the period
 * (half, unless the association sets another share). The rate is measured against members, not against invited
 * enterprises, so that more invitations do not lower it.
 * @param participants those of the same period
 */
export function participationRate(
  participants: ReadonlySet<EnterpriseId>,
  memberships: MembershipState,
  period: Period,
  rules: { readonly minimumMembershipShare: string },
): Ratio {
  const eligible = eligibleIn(memberships, period, rules.minimumMembershipShare);
  return ratio(eligible.filter((one) => participants.has(one)).length, eligible.length);
}
