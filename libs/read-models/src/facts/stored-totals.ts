// Reads the stored totals from which the whole association's participation and savings are computed. The tables
// `pastMemberTotals` and `pastSavingsTotals` keep the totals after each change, under a key that ends with its time.
// So the totals at any moment are in the row with the highest key up to that moment.
import type { Instant } from '@jointly/kernel';
import { sql } from 'kysely';
import { parseDocument } from '../documents';
import type { Reader } from '../reader';
import type { MemberTotals, SavingsTotals } from './documents';
import type { FigureTotals } from './past';
import type { facts } from './projection';
import { countEmptyRecords } from './recorded-days';

type Facts = Reader<typeof facts>;

/**
 * How the reasons for declining invitations are sorted. Each answer belongs to a row of the table `participation`.
 * Present figures sort by the keys of these rows. Figures of a given moment sort by when these rows were added.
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
    actions: actions - (await countEmptyRecords(reader, asOf)),
    members: await readMemberTotals(reader, asOf),
    sums: (await readSavingsTotals(reader, asOf))?.sums ?? {},
    declined: await readDeclines(reader, asOf, reasonOrder),
  };
}

/** The number of the last event with facts that had been recorded by then, or 0. */
export async function readSequenceAt(reader: Facts, asOf: Instant): Promise<number> {
  const recordedFacts = reader.from('facts').select('sequence').where('asOf', '<=', asOf);
  const lastFact = await recordedFacts
    .orderBy(sql`"asOf" DESC, rowid DESC`)
    .limit(1)
    .executeTakeFirst();
  return lastFact?.sequence ?? 0;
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

/** Counts the declined invitations by their reason. Only the last answer to each invitation up to `asOf` counts. */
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
