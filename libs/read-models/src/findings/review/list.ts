// Lists what people entered about money in a period, for the auditor's review. Marks say why an entry deserves a look.
import { absoluteAmount } from '@jointly/domain';
import { sql } from 'kysely';
import { isLate, toReviewBounds, type ReviewPeriod } from '../../accounts/outflows/queries';
import type { Reader } from '../../reader';
import type { Observed } from '../observed';
import type { findings } from '../projection';
import type { Entry, EntryLine, Unseal } from './documents';
import { markEntries } from './marks';

/** Lists the entries that are dated or were entered in the period. So a backdated entry can be in two reviews. */
export async function listReview(
  reader: Reader<typeof findings>,
  period: ReviewPeriod,
  observed: Observed,
  unseal: Unseal,
): Promise<EntryLine[]> {
  const { start, end } = toReviewBounds(period);
  const entries = await reader.find(
    'entries',
    {},
    sql`AND (at >= ${start} AND at < ${end} OR datedAt >= ${start} AND datedAt < ${end} OR ${isLate(period, 'sequence')})`,
  );
  const lateSequences = new Set(period.lateSequences);
  const undoneLate = new Set(entries.filter(({ sequence }) => lateSequences.has(sequence)).map(({ undoes }) => undoes));
  // An entry that is reversed only after the period still counts in it, unless the reversal belongs to the period.
  const isStillInBooks = ({ id, undoneAt }: Entry) => !undoneAt || (end <= undoneAt && !undoneLate.has(id));
  const findMarking = await markEntries(reader, entries, { stands: isStillInBooks, observed, unseal });
  return entries.flatMap((entry) => {
    const { kind, amount, sequence: since } = entry;
    const marking = findMarking(entry);
    const isListedOnlyIfNotable = kind === 'OTHER' || kind === 'PURCHASE';
    const isNotable = marking.marks.length > 0 || marking.routine;
    if (isListedOnlyIfNotable && !isNotable) return [];
    return {
      ...entry,
      since,
      ...marking,
      isReversed: !isStillInBooks(entry),
      purpose: unseal(entry.purpose) || null,
      amount: amount ? absoluteAmount(amount) : null,
    };
  });
}
