// Keeps the facts of an association by the number of their event, so that any day is found without reading the log
// again. A fact is what an event means for savings, participation or trust.
// `upTo` is always the number of the last event that counts, and `Versions` is a list of values by the number of their
// event.
import {
  findEarlierStarts,
  folds,
  followStock,
  idOfPart,
  linesOfFacts,
  listStandingParts,
  withEarlierStarts,
  type MembershipState,
  type RecordedDays,
  type ReliabilityState,
  type ResultLine,
} from '@jointly/indicators';
import { getOrAdd, type ActionRef, type Fact, type Instant, type ResultFact } from '@jointly/kernel';
import type { Opening } from '../period/opening';
import { Versions } from './versions';

/** Whose figures are meant. Without either id, those of the association. */
export interface Subject {
  readonly memberId?: string | undefined;
  readonly actionId?: string | undefined;
}

/** Says that an event bears on the figures of a joint action, or on one member's part in it. */
export interface Mention {
  readonly action: ActionRef;
  readonly memberId: string | undefined;
  /** The id of a commitment, if the event is about one. */
  readonly lineId?: string;
}

export class TimelineFacts {
  readonly mentions = new Versions<Mention>();
  private readonly resultsByAction = new Map<string, Versions<ResultFact>>();
  /** The facts about goods in stock. They are kept apart too, since one joint action can use the stock of another. */
  private readonly stock = new Versions<ResultFact>();
  /** A "part" is a member's commitments in one joint action. This has each state that a part had, by `idOfPart`. */
  private readonly parts = new Map<string, Versions<ReliabilityState>>();
  private readonly memberships = new Versions<Fact>();
  /** The days of actions that were recorded afterwards. They can show that a membership began earlier. */
  private readonly recordedDays = new Versions<RecordedDays>();
  /** The lines of each joint action as they were last calculated. Most are the same on the next day that is shown. */
  private readonly lastLines = new Map<string, { readonly key: string; readonly lines: readonly ResultLine[] }>();
  private sortedParts: {
    memberId?: string | undefined;
    actionId?: string | undefined;
    states: Versions<ReliabilityState>;
  }[] = [];
  /** The version of the formula that the export of a period states. Without it, the latest one applies. */
  private resultsVersion: number | undefined;

  /** Starts from the values that the export of a period has in place of earlier events. */
  open({ facts, obligations, resultsVersion }: Opening): void {
    this.resultsVersion = resultsVersion;
    for (const fact of facts) this.addResult(0, fact);
    for (const [id, state] of Object.entries(obligations)) this.findPart(id).add(0, state);
  }

  addResult(sequence: number, fact: ResultFact): void {
    getOrAdd(this.resultsByAction, fact.action.id, () => new Versions()).add(sequence, fact);
    if (fact.fact === 'stock') this.stock.add(sequence, fact);
    this.mentions.add(sequence, { action: fact.action, memberId: fact.enterprise });
  }

  add(sequence: number, recordedAt: Instant, fact: Fact): void {
    if (fact.fact === 'recorded') {
      const { action, enterprise, times } = fact;
      this.recordedDays.add(sequence, { actionId: action.id, enterprise, times, recordedAt });
    } else if (fact.fact === 'membership' || fact.fact === 'duplicate') {
      this.memberships.add(sequence, fact);
    } else if ('obligation' in fact) {
      const states = this.findPart(idOfPart(fact));
      states.add(sequence, folds.reliability.evolve(states.at() ?? {}, fact));
      this.mentions.add(sequence, { action: fact.action, memberId: fact.enterprise, lineId: fact.obligation });
    }
  }

  /** The results that don't change as time passes, as they were known after an event. */
  listLines(upTo: number, { memberId, actionId }: Subject): ResultLine[] {
    const stockUse = followStock(this.stock.allUpTo(upTo));
    const lines: ResultLine[] = [];
    for (const [id, facts] of this.resultsByAction) {
      if (actionId && id !== actionId) continue;
      const key = JSON.stringify([facts.countUpTo(upTo), stockUse.get(id)]);
      let known = this.lastLines.get(id);
      if (known?.key !== key) {
        known = { key, lines: linesOfFacts(facts.allUpTo(upTo), { version: this.resultsVersion, stockUse }) };
        this.lastLines.set(id, known);
      }
      for (const line of known.lines) if (!memberId || line.enterprise === memberId) lines.push(line);
    }
    return lines;
  }

  findObligations(upTo: number, { memberId, actionId }: Subject): ReliabilityState {
    const parts = this.listParts().filter(
      (part) => (!memberId || part.memberId === memberId) && (!actionId || part.actionId === actionId),
    );
    return folds.reliability.merge(parts.map(({ states }) => states.at(upTo) ?? {}));
  }

  findMemberships(upTo: number): MembershipState {
    const statesByMember: Record<string, MembershipState> = {};
    for (const fact of this.memberships.allUpTo(upTo))
      statesByMember[fact.action.id] = folds.memberships.evolve(statesByMember[fact.action.id] ?? {}, fact);
    const memberships = folds.memberships.merge(Object.values(statesByMember));
    const records = listStandingParts(this.recordedDays.allUpTo(upTo));
    return withEarlierStarts(memberships, findEarlierStarts(memberships, records));
  }

  /** The events after one and up to another by which somebody became a member, or stopped being one. */
  listMembershipChanges(after: number, upTo: number): number[] {
    return this.memberships.between(after, upTo).map(({ sequence }) => sequence);
  }

  private findPart(id: string): Versions<ReliabilityState> {
    return getOrAdd(this.parts, id, () => new Versions());
  }

  /** A server merges the parts in the order of their ids. Sums of weights depend on the order in their last digit. */
  private listParts() {
    if (this.sortedParts.length === this.parts.size) return this.sortedParts;
    this.sortedParts = [...this.parts.keys()].sort().map((id) => {
      const [, actionId, memberId] = id.split('/');
      return { actionId, memberId, states: this.findPart(id) };
    });
    return this.sortedParts;
  }
}
