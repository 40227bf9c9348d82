// Computes participation and savings as they were at moments in the past, by folding the stored facts again in memory.
// A "part" here is the document about one enterprise in one joint action, or in one booking or other piece of it.
import {
  countActions,
  countsAt,
  countDeclines,
  changedSums,
  buildParticipationFigure,
  savingsFigures,
  type Participation,
  type SavingsFigure,
  type SavingsSums,
} from '@jointly/indicators';
import { orThrow, type Fact, type Instant } from '@jointly/kernel';
import type { Changed, DocumentId } from '@jointly/projections';
import type { MemberTotals, PartDocument, PartTotals } from './documents';
import { listStates, notePart, type PartStates } from './parts';
import { totalParticipation } from './totals';

/** An event's place in an association's log, and the time when it was recorded. Figures use no other time. */
export interface LogTime {
  readonly sequence: number;
  readonly asOf: Instant;
}

/** The figures from everything that had been recorded by the time `asOf`. */
export interface FiguresAt extends LogTime {
  readonly participation: Participation;
  readonly savings: readonly SavingsFigure[];
}

/** A stored fact, with the number of its event and the association's time when it was recorded. */
export type RecordedFact = Fact & { readonly since: number; readonly recordedAt: Instant };

/** The totals from which participation and savings are computed. */
export interface FigureTotals extends Pick<Participation, 'actions' | 'declined'> {
  readonly members: Iterable<MemberTotals>;
  readonly sums: SavingsSums;
}

export const figuresFrom = (totals: FigureTotals, asOf: Instant): Omit<FiguresAt, keyof LogTime> => {
  const { actions, declined, sums } = totals;
  // A `course` holds a member's counts and how they change as time passes.
  const members = new Map([...totals.members].map(({ enterprise, course }) => [enterprise, countsAt(course, asOf)]));
  return {
    participation: buildParticipationFigure({ actions, declined, members }, asOf),
    savings: savingsFigures(sums),
  };
};

/** A table of documents in memory, with the functions that folds use. */
export class InMemory<Document extends object> extends Map<string, Document> {
  override get(id: DocumentId): Document | undefined {
    return super.get(String(id));
  }

  put(id: DocumentId, document: Document): void {
    this.set(String(id), document);
  }
}

/** A table that also remembers each document as it was when `addUp` was last called. */
class PartsInMemory<State> extends InMemory<PartDocument<State>> {
  private readonly before = new Map<string, PartDocument<State> | undefined>();

  override put(id: string, document: PartDocument<State>): void {
    if (!this.before.has(id)) this.before.set(id, this.get(id));
    super.put(id, document);
  }

  /** Calls `updateTotals` for every document that has changed since the last call of `addUp`. */
  addUp(updateTotals: (changed: Changed<PartDocument<State>>) => void): void {
    for (const [id, before] of this.before) updateTotals({ before, after: orThrow(this.get(id), 'a changed part') });
    this.before.clear();
  }
}

/** Folds an association's facts in the order of their recording, as the read model does, but in memory. */
export class PastFigures {
  private sequence = 0;
  private readonly participation = new PartsInMemory<PartStates['participation']>();
  private readonly savings = new PartsInMemory<PartStates['savings']>();
  private sums: SavingsSums = {};
  private readonly totals = {
    partTotals: new InMemory<PartTotals>(),
    memberTotals: new InMemory<MemberTotals>(),
  };

  /** Folds the next fact. The totals are brought up to date only when `at` is called. */
  take(fact: RecordedFact): void {
    this.sequence = fact.since;
    if (!('enterprise' in fact)) return;
    notePart(fact, fact.recordedAt, 'participation', this.participation);
    notePart(fact, fact.recordedAt, 'savings', this.savings);
  }

  /** Returns the figures at a moment, which must not be earlier than the last fact that was folded. */
  at(asOf: Instant): FiguresAt {
    const { participation, savings, totals, sequence } = this;
    participation.addUp((part) => {
      const sumOfPieces = totals.partTotals.get([part.after.actionId, part.after.enterprise])?.course ?? [];
      totalParticipation(part, sumOfPieces, totals);
    });
    savings.addUp(({ before, after }) => {
      this.sums = changedSums(this.sums, before?.state ?? [], after.state);
    });
    const involvements = listStates([...participation.values()]);
    const figureTotals = {
      members: totals.memberTotals.values(),
      sums: this.sums,
      actions: countActions(involvements),
      declined: countDeclines(involvements),
    };
    return { ...figuresFrom(figureTotals, asOf), sequence, asOf };
  }
}

/**
 * Returns the figures at each of these moments, which must be in order.
 * @param pages the facts up to the last moment, in the order of their recording
 */
export async function foldFiguresAt(
  moments: readonly Instant[],
  pages: AsyncIterable<readonly RecordedFact[]>,
): Promise<FiguresAt[]> {
  const past = new PastFigures();
  const figures: FiguresAt[] = [];
  for await (const page of pages) {
    for (const fact of page) {
      // The figures of all earlier moments are taken before the fact changes them.
      let moment = moments[figures.length];
      while (moment !== undefined && moment < fact.recordedAt) {
        figures.push(past.at(moment));
        moment = moments[figures.length];
      }
      past.take(fact);
    }
  }
  const laterMoments = moments.slice(figures.length);
  return [...figures, ...laterMoments.map((moment) => past.at(moment))];
}
