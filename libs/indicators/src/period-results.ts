// The results of a period: what was saved, who took part, and which commitments members kept.
import { Type, type Static } from '@sinclair/typebox';
import { orderBy } from 'es-toolkit';
import { described, earliest, groupBy, indexBy, instantSchema, named, nullable } from '@jointly/kernel';
import type { Currency, EnterpriseId, Fact, Instant } from '@jointly/kernel';
import { count, decimal, ratio, ratioShape } from './figure';
import { noteInvolvement, type ParticipationState } from './participation/involvement';
import type { Period } from './participation/membership';
import { noteObligation, type Obligation, type Obligations } from './reliability/obligations';
import { declineCountShape, funnelShape, participation } from './participation/participation';
import { participantsIn } from './participation/participation-rate';
import { hardShare, periodSavings, periodSavingsShape, SavingChanges } from './savings/period-savings';
import { keptByKind, kindCountShape } from './reliability/record';
import { keptOf } from './reliability/results';
import { withoutUnearned } from './reliability/unearned';
import { mergeStates, actionKey } from './scope';

const monthShape = named(
  'MonthResults',
  'One month of a period.',
  Type.Object({
    endsAt: described(instantSchema, 'The first moment after the month, or after the period.'),
    tookPart: described(count, 'The members that had taken part since the start of the period.'),
    kept: described(ratioShape, 'The commitments of this month that members met in full and on time.'),
  }),
);

const inactiveShape = named(
  'InactiveMember',
  'A member that met no obligation in a period.',
  Type.Object({
    enterpriseId: described(Type.String({ title: 'ID' }), 'The member that did not take part.'),
    invited: described(count, 'The joint actions of the period that it was invited to.'),
    responded: described(count, 'Those in which it answered, even if it declined.'),
  }),
);

export const periodResultsShape = named(
  'PeriodResults',
  'What joint actions achieved in a period, by what had been recorded until its end.',
  Type.Object({
    months: described(Type.Array(monthShape), 'Its months in the association’s time zone, the earliest first.'),
    savings: described(
      Type.Array(periodSavingsShape),
      'One entry for each basis, class and currency, the largest saving first.',
    ),
    hardShare: nullable(
      decimal,
      'Of what members spent in the association’s currency and compared with any baseline, the share with a hard one, from 0 to 1. Null if nothing was compared.',
    ),
    tookPart: described(
      ratioShape,
      'The enterprises that met at least one obligation in the period, on time or late, of these and of all other members at its end.',
    ),
    inactive: described(Type.Array(inactiveShape), 'The members at its end that did not take part in it.'),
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
    keptByKind: described(Type.Array(kindCountShape), 'The same for each kind of commitment.'),
  }),
);
export type PeriodResults = Static<typeof periodResultsShape>;

interface Asked {
  /** The first moment after each month. The last one ends the period. */
  readonly monthEnds: readonly Instant[];
  /** The time of the association's last event. What is due later has no result yet. */
  readonly asOf: Instant;
  readonly currency: Currency;
  /** The members at the end of the period. */
  readonly members: readonly EnterpriseId[];
}

/** Folds an association's facts, from the first one on, into the results of a period. */
export class PeriodFold {
  private readonly savings = new SavingChanges();
  // Both are kept for each member's part in a joint action, so that a fact copies only a small state.
  private readonly involvements = new Map<string, ParticipationState>();
  private readonly obligations = new Map<string, Obligations>();
  /** The parts in which something happened within the period. */
  private readonly active = new Set<string>();

  constructor(private readonly period: Period) {}

  take(fact: Fact & { readonly recordedAt: Instant }): void {
    if (!('enterprise' in fact) || fact.recordedAt >= this.period.until) return;
    this.savings.take(fact);
    const part = `${actionKey(fact.action)}/${fact.enterprise}`;
    if ('obligation' in fact) this.obligations.set(part, noteObligation(this.obligations.get(part) ?? {}, fact));
    const before = this.involvements.get(part) ?? {};
    const after = noteInvolvement(before, fact);
    // `noteInvolvement` returns the same object for a fact that says nothing about taking part.
    if (after === before) return;
    this.involvements.set(part, after);
    if (fact.recordedAt >= this.period.from) this.active.add(part);
  }

  results({ monthEnds, currency, members, ...asked }: Asked): PeriodResults {
    const { from, until } = this.period;
    const asOf = earliest(asked.asOf, until);
    const changes = this.savings.all.filter(({ recordedAt }) => recordedAt >= from);
    const involvements = mergeStates([...this.active].map((part) => this.involvements.get(part)!));
    const { funnel, declined, members: steps } = participation.view(involvements, asOf);
    const stepsByMember = indexBy(steps, 'enterpriseId');
    const participants = participantsIn(involvements, this.period);
    // A commitment counts in the period of its due date. One that is due in the future counts now, if it was met.
    const countingTime = ({ dueAt }: Obligation): Instant => earliest(dueAt, asked.asOf);
    const obligations = [...this.obligations.values()].flatMap((part) => Object.values(part));
    const commitments = withoutUnearned(obligations, asOf).filter(
      (one) => countingTime(one) >= from && countingTime(one) < until,
    );
    const byMonth = groupBy(commitments, (one) => monthEnds.find((end) => countingTime(one) < end)!);
    return {
      months: monthEnds.map((endsAt) => ({
        endsAt,
        tookPart: participantsIn(involvements, { from, until: endsAt }).size,
        kept: keptOf(byMonth.get(endsAt) ?? [], asOf),
      })),
      savings: periodSavings(changes, monthEnds),
      hardShare: hardShare(changes, currency),
      tookPart: ratio(participants.size, new Set([...members, ...participants]).size),
      inactive: members
        .filter((id) => !participants.has(id))
        .map((enterpriseId) => stepsByMember.get(enterpriseId) ?? { enterpriseId, invited: 0, responded: 0 }),
      funnel,
      declined: orderBy(declined, ['count'], ['desc']),
      kept: keptOf(commitments, asOf),
      keptByKind: keptByKind(commitments, asOf),
    };
  }
}
