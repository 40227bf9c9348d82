// The association's own record shows how often it kept its word, such as by delivering on time. This file lists the
// cases that come from joint actions. The record consists of ratios, such as "8 of 10 orders were delivered". A case
// names its ratio in `of`. Every case adds to the 10, and a case whose `counts` is true adds to the 8 too.
import { flatMapAsync, uniq } from 'es-toolkit';
import { isLeftOut, leastMembers, type Observed, type Period, type Stake } from '@jointly/indicators';
import { idsOf, type Fact } from '@jointly/kernel';
import { sql, type RawBuilder } from 'kysely';
import { parseDocument } from '../documents';
import type { Reader } from '../reader';
import type { OutcomeDocument } from './documents';
import type { facts } from './projection';

type FactNamed<Name> = Extract<Fact, { fact: Name }>;

/** Finds out which orders and obligations were kept, and what members committed. */
export class AssociationRecordQueries {
  constructor(private readonly reader: Reader<typeof facts>) {}

  /**
   * Returns a function that lists committed members of each of these joint actions. A ratio is shown only if it
   * involves `leastMembers` members, so that it reveals nothing about one of them. No more than that many are read.
   */
  async someCommitted(actionIds: readonly string[]): Promise<(actionId: string) => string[]> {
    const members = new Map<string, string[]>();
    for (const actionId of uniq(actionIds)) {
      const rows = await this.reader
        .from('participation', { actionId })
        .select(sql<string>`enterprise`.as('id'))
        .distinct()
        .where(sql<boolean>`document ->> '$.state.committed'`)
        .limit(leastMembers)
        .execute();
      members.set(actionId, idsOf(rows));
    }
    return (actionId) => members.get(actionId) ?? [];
  }

  /** Returns the outcomes of the latest order rounds. A billed round has two: for its prices and for its delivery. */
  async latestRounds(count: number): Promise<OutcomeDocument[]> {
    const isOfRound = sql<boolean>`document ->> 'supplierId' NOTNULL`;
    const rows = await this.reader
      .from('outcomes')
      .select('document')
      .where(isOfRound)
      .orderBy('at', 'desc')
      .limit(2 * count)
      .execute();
    return rows.map(parseDocument<OutcomeDocument>);
  }

  /** Lists the cases of the purchases and rounds whose goods arrived in the period. */
  async orders({ from, until }: Period): Promise<Observed[]> {
    const rows = await this.reader
      .from('outcomes')
      .select('document')
      .where('at', '>=', from)
      .where('at', '<', until)
      .execute();
    const outcomes = rows.map(parseDocument<OutcomeDocument>);
    const findMembers = await this.someCommitted(outcomes.map(({ actionId }) => actionId));
    const cases: Observed[] = [];
    for (const { of: measure, at, isKept, actionId } of outcomes) {
      if (isKept !== null) cases.push({ of: measure, at, counts: isKept, members: findMembers(actionId) });
    }
    return cases;
  }

  /** The obligations to other members that fell due in the period, without those that were excused. */
  async betweenMembers({ from, until }: Period): Promise<Observed[]> {
    const noCondition = sql`1`;
    const obligationId = sql`body ->> 'obligation'`;
    const allObligations = await this.latestFacts('obligationDue', noCondition, obligationId, 'betweenMembers');
    const obligationsInPeriod = allObligations.filter(({ dueAt }) => dueAt >= from && dueAt < until);
    // A fact says only when an obligation is due. The table `participation` says whether it was met.
    const actionIds = uniq(obligationsInPeriod.map(({ action }) => action.id));
    const participations = await flatMapAsync(actionIds, (actionId) => this.reader.find('participation', { actionId }));
    const statusByObligation = new Map(participations.flatMap(({ state }) => Object.entries(state.obligations)));
    return obligationsInPeriod.flatMap(({ obligation, dueAt: at, enterprise, counterparty }) => {
      const status = statusByObligation.get(obligation);
      if (!status || isLeftOut(status, until)) return [];
      const wasMet = status.metAt !== null;
      return { of: 'betweenMembers', at, counts: wasMet, members: [enterprise, counterparty] };
    });
  }

  /** Each member's last answer to each invitation, if it was given in the period. */
  async answers({ from }: Period): Promise<Observed[]> {
    const answers = await this.latestFacts('responded', sql`"occurredAt" >= ${from}`);
    return answers.map(({ occurredAt: at, reason, enterprise }) => ({
      of: 'declinedForTrust',
      at,
      counts: reason === 'TRUST',
      members: [enterprise],
    }));
  }

  /** The commitments since the beginning of the period that were not withdrawn. */
  async stakes({ from }: Period): Promise<Stake[]> {
    const commitments = await this.latestFacts('committed', sql`"occurredAt" >= ${from}`);
    return commitments
      .filter(({ binding }) => binding)
      .map(({ enterprise: member, occurredAt: at, value }) => ({ member, at, minor: value?.minor ?? 0 }));
  }

  /** Returns the last fact of a kind for each member, each joint action, and each value of the expression `subject`. */
  private async latestFacts<Name extends Fact['fact']>(
    fact: Name,
    condition: RawBuilder<unknown>,
    subject: RawBuilder<unknown> = sql`body ->> '$.action.part'`,
    table: 'facts' | 'betweenMembers' = 'facts',
  ): Promise<FactNamed<Name>[]> {
    // With max(), SQLite takes the other columns from the row that has the maximum.
    const rows = await this.reader
      .from(table as 'facts')
      .select(['body', sql`max(rowid)`.as('last')])
      .where(sql<boolean>`fact = ${fact} AND ${condition}`)
      .groupBy(['actionId', 'enterprise', subject])
      .execute();
    return rows.map(({ body }) => JSON.parse(body) as FactNamed<Name>);
  }
}
