// Puts the review of a period together.
import { absoluteAmount } from '@jointly/domain';
import { groupBy, type Instant } from '@jointly/kernel';
import { union, unionBy } from 'es-toolkit';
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
  const readBy = (column: string) =>
    reader.find(
      'entries',
      {},
      sql`AND ${sql.ref(column)} >= ${periodStartsAt ?? ''} AND ${sql.ref(column)} < ${periodEndsAt ?? 'z'}`,
    );
  const entries = unionBy(await readBy('at'), await readBy('datedAt'), getId);
  const earlier = await reader.byIds(
    'entries',
    entries.flatMap(({ earlierIds }) => earlierIds!),
  );
  const priceLists = await reader.find('entries', { hasRise: 1 });
  const marked = groupBy(
    [...markRepeats(unionBy(entries, earlier, getId), unseal), ...markPurchases(observed, priceLists)],
    ({ sequence }) => `${sequence}`,
  );
  return entries.flatMap(({ kind, amount, datedAt, sequence: since, ...entry }) => {
    const found = marked.get(`${since}`) ?? [];
    const marks = entry.isUndone
      ? []
      : union(
          entry.marks,
          found.map(({ mark }) => mark),
        );
    if (marks.length === 0 && (kind === 'OTHER' || kind === 'PURCHASE')) return [];
    const purpose = unseal(entry.purpose) || null;
    return {
      since,
      kind,
      datedAt,
      marks,
      purpose,
      amount: amount ? absoluteAmount(amount) : null,
      repeats: found[0]?.repeats ?? null,
    };
  });
}

const getId = ({ id }: Entry): string => id;
