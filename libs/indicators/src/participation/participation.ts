import { Type, type Static } from '@sinclair/typebox';
import { sortBy, sumBy } from 'es-toolkit';
import { described, groupBy, named, orThrow, type EnterpriseId, type Instant } from '@jointly/kernel';
import { computed, count, enterpriseId, ratio, ratioShape, type FigureOf } from '../figure';
import type { Indicator } from '../indicator';
import { addCounts, type Counts } from './count-timeline';
import { countActions, noteInvolvement, type Involvement, type ParticipationState } from './involvement';
import { countInvolvement, deriveSteps, nameSteps } from './steps';

// The participation figure counts how far enterprises get in joint actions, in four steps: invited, responded,
// committed and fulfilled. It is computed from involvements. An involvement holds what one enterprise did in one joint
// action, or in one part of it such as a booking.

/**
 * A later step implies the earlier ones: an enterprise that took part without an invitation counts as invited, and one
 * that committed has responded. Declining is a response. A withdrawn commitment does not count as a commitment.
 */
export const funnelShape = named(
  'Funnel',
  'How many distinct enterprises got how far, each step out of the one before.',
  Type.Object({
    invited: described(count, 'Invited, or came by themselves.'),
    responded: described(ratioShape, 'Of those invited, answered.'),
    committed: described(ratioShape, 'Of those that answered, committed.'),
    fulfilled: described(
      ratioShape,
      'Of those that committed, met every obligation in an action that had come due and was not excused, at least one. It counts enterprises and allows lateness, whereas `kept` counts commitments that were met on time.',
    ),
  }),
);
type Funnel = Static<typeof funnelShape>;

export const memberParticipationShape = named(
  'MemberParticipation',
  'One enterprise’s part in joint actions: in how many it got how far.',
  Type.Object({
    enterpriseId,
    invited: described(count, 'Invited to so many.'),
    responded: described(count, 'Answered in so many.'),
    committed: described(count, 'Committed in so many.'),
    tookPart: described(
      count,
      'Met at least one obligation in so many, on time or late, or has a row in their record. A promise alone is not enough. `ResultRow.actions` counts those in which it did something.',
    ),
    fulfilled: described(count, 'Met every obligation in so many.'),
    obligations: described(
      ratioShape,
      'Obligations met, of those due by now, or met or missed before; those excused count neither way.',
    ),
    paymentsOnTime: described(
      ratioShape,
      'Payments made in full by their due date, of those due by now or made before; those excused count neither way.',
    ),
  }),
);
type MemberParticipation = Static<typeof memberParticipationShape>;

export const declineCountShape = named(
  'DeclineCount',
  'How often an invitation was declined for one reason.',
  Type.Object({
    reason: described(Type.String(), 'One value of the enum `DeclineReason`, as text.'),
    count: described(count, 'So often.'),
  }),
);

export const participationShape = named(
  'Participation',
  'Who takes part, and how far.',
  Type.Object({
    actions: described(count, 'Joint actions that anybody was asked to, and those that were recorded afterwards.'),
    funnel: described(funnelShape, 'From invitations to what was kept.'),
    declined: described(Type.Array(declineCountShape), 'Why invitations were declined.'),
    obligations: described(
      ratioShape,
      'Obligations that they met, of those due by now, or met or missed before, as for each member. One that was met late, within its grace period, counts here and not in `kept`: 208 of 209 can stand beside 193 kept.',
    ),
    members: described(Type.Array(memberParticipationShape), 'By enterprise; those whose figures the viewer may see.'),
    ...computed,
  }),
);
export type Participation = FigureOf<typeof participationShape>;

/** How many take part, and how far they get: invited, responded, committed, fulfilled. */
export const participation: Indicator<ParticipationState, void, Participation> = {
  name: 'participation',
  formulaVersion: 9,
  initial: {},

  evolve: noteInvolvement,
  view(state, asOf) {
    const involvements = Object.values(state);
    const actions = countActions(involvements);
    const members = sumByMember(countStepsPerAction(involvements, asOf));
    return buildParticipationFigure({ actions, declined: countDeclines(involvements), members }, asOf);
  },
};

/** How far one enterprise got in one joint action. */
interface StepsInAction {
  readonly enterprise: EnterpriseId;
  readonly steps: Counts;
}

