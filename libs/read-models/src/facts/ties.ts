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

  /** In the order of recording. A hire is known by the obligation to return the machine to another member. */
  async all(): Promise<Tie[]> {
    const found = await this.reader
      .from('betweenMembers')
      .select(['actionId', 'asOf', 'body'])
      .where(sql<boolean>`(fact = 'tie' OR body ->> 'of' = 'RETURN')`)
      .orderBy('sequence')
      .execute();
    return found.map(({ actionId, asOf: recordedAt, body }) => {
      const fact = JSON.parse(body) as Extract<Fact, { fact: 'tie' | 'obligationDue' }>;
      const isHire = fact.fact !== 'tie';
      return { actionId, recordedAt, isHire, parties: isHire ? [fact.enterprise, fact.counterparty] : fact.parties };
    });
  }
}
