import type { Fact, Instant } from '@jointly/kernel';
import { sql } from 'kysely';
import type { Reader } from '../reader';
import type { facts } from './projection';

/** Enterprises that acted together in a joint action. */
export interface Tie {
  readonly actionId: string;
  readonly parties: readonly string[];
  readonly recordedAt: Instant;
}

type FactNamed<Name> = Extract<Fact, { fact: Name }>;

/** Finds out who acted together with whom. */
export class TieQueries {
  constructor(private readonly reader: Reader<typeof facts>) {}

  /** In the order of recording. */
  all(): Promise<Tie[]> {
    return this.findTies('tie', ({ parties }) => parties);
  }

  /** Members that hired another member's machine. Each hire obliges them to return it. */
  hires(): Promise<Tie[]> {
    return this.findTies('obligationDue', ({ of, betweenMembers, enterprise, counterparty }) =>
      betweenMembers && of === 'RETURN' ? [enterprise, counterparty] : [],
    );
  }

  private async findTies<Name extends 'tie' | 'obligationDue'>(
    fact: Name,
    partiesOf: (fact: FactNamed<Name>) => readonly string[],
  ): Promise<Tie[]> {
    const found = await this.reader
      .from('facts')
      .select(['actionId', 'asOf', 'body'])
      // Of the obligations, only those between members are read.
      .where(sql<boolean>`fact = ${fact} AND (fact = 'tie' OR body ->> '$.betweenMembers')`)
      .orderBy('sequence')
      .execute();
    return found.map(({ actionId, asOf: recordedAt, body }) => ({
      actionId,
      recordedAt,
      parties: partiesOf(JSON.parse(body) as FactNamed<Name>),
    }));
  }
}
