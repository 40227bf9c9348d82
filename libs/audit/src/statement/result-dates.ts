// Finds the days on which a change counts in the results, so that it can be assigned to a year. A fact is what an event
// means for the results of a joint action, and its field `fact` names its type. A later fact replaces an earlier one
// with the same `standingKey`. The standing facts are those that were not replaced.
import { isEqual, xor } from 'es-toolkit';
import { StandingFacts, standingKey } from '@jointly/indicators';
import { getOrAdd, type Instant, type ResultFact } from '@jointly/kernel';

/** A fact, with the one that it replaced. */
export interface FactChange {
  readonly fact: ResultFact;
  readonly former: ResultFact | undefined;
}

/** Whether the fact says something new about savings. That a member's bill was paid does not. */
export function changesSavings({ fact, former }: FactChange): boolean {
  if (fact.fact !== 'item') return !isEqual(fact, former);
  const isBill = fact.heading === 'billed' || fact.heading === 'earned';
  return isBill && !isEqual({ ...fact, open: 0 }, { ...former, open: 0 });
}

/** Tells on which days facts count in the results, as the joint actions stand now. */
export class ResultDates {
  private readonly factsByAction = new Map<string, Map<string, ResultFact>>();
  private readonly standing = new Map<string, StandingFacts>();
  /** The last use of a machine on each monthly invoice. */
  private readonly invoicedUses = new Map<string | undefined, ResultFact>();

  take(fact: ResultFact): FactChange {
    const facts = getOrAdd(this.factsByAction, fact.action.id, () => new Map<string, ResultFact>());
    const former = facts.get(standingKey(fact));
    facts.set(standingKey(fact), fact);
    this.standing.delete(fact.action.id);
    if (fact.fact === 'invoiced') this.invoicedUses.set(fact.invoice, fact);
    return { fact, former };
  }

  /** When the goods arrived or the campaign ended. A machine has no such day. */
  findDayOfAction(actionId: string): Instant | undefined {
    return this.getStanding(actionId).named('happened')[0]?.at;
  }

  /** Lists the days whose results the change concerns. A correction of a date concerns the old day and the new one. */
  listDays({ fact, former }: FactChange, recordedAt: Instant): Instant[] {
    if (fact.fact === 'tookPart') return xor(fact.times, former?.fact === 'tookPart' ? former.times : []);
    if (fact.fact === 'happened') return former?.fact === 'happened' ? [fact.at, former.at] : [fact.at];
    // `dateOf` picks the member's last delivery or use, or else the day of the action, or else the given `at`.
    const standing = this.getStanding(fact.action.id);
    const concernsAllSellers = fact.fact === 'proceeds' || fact.fact === 'owedByBuyer';
    if (concernsAllSellers)
      return standing.named('tookPart').map((deed) => standing.dateOf({ ...deed, at: recordedAt }));
    // A fact about a machine's monthly invoice is dated by the last use on that invoice.
    const datingFact = this.invoicedUses.get(fact.action.part) ?? fact;
    return [standing.dateOf({ at: recordedAt, ...datingFact })];
  }

  private getStanding(actionId: string): StandingFacts {
    const facts = this.factsByAction.get(actionId)?.values() ?? [];
    return getOrAdd(this.standing, actionId, () => new StandingFacts([...facts]));
  }
}
