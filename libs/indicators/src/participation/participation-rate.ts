import type { EnterpriseId } from '@jointly/kernel';
import { ratio, type Ratio } from '../figure';
import { eligibleIn, type MembershipState, type Period } from './membership';
import { type ParticipationState, dutiesOfTakingPart } from './involvement';

/**
 * The enterprises that fulfilled an obligation within a period. An invitation, a promise, a withdrawal or a fee does
 * not count.
 */
export const participantsIn = (state: ParticipationState, period: Period): ReadonlySet<EnterpriseId> =>
  new Set(
    Object.values(state)
      .filter((one) =>
        dutiesOfTakingPart(one).some(({ metAt }) => metAt !== null && metAt >= period.from && metAt < period.until),
      )
      .map(({ enterprise }) => enterprise),
  );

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
