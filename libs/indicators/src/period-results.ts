// The results of a period: what was saved, who took part, and which commitments members kept.
import { Type, type Static } from '@sinclair/typebox';
import { orderBy } from 'es-toolkit';
import { described, earliest, groupBy, indexBy, instantSchema, named, nullable } from '@jointly/kernel';
import type { EnterpriseId, Instant } from '@jointly/kernel';
import { count, decimal, ratio, ratioShape } from './figure';
import type { Involvement } from './participation/involvement';
import type { Period } from './participation/membership';
import type { Obligation } from './reliability/obligations';
import {
  buildFunnel,
  buildMemberFigures,
  declineCountShape,
  countDeclines,
  funnelShape,
  declineReasonOf,
  countStepsPerAction,
  sumByMember,
} from './participation/participation';
import { listFulfilments } from './participation/participation-rate';
import { periodSavingsShape } from './savings/period-savings';
import { keptByKind, kindCountShape } from './reliability/record';
import { countedResults, calculateKeptRatio } from './reliability/results';
import { withoutUnearned } from './reliability/unearned';

const monthShape = named(
  'MonthResults',
  'One month of a period.',
  Type.Object({
    endsAt: described(instantSchema, 'The first moment after the month, or after the period.'),
    tookPart: described(count, 'The members that had met an obligation since the start of the period.'),
    kept: described(ratioShape, 'The commitments of this month that members met in full and on time.'),
  }),
);

const invitationFields = {
  enterpriseId: described(Type.String({ title: 'ID' }), 'The member, as the register lists it.'),
  invited: described(count, 'The joint actions of the period that it was invited to.'),
  responded: described(count, 'Those in which it answered, even if it declined.'),
};

const invitationsShape = named(
  'MemberInvitations',
  'How often a member was asked in a period, and answered.',
  Type.Object({ ...invitationFields }),
);

const inactiveShape = named(
  'InactiveMember',
  'A member that met no obligation in a period.',
  Type.Object({ ...invitationFields }),
);

/** The details beside the three figures of `ResultRow`. */
export const periodResultsShape = Type.Object({
  months: described(Type.Array(monthShape), 'Its months in the association’s time zone, the earliest first.'),
  savings: described(
    Type.Array(periodSavingsShape),
    'One entry for each basis, class and currency, the largest saving first. A bill with two baselines is in two entries, so don’t add them up: `total.saved` is the total.',
  ),
  hardShare: nullable(
    decimal,
    'Of what members spent in the association’s currency and compared with any baseline, the share with a hard one, from 0 to 1. Null if nothing was compared.',
  ),
  tookPart: described(
    ratioShape,
    'The enterprises that met at least one obligation in the period, on time or late, or took part in a recorded action, of these and of all others that were members at any time in it. `total.participants` counts those that did something, whether or not they have paid.',
  ),
  inactive: described(Type.Array(inactiveShape), 'The members of the period that met no obligation in it.'),
  invitations: described(Type.Array(invitationsShape), 'How often each member of the period was asked, and answered.'),
  funnel: described(
    funnelShape,
    'How far members got in the joint actions in which they were invited, answered, owed or paid in the period.',
  ),
  declined: described(
    Type.Array(declineCountShape),
    'Why members declined in the period, the most frequent reason first.',
  ),
  kept: described(
    ratioShape,
    'The commitments that members met in full and on time, as in `MemberRecord.kept`. Each counts on its due date, or now if it was met ahead of a due date in the future.',
  ),
  keptByKind: described(
    Type.Array(kindCountShape),
    'The commitments that were met in full and on time, for each kind.',
  ),
});
export type PeriodResults = Static<typeof periodResultsShape>;

export type ActionResults = ReturnType<typeof calculateActionResults>;

/**
 * Calculates what one joint action adds to the results of a period, apart from savings.
 * @param involvements what each enterprise did in the joint action; only those with something within the period
 * @param obligations at least the obligations that count in the period, and the bills for them
 * @param now the time of the association's last event. What is due later has no result yet.
 * @param asOf the time at which obligations are judged
 */
export function calculateActionResults(
  involvements: Involvement[],
  obligations: Obligation[],
  period: Period,
  now: Instant,
  asOf = earliest(now, period.until),
) {
  // A commitment counts in the period of its due date. One that is due in the future counts now, if it was met.
  // `withoutUnearned` removes the credit for some kept obligations, such as for a booking whose bill is overdue.
  const earnedObligations = withoutUnearned(obligations, asOf);
  const commitments = countedResults(earnedObligations, asOf)
    .map((commitment) => ({ ...commitment, at: earliest(commitment.dueAt, now) }))
    .filter(({ at }) => at >= period.from && at < period.until);
  return {
    steps: countStepsPerAction(involvements, asOf),
    declines: involvements.filter((involvement) => Boolean(declineReasonOf(involvement))),
    takingPart: listFulfilments(involvements, period),
    commitments,
  };
}

/**
 * Lists for each month how many enterprises have taken part since the start of the period, and which of the month's
 * commitments were kept. It also returns the participants and the commitments of the whole period.
 */
function summariseMonths(actions: readonly ActionResults[], monthEnds: readonly Instant[]) {
  // A time after the last month gets the empty key, which belongs to no month's row.
  const findMonthEnd = (at: Instant) => monthEnds.find((end) => at < end) ?? '';
  const fulfilments = actions.flatMap((action) => action.takingPart);
  const fulfilmentsByMonth = groupBy(fulfilments, ({ metAt }) => findMonthEnd(metAt));
  const commitments = actions.flatMap((action) => action.commitments);
  const commitmentsByMonth = groupBy(commitments, ({ at }) => findMonthEnd(at));

  const participants = new Set<EnterpriseId>();
  const months: PeriodResults['months'] = [];
  for (const endsAt of monthEnds) {
    for (const { enterprise } of fulfilmentsByMonth.get(endsAt) ?? []) participants.add(enterprise);
    months.push({
      endsAt,
      tookPart: participants.size,
      kept: calculateKeptRatio(commitmentsByMonth.get(endsAt) ?? []),
    });
  }
  return { months, participants, commitments };
}

/**
 * Adds up the results of all joint actions in a period, apart from savings.
 * @param monthEnds the first moment after each month. The last one ends the period.
 */
export function calculatePeriodParticipation(
  actions: readonly ActionResults[],
  monthEnds: readonly Instant[],
  members: readonly EnterpriseId[],
): Omit<PeriodResults, 'savings' | 'hardShare'> {
  const stepsInActions = actions.flatMap(({ steps }) => steps);
  const memberFigures = buildMemberFigures(sumByMember(stepsInActions));
  const declined = countDeclines(actions.flatMap(({ declines }) => declines));
  const stepsByMember = indexBy(memberFigures, 'enterpriseId');
  const { months, participants, commitments } = summariseMonths(actions, monthEnds);
  const possibleParticipants = new Set([...members, ...participants]);
  const inactiveMembers = members.filter((id) => !participants.has(id));
  const findSteps = (enterpriseId: EnterpriseId) =>
    stepsByMember.get(enterpriseId) ?? { enterpriseId, invited: 0, responded: 0 };
  return {
    months,
    tookPart: ratio(participants.size, possibleParticipants.size),
    inactive: inactiveMembers.map(findSteps),
    invitations: members.map(findSteps),
    funnel: buildFunnel(memberFigures),
    declined: orderBy(declined, ['count'], ['desc']),
    kept: calculateKeptRatio(commitments),
    keptByKind: keptByKind(commitments),
  };
}
