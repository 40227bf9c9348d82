// Reads recorded actions, which are joint actions that were entered afterwards, and the debts between members that
// follow from them. A "split" is a record that a member entered to share an expense. Only a split has an `author`.
import { groupBy, sortBy, uniq } from 'es-toolkit';
import { sql } from 'kysely';
import { hasDebtAmounts, listAskedMembers, offsetDebts } from '@jointly/domain';
import { idsOf, type EnterpriseId } from '@jointly/kernel';
import { parseShared } from '../documents';
import { mapPage, readPage, reversed, type Page, type PageRequest } from '../paging';
import { allOf, jsonList, type Reader } from '../reader';
import type { RecordedActionDocument } from './documents';
import { listPartChanges, type PartChange } from './part-changes';
import type { recordedActions } from './projection';
import { addUpWaiting, type Locale } from './waiting-results';

interface RecordFilter {
  readonly kind?: RecordedActionDocument['kind'] | null;
  readonly phase?: RecordedActionDocument['phase'] | null;
  readonly clusterId?: string;
  /** Keeps the records that name this member now, once it may know of them. */
  readonly enterpriseId?: string | null;
  /** The reader's own enterprises. Absent for all records. */
  readonly own?: readonly string[];
  /** Whether the reader also gets the records that members don't. */
  readonly isOfficer?: boolean;
  readonly byDay?: boolean | null;
}

const hasOneOf = (column: string, ids: readonly string[]) =>
  sql`EXISTS (SELECT 1 FROM json_each(${sql.ref(column)}) WHERE value IN ${jsonList(ids)})`;

/**
 * Everybody gets the records that concern them. Members also get all approved records but splits. Officers get all but
 * the splits that were taken back before any decision.
 */
function isListed({ enterpriseId, own, isOfficer }: RecordFilter) {
  const isVisibleToRole = isOfficer
    ? sql`phase != 'REJECTED' OR author IS NULL OR document ->> '$.split.rejectedAt' IS NOT NULL`
    : sql`author IS NULL AND phase IN ('RECORDED', 'WITHDRAWN')`;
  return allOf([
    own && sql`(${isVisibleToRole} OR ${hasOneOf('concerned', own)})`,
    enterpriseId && sql`${hasOneOf('concerned', [enterpriseId])} AND ${hasOneOf('named', [enterpriseId])}`,
  ]);
}

export class RecordedActionQueries {
  constructor(private readonly reader: Reader<typeof recordedActions>) {}

  /** Returns the latest entry first, or the latest day. Only a list by day is counted. */
  async records(page: PageRequest, filter: RecordFilter = {}): Promise<Page<RecordedActionDocument>> {
    const { kind, clusterId, phase, byDay } = filter;
    const records = this.reader
      .from('records', { kind: kind ?? undefined, cluster: clusterId, phase: phase ?? undefined })
      .where(isListed(filter));
    const sorted = { by: ['day'], rows: this.reader.from('records').select(['day', 'since']) };
    const rows = await readPage(records.select('document'), reversed(page), { by: 'since', ...(byDay && { sorted }) });
    const counted = byDay && (await records.select(sql<number>`count(*)`.as('total')).executeTakeFirst());
    return { ...mapPage(rows, parseShared<RecordedActionDocument>), ...counted };
  }

  splitsBy(author: EnterpriseId): Promise<RecordedActionDocument[]> {
    return this.reader.find('records', { author });
  }

  /** The unanswered parts whose members are asked to confirm, in versions from this day on, such as "2026-11-01". */
  partsToConfirmFrom(day: string) {
    return this.reader.cached(['partsToConfirmFrom', day], async () => {
      const hasPayers = sql`(author IS NOT NULL OR document ->> 'paidBy' IS NOT NULL)`;
      const mayAsk = sql`AND "decidedAt" >= ${day} AND ${hasPayers} AND document ->> 'phase' = 'RECORDED' ORDER BY since`;
      return (await this.reader.find('records', {}, mayAsk)).flatMap((record) => {
        const asked = listAskedMembers(record);
        const parts = record.parts.filter((part) => part.answer === 'NONE' && asked.includes(part.enterpriseId));
        return parts.map((part) => ({ ...part, recordId: record.id, payerIds: record.payingMemberIds }));
      });
    });
  }

  withObjections(): Promise<RecordedActionDocument[]> {
    return this.reader.find('records', { awaits: 'ANSWER' });
  }

