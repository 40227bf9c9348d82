// Puts the review of a period together.
import { absoluteAmount } from '@jointly/domain';
import { groupBy, type Instant } from '@jointly/kernel';
import { union } from 'es-toolkit';
import { sql } from 'kysely';
import type { Reader } from '../../reader';
import type { Observed } from '../observed';
import type { findings } from '../projection';
import type { Entry, ReviewLine, Unseal } from './documents';
import { markPurchases } from './prices';
import { markRepeats } from './repeats';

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
  const earlier = await reader.byIds(
    'entries',
    entries.flatMap(({ earlierId }) => earlierId ?? []),
  );
  // What is reversed after the period is still in its books.
  const stands = ({ undoneAt }: Entry) => !undoneAt || end <= undoneAt;
  const compared = await reader.find('entries', { isCompared: 1 });
  const marked = groupBy(
    [
      ...markRepeats([...entries, ...earlier, ...compared].filter(stands), unseal),
      ...markPurchases(observed, compared),
    ],
    ({ sequence }) => `${sequence}`,
  );
  return entries.flatMap((entry) => {
    const { kind, amount, sequence: since } = entry;
    const found = marked.get(`${since}`) ?? [];
    const marks = stands(entry)
      ? union(
          entry.marks,
          found.map(({ mark }) => mark),
        )
      : [];
    if (marks.length === 0 && (kind === 'OTHER' || kind === 'PURCHASE')) return [];
    return {
      ...entry,
      since,
      marks,
      isReversed: !stands(entry),
      purpose: unseal(entry.purpose) || null,
      amount: amount ? absoluteAmount(amount) : null,
      repeats: found[0]?.repeats ?? null,
    };
  });
}
