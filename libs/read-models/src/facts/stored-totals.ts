// Reads what the figures of all members are computed from: few rows, however many events there are.
import type { Instant } from '@jointly/kernel';
import { sql } from 'kysely';
import { parseDocument } from '../documents';
import type { Reader } from '../reader';
import type { MemberTotals, SavingsTotals } from './documents';
import type { FigureTotals } from './past';
import type { facts } from './projection';

type Facts = Reader<typeof facts>;

/**
 * Present figures list the reasons of declines by the keys of their parts, and those at a moment as the parts appeared.
 */
type ReasonOrder = 'byKey' | 'byAppearance';

/** The totals of what had been recorded by a moment. */
export async function readTotals(reader: Facts, asOf: Instant, reasonOrder: ReasonOrder): Promise<FigureTotals> {
  const { actions } = await reader
    .from('actions')
    .select(sql<number>`count(*)`.as('actions'))
    .where('since', '<=', asOf)
    .executeTakeFirstOrThrow();
  return {
    actions,
    members: await readMemberTotals(reader, asOf),
    sums: (await readSavingsTotals(reader, asOf))?.sums ?? {},
    declined: await readDeclines(reader, asOf, reasonOrder),
  };
}

/** The number of the last event with facts that had been recorded by then, or 0. */
export async function readSequenceAt(reader: Facts, asOf: Instant): Promise<number> {
  const recorded = reader.from('facts').select('sequence').where('asOf', '<=', asOf);
  const last = await recorded
    .orderBy(sql`"asOf" DESC, rowid DESC`)
    .limit(1)
    .executeTakeFirst();
  return last?.sequence ?? 0;
}

async function readMemberTotals(reader: Facts, asOf: Instant): Promise<MemberTotals[]> {
  const lastChange = reader
    .from('pastMemberTotals')
    .select('document')
    .where(sql<boolean>`key BETWEEN "memberTotals".key || '/' AND "memberTotals".key || '/' || ${asOf}`)
    .orderBy('key', 'desc')
    .limit(1);
  const rows = await reader.from('memberTotals').select(lastChange.as('document')).execute();
  return rows.flatMap(({ document }) => (document ? parseDocument<MemberTotals>({ document }) : []));
}

async function readSavingsTotals(reader: Facts, asOf: Instant): Promise<SavingsTotals | undefined> {
  const row = await reader
    .from('pastSavingsTotals')
    .select('document')
    .where('key', '>', reader.key(''))
    .where('key', '<=', reader.key(asOf))
    .orderBy('key', 'desc')
    .limit(1)
    .executeTakeFirst();
  return row && parseDocument<SavingsTotals>(row);
}

function readDeclines(reader: Facts, asOf: Instant, reasonOrder: ReasonOrder): Promise<FigureTotals['declined']> {
  // With max(), SQLite takes the other columns from the row that has the maximum.
  const lastAnswers = reader
    .from('declines')
    .select(['part', 'reason', sql`max(rowid)`.as('last')])
    .where('asOf', '<=', asOf)
    .groupBy('part');
  const appearance = reader
    .from('participation')
    .select(sql`rowid`.as('place'))
    .where(sql<boolean>`key = answers.part`);
  return reader
    .fromResult(lastAnswers.as('answers'))
    .select([sql<string>`reason`.as('reason'), sql<number>`count(*)`.as('count')])
    .where('reason', 'is not', null)
    .groupBy('reason')
    .orderBy(reasonOrder === 'byKey' ? sql`min(part)` : sql`min(${appearance})`)
    .execute();
}