  /** The splits that lack a check, the oldest first. One with an objection to answer is listed once that is answered. */
  toCheck(): Promise<RecordedActionDocument[]> {
    return this.reader.find('records', { awaits: 'CHECK' }, sql`ORDER BY since`);
  }

  /** The records whose waiting version has an approval, and needs another. Those with objections are left out. */
  async partlyApprovedIds(): Promise<string[]> {
    return idsOf(await this.reader.find('records', { awaits: 'FURTHER_APPROVAL' }));
  }

  /** The new records that wait for approval, the oldest entry first, and what they will add. A split adds nothing yet. */
  waiting({ currency, timeZone }: Locale) {
    return this.reader.cached(['waiting', currency, timeZone], async () => {
      const isWaiting = sql`AND "decidedAt" IS NULL AND author IS NULL AND document ->> 'phase' = 'WAITING'`;
      const waitingRecords = sortBy(await this.reader.find('records', {}, isWaiting), ['since']);
      const records = waitingRecords.filter(({ isDebtOnly }) => !isDebtOnly);
      return { records, figures: await addUpWaiting(records, { currency, timeZone }) };
    });
  }

  /** What was decided about a member's parts from this day on, such as "2026-11-01", the oldest first. */
  async partChangesFrom(day: string, member: EnterpriseId): Promise<PartChange[]> {
    const changesByMember = await this.reader.cached(['partChangesFrom', day], async () => {
      const records = await this.reader.find('records', {}, sql`AND "decidedAt" >= ${day} ORDER BY since`);
      const changes = records.flatMap(listPartChanges).filter(({ at }) => at >= day);
      return groupBy(sortBy(changes, ['at']), ({ part }) => part.enterpriseId);
    });
    return changesByMember[member] ?? [];
  }

  /** Returns those of the ids whose records mention the help of a development agent. */
  async helpedByAgent(ids: readonly string[]): Promise<string[]> {
    // SQLite returns true and false as the numbers 1 and 0.
    const hasAgentHelped = await this.reader.textByIds('records', 'hasAgentHelped', ids);
    return ids.filter((id) => hasAgentHelped(id));
  }

  /** Counts those of the records that began as the split of a member without a role. */
  async countStartedByMembers(ids: readonly string[]): Promise<number> {
    const isStartedByMember = await this.reader.textByIds('records', 'isStartedByMember', ids);
    return ids.filter((id) => isStartedByMember(id)).length;
  }

  /** What a member owes other members, and is owed by them, the latest record first. */
  async debtsOfMember(member: string) {
    const ownDebts = await this.reader.find('memberDebts', { debtor: member });
    const claims = await this.reader.find('memberDebts', { creditor: member });
    // Mutual debts are offset, the oldest first: if B owes A 30 and A owes B 20, only 10 stay open.
    return offsetDebts(sortBy([...ownDebts, ...claims].filter(hasDebtAmounts), ['since'])).reverse();
  }

  /** The open debts between all members, after offsetting. */
  async openDebts() {
    const debts = await this.reader.find(
      'memberDebts',
      {},
      sql`AND document ->> 'open' > 0 ORDER BY document ->> 'since'`,
    );
    return offsetDebts(debts).filter(({ open }) => open > 0);
  }

  /** The open debts of other records are read too, since they may offset these. */
  async debtsOfRecord(record: string) {
    const debts = (await this.reader.find('memberDebts', { record }, sql`ORDER BY key`)).filter(hasDebtAmounts);
    if (debts.length === 0) return [];
    const payers = jsonList(uniq(debts.map(({ creditorId }) => creditorId)));
    const debtors = jsonList(uniq(debts.map(({ debtorId }) => debtorId)));
    const isAmongThem = sql`(debtor IN ${debtors} AND creditor IN ${payers} OR debtor IN ${payers} AND creditor IN ${debtors})`;
    const mayOffset = sql`AND ${isAmongThem} AND record != ${record} AND document ->> 'open' > 0`;
    const others = await this.reader.find('memberDebts', {}, mayOffset);
    return offsetDebts(sortBy([...debts, ...others], ['since'])).filter((debt) => debt.recordedActionId === record);
  }

  recordsById(ids: readonly string[]): Promise<RecordedActionDocument[]> {
    return this.reader.byIds('records', ids);
  }
}
