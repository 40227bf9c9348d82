import { isRecorded } from '@jointly/indicators';
import { ifSet, later, oncePerState, type Fact, type Instant } from '@jointly/kernel';
import { sql } from 'kysely';
import type { Reader } from '../reader';
import type { facts } from './projection';

/** Enterprises that acted together in a joint action. */
export interface Tie {
  readonly actionId: string;
  readonly parties: readonly string[];
  readonly recordedAt: Instant;
  /** Whether one of the two hired the other's machine. */
  readonly isHire: boolean;
  /** For a recorded action: its own day. */
  readonly happenedAt?: Instant;
  /** For a recorded action: when a correction, an objection or its withdrawal replaced this tie. */
  readonly replacedAt?: Instant;
}

/** Whether no other tie had replaced this one by `asOf`, or by now. */
export const isStandingTie = ({ replacedAt }: Tie, asOf?: Instant): boolean =>
  !replacedAt || (asOf !== undefined && asOf < replacedAt);

/** A stored fact that links enterprises. An obligation here is the one to return a hired machine. */
type TieFact = Extract<Fact, { fact: 'tie' | 'obligationDue' }>;

/**
 * Chooses the key under which a tie is collected. The first tie about a subject and its corrections share one key, so
 * that a correction replaces that tie. Every other tie gets a new key.
 * @param subject the joint action, or one piece of it, such as a booking
 */
function chooseKey(fact: TieFact, subject: string, earlierTies: ReadonlyMap<string, Tie>): string {
  const newKey = String(earlierTies.size);
  if (fact.fact !== 'tie') return newKey;
  const isFirstAboutSubject = !earlierTies.has(subject);
  const isKeyedBySubject = fact.isCorrection ?? isFirstAboutSubject;
  return isKeyedBySubject ? subject : newKey;
}

/** Keeps the record's earlier tie as a replaced one, so that answers about the past don't change. */
function addTieOfRecord(fact: Extract<Fact, { fact: 'tie' }>, recordedAt: Instant, ties: Map<string, Tie>): void {
  const { action, parties, happenedAt, isHire = false } = fact;
  const earlier = ties.get(action.id);
  if (earlier) ties.set(String(ties.size), { ...earlier, replacedAt: recordedAt });
  ties.set(action.id, { actionId: action.id, parties, recordedAt, isHire, ...ifSet({ happenedAt }) });
}

const dateByOwnDays = oncePerState((ties: readonly Tie[]): readonly Tie[] => {
  const standingTies = ties.filter((tie) => isStandingTie(tie));
  // The very first moment of a day would count as known at the end of the day before.
  return standingTies.map((tie) => (tie.happenedAt ? { ...tie, recordedAt: later(tie.happenedAt, 1) } : tie));
});

/** Finds out who acted together with whom. */
export class TieQueries {
  constructor(private readonly reader: Reader<typeof facts>) {}

  /**
   * Lists all ties, also the replaced ones of records. A hire is recognised by the obligation to return the machine to
   * another member.
   */
  async all(): Promise<readonly Tie[]> {
    return this.reader.cached(['ties'], () => this.read(), `${await this.reader.count('betweenMembers', {})}`);
  }

  /** Lists the ties that stand now. Those of recorded actions count as if they had been recorded on their own days. */
  async byOwnDays(): Promise<readonly Tie[]> {
    return dateByOwnDays(await this.all());
  }

  private async read(): Promise<Tie[]> {
    const rows = await this.reader
      .from('betweenMembers')
      .select(['actionId', 'asOf', 'body'])
      .where(sql<boolean>`(fact = 'tie' OR body ->> 'of' = 'RETURN')`)
      .orderBy('sequence')
      .execute();
    const ties = new Map<string, Tie>();
    for (const { actionId, asOf, body } of rows) {
      const fact = JSON.parse(body) as TieFact;
      if (fact.fact === 'tie' && isRecorded(fact.action)) {
        addTieOfRecord(fact, asOf, ties);
        continue;
      }
      const isHire = fact.fact !== 'tie';
      const subject = `${actionId} ${fact.action.part ?? ''}`;
      const key = chooseKey(fact, subject, ties);
      const parties = isHire ? [fact.enterprise, fact.counterparty] : fact.parties;
      // A correction keeps the position and the time of the tie that it replaces.
      const recordedAt = ties.get(key)?.recordedAt ?? asOf;
      ties.set(key, { actionId, recordedAt, isHire, parties });
    }
    return [...ties.values()];
  }
}
