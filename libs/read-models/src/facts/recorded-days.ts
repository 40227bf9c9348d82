// Reads who took part in the joint actions that were recorded afterwards, and on which days.
import { sortBy } from 'es-toolkit';
import { listStandingParts, type RecordedDays } from '@jointly/indicators';
import type { Fact, Instant } from '@jointly/kernel';
import type { Reader } from '../reader';
import type { facts } from './projection';

type Facts = Reader<typeof facts>;

/** Reads each statement of a part, also those that were replaced, the earliest first. */
async function readStatements(reader: Facts): Promise<RecordedDays[]> {
  const rows = await reader.from('facts', { fact: 'recorded' }).select(['asOf', 'body', 'sequence']).execute();
  // Sorting here lets SQLite use the index of the column `fact`.
  return sortBy(rows, ['sequence']).map(({ asOf: recordedAt, body }) => {
    const { action, enterprise, times } = JSON.parse(body) as Extract<Fact, { fact: 'recorded' }>;
    return { actionId: action.id, enterprise, times, recordedAt };
  });
}

/** Returns each member's part in each record, or in these, as it stood at `asOf` or stands now. */
export async function readRecordedDays(
  reader: Facts,
  asOf?: Instant,
  actionIds?: ReadonlySet<string>,
): Promise<readonly RecordedDays[]> {
  const version = `${await reader.count('facts', { fact: 'recorded' })}`;
  const allStatements = await reader.cached(['recordedDays'], () => readStatements(reader), version);
  const statements = actionIds ? allStatements.filter(({ actionId }) => actionIds.has(actionId)) : allStatements;
  const firstUnknown = asOf ? statements.findIndex(({ recordedAt }) => recordedAt > asOf) : -1;
  return listStandingParts(firstUnknown < 0 ? statements : statements.slice(0, firstUnknown));
}

/** Counts the records that were withdrawn by then, or to which all their members objected. */
export async function countEmptyRecords(reader: Facts, asOf: Instant): Promise<number> {
  const parts = await readRecordedDays(reader, asOf);
  const emptyIds = new Set(parts.map(({ actionId }) => actionId));
  for (const { actionId, times } of parts) if (times.length > 0) emptyIds.delete(actionId);
  return emptyIds.size;
}
