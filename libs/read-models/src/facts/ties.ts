import type { Fact, Instant } from '@jointly/kernel';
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
}

/** Finds out who acted together with whom. */
export class TieQueries {
  constructor(private readonly reader: Reader<typeof facts>) {}

  /**
   * Lists all ties in the order of their recording. A hire is recognised by the obligation to return the machine to
   * another member.
   */
  async all(): Promise<readonly Tie[]> {
    return this.reader.cached(['ties'], () => this.read(), `${await this.reader.count('betweenMembers', {})}`);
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
      const fact = JSON.parse(body) as Extract<Fact, { fact: 'tie' | 'obligationDue' }>;
      const isHire = fact.fact !== 'tie';
      const subject = `${actionId} ${fact.action.part ?? ''}`;
      // A correction replaces the first tie about the same subject, and keeps that tie's position and time. So the
      // first tie and its corrections are stored under the subject. Every other tie gets a new key.
      const isKeyedBySubject = !isHire && (fact.isCorrection ?? !ties.has(subject));
      const key = isKeyedBySubject ? subject : String(ties.size);
      const parties = isHire ? [fact.enterprise, fact.counterparty] : fact.parties;
      ties.set(key, { actionId, recordedAt: ties.get(key)?.recordedAt ?? asOf, isHire, parties });
    }
    return [...ties.values()];
  }
}
