import { clamp } from 'es-toolkit';
import { groupBy, latest, sumMinor, type Instant, type ResultFact } from '@jointly/kernel';

type Name = ResultFact['fact'];
export type FactNamed<Wanted extends Name> = Extract<ResultFact, { readonly fact: Wanted }>;

/** What a fact is about: a member, a part such as a booking, or both. With neither, it is the whole joint action. */
interface Place {
  readonly enterprise?: string | undefined;
  readonly action?: { readonly part?: string | undefined };
}

export const placeKey = ({ enterprise = '', action }: Place): string => `${enterprise}/${action?.part ?? ''}`;

/** Facts of one name about one place share a slot. */
const slotKey = (fact: ResultFact): string => `${fact.fact}/${placeKey(fact)}`;

/** A fact replaces the earlier one of its joint action that has the same key. */
export const standingKey = (fact: ResultFact): string => `${slotKey(fact)}/${'id' in fact ? fact.id : ''}`;

/** The facts about one joint action that no later fact has replaced. */
export class StandingFacts {
  private readonly facts: readonly ResultFact[];
  private readonly bySlot: ReadonlyMap<string, readonly ResultFact[]>;

  /** @param recorded in the order of their recording */
  constructor(recorded: readonly ResultFact[]) {
    const latestFacts = new Map(recorded.map((fact) => [standingKey(fact), fact]));
    this.facts = [...latestFacts.values()];
    this.bySlot = groupBy(this.facts, slotKey);
  }

  /** Returns all facts of this name. */
  named<Wanted extends Name>(name: Wanted): FactNamed<Wanted>[] {
    return this.facts.filter((fact): fact is FactNamed<Wanted> => fact.fact === name);
  }

  /** Returns the facts of this name about exactly this place. */
  about<Wanted extends Name>(place: Place, name: Wanted): readonly FactNamed<Wanted>[] {
    return (this.bySlot.get(`${name}/${placeKey(place)}`) ?? []) as readonly FactNamed<Wanted>[];
  }

  /**
   * What disputes took off a prepayment beyond the bill. The member would get it back anyway, so it changes no result.
   */
  unbilledReduction(place: Place): number {
    const reduction = -sumMinor(this.about(place, 'disputed'));
    const prepaid = sumMinor(this.about(place, 'prepaid'));
    return clamp(reduction, 0, prepaid);
  }

  /**
   * When a fact counts: at the member's last delivery or use, or when the joint action happened, or else at its own
   * time.
   */
  dateOf(fact: Place & { readonly at: Instant }): Instant {
    const times = this.about(fact, 'tookPart')[0]?.times ?? [];
    if (times.length > 0) return times.reduce(latest);
    const wholeAction: Place = {};
    return this.about(wholeAction, 'happened')[0]?.at ?? fact.at;
  }
}