/**
 * Counts the steps of each enterprise in each joint action. A shared asset has one involvement for each booking. All
 * involvements of an enterprise in the action count together, so ten bookings of one machine are one participation.
 */
export function countStepsPerAction(involvements: readonly Involvement[], asOf: Instant): StepsInAction[] {
  const involvementsByActionAndEnterprise = groupBy(
    involvements,
    ({ action, enterprise }) => `${action.id}/${enterprise}`,
  );
  return [...involvementsByActionAndEnterprise.values()].map((group) => {
    const { enterprise } = orThrow(group[0], 'the first piece of a group');
    const sums = group
      .map((involvement) => countInvolvement(involvement, asOf))
      .reduce((sum, counts) => addCounts(sum, counts));
    // `Counts` is a list of numbers with fixed places, which `nameSteps` names. `deriveSteps` turns each step into 1 if
    // it was reached or else 0, and keeps the numbers of obligations and payments.
    return { enterprise, steps: deriveSteps(sums) };
  });
}

/** Adds up the steps of each enterprise over all joint actions. */
export function sumByMember(stepsInActions: readonly StepsInAction[]): Map<EnterpriseId, Counts> {
  const members = new Map<EnterpriseId, Counts>();
  for (const { enterprise, steps } of stepsInActions) {
    members.set(enterprise, addCounts(members.get(enterprise) ?? [], steps));
  }
  return members;
}

/** Counts how often invitations were declined for each reason. The reasons are in the order of their first use. */
export function countDeclines(involvements: Iterable<Involvement>): Participation['declined'] {
  // `groupBy` needs a string, so the involvements without a decline are grouped under the empty key.
  const notDeclined = '';
  const byReason = groupBy(involvements, (involvement) => declineReasonOf(involvement) ?? notDeclined);
  return [...byReason]
    .filter(([reason]) => reason !== notDeclined)
    .map(([reason, declines]) => ({ reason, count: declines.length }));
}

/** Why the invitation was declined; null if it was not. An empty reason means that none was given. */
export const declineReasonOf = ({ declineReason }: Involvement): string | null =>
  declineReason === '' ? 'NONE_GIVEN' : declineReason;

/** What the figure is computed from. `members` has the steps of each enterprise, added up over its joint actions. */
export interface ParticipationTotals extends Pick<Participation, 'actions' | 'declined'> {
  readonly members: ReadonlyMap<EnterpriseId, Counts>;
}

export function buildParticipationFigure({ members, ...totals }: ParticipationTotals, asOf: Instant): Participation {
  const memberFigures = buildMemberFigures(members);
  const met = sumBy(memberFigures, ({ obligations }) => obligations.k);
  const due = sumBy(memberFigures, ({ obligations }) => obligations.n);
  return {
    ...totals,
    funnel: buildFunnel(memberFigures),
    obligations: ratio(met, due),
    members: memberFigures,
    asOf,
    formulaVersion: participation.formulaVersion,
  };
}

/** Lists the enterprises that are involved in any joint action, in the order of their ids. */
export function buildMemberFigures(members: ReadonlyMap<EnterpriseId, Counts>): MemberParticipation[] {
  const figures = [...members].map(([id, counts]) => toMemberParticipation(id, counts));
  const involvedMembers = figures.filter(({ invited, tookPart }) => invited + tookPart > 0);
  return sortBy(involvedMembers, ['enterpriseId']);
}

/** Counts the enterprises that reached each step in at least one joint action. */
export function buildFunnel(members: readonly MemberParticipation[]): Funnel {
  const countReaching = (step: 'invited' | 'responded' | 'committed' | 'fulfilled') =>
    members.filter((member) => member[step] > 0).length;
  return {
    invited: countReaching('invited'),
    responded: ratio(countReaching('responded'), countReaching('invited')),
    committed: ratio(countReaching('committed'), countReaching('responded')),
    fulfilled: ratio(countReaching('fulfilled'), countReaching('committed')),
  };
}

function toMemberParticipation(id: EnterpriseId, counts: Counts): MemberParticipation {
  const { invited, responded, committed, tookPart, fulfilled, due, met, payments, onTime } = nameSteps(counts);
  const obligations = ratio(met, due);
  return {
    enterpriseId: id,
    invited,
    responded,
    committed,
    tookPart,
    fulfilled,
    obligations,
    paymentsOnTime: ratio(onTime, payments),
  };
}
