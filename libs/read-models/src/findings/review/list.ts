// Puts the review of a period together.
import { absoluteAmount } from '@jointly/domain';
import type { Instant } from '@jointly/kernel';
import { sql } from 'kysely';
import type { Reader } from '../../reader';
import type { Observed } from '../observed';
import type { findings } from '../projection';
import type { Entry, ReviewLine, Unseal } from './documents';
import { markEntries } from './marks';

export type ReviewPeriod = Record<'periodStartsAt' | 'periodEndsAt', Instant | null>;

/** The lines that are dated or were entered in the period. So a backdated entry is in the review of both periods. */
export async function listReview(
  reader: Reader<typeof findings>,
  { periodStartsAt, periodEndsAt }: ReviewPeriod,
  observed: Observed,
  unseal: Unseal,
): Promise<ReviewLine[]> {
  const [start, end] = [periodStartsAt ?? '', periodEndsAt ?? 'z'];
  const entries = await reader.find(
    'entries',
    {},
    sql`AND (at >= ${start} AND at < ${end} OR datedAt >= ${start} AND datedAt < ${end})`,
  );
  // What is reversed after the period is still in its books.
  const stands = ({ undoneAt }: Entry) => !undoneAt || end <= undoneAt;
  const markingOf = await markEntries(reader, entries, { stands, observed, unseal });
  return entries.flatMap((entry) => {
    const { kind, amount, sequence: since } = entry;
    const marking = markingOf(entry);
    if (marking.marks.length === 0 && (kind === 'OTHER' || kind === 'PURCHASE')) return [];
    return {
      ...entry,
      since,
      ...marking,
      isReversed: !stands(entry),
      purpose: unseal(entry.purpose) || null,
      amount: amount ? absoluteAmount(amount) : null,
    };
  });
}
