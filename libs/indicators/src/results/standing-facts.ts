import { clamp } from 'es-toolkit';
import {
  getOrAdd,
  groupBy,
  latest,
  orThrow,
  sumMinor,
  type ActionRef,
  type Instant,
  type ResultFact,
} from '@jointly/kernel';

// Looks up the facts from which a joint action's results are computed. Each fact says how something stands, such as a
// member's bill. A later fact about the same thing replaces it. The facts that remain are the "standing" facts.

type Name = ResultFact['fact'];
export type FactNamed<Wanted extends Name> = Extract<ResultFact, { readonly fact: Wanted }>;

/** What a fact is about: a member, a part such as a booking, or both. With neither, it is the whole joint action. */
interface Place {
  readonly enterprise?: string | undefined;
  readonly action?: { readonly part?: string | undefined };
}

export const placeKey = ({ enterprise = '', action }: Place): string => `${enterprise}/${action?.part ?? ''}`;

/** Like `placeKey`, but it builds no new text for the usual place, which has no part. */
const slotKey = (place: Place): string => (place.action?.part ? placeKey(place) : (place.enterprise ?? ''));

/** Returns the key by which a fact replaces an earlier fact of the same joint action. */
export const standingKey = (fact: ResultFact): string =>
  `${fact.fact}/${placeKey(fact)}/${'id' in fact ? fact.id : ''}`;

/** The facts about one joint action that no later fact has replaced. */
export class StandingFacts {
  readonly all: readonly ResultFact[];
  private readonly byName: ReadonlyMap<string, readonly ResultFact[]>;
  private readonly byNameAndPlace = new Map<Name, ReadonlyMap<string, readonly ResultFact[]>>();

  /** @param recorded in the order of their recording */
  constructor(recorded: readonly ResultFact[]) {
    const latestFacts = new Map(recorded.map((fact) => [standingKey(fact), fact]));
    this.all = [...latestFacts.values()];
    this.byName = groupBy(this.all, ({ fact }) => fact);
  }

  /** The joint action as a whole. */
  get action(): ActionRef {
    const { kind, id } = orThrow(this.all[0], 'a fact of the joint action').action;
    return { kind, id };
  }

  /** Returns these facts with further ones, which may replace some. */
  with(further: readonly ResultFact[]): StandingFacts {
    return further.length === 0 ? this : new StandingFacts([...this.all, ...further]);
  }

  /** Returns all facts of this name. */
  named<Wanted extends Name>(name: Wanted): readonly FactNamed<Wanted>[] {
    return (this.byName.get(name) ?? []) as readonly FactNamed<Wanted>[];
  }

  /** Returns the facts of this name about exactly this place. */
  about<Wanted extends Name>(place: Place, name: Wanted): readonly FactNamed<Wanted>[] {
    const facts = this.byName.get(name);
    const byPlace = facts && getOrAdd(this.byNameAndPlace, name, () => groupBy(facts, slotKey));
    return (byPlace?.get(slotKey(place)) ?? []) as readonly FactNamed<Wanted>[];
  }

  /**
   * Returns the part of the reductions by disputes that only lowered a prepayment which no bill has used. The member
   * would get that money back anyway, so this part must change no result. With a reduction of 50 and an unused
   * prepayment of 30, it is 30.
   */
  unbilledReduction(place: Place): number {
    const reduction = -sumMinor(this.about(place, 'disputed'));
    const unusedPrepayment = sumMinor(this.about(place, 'prepaid'));
    return clamp(reduction, 0, unusedPrepayment);
  }

  /**
   * Returns the time at which a fact counts in the results. That is the member's last delivery or use. Without one, it
   * is the time at which the goods arrived or the campaign ended. Without that too, it is the fact's own time.
   */
  dateOf(fact: Place & { readonly at: Instant }): Instant {
    const times = this.about(fact, 'tookPart')[0]?.times ?? [];
    if (times.length > 0) return times.reduce(latest);
    const wholeAction: Place = {};
    return this.about(wholeAction, 'happened')[0]?.at ?? fact.at;
  }
}
