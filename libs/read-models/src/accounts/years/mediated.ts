// Adds up what mediators of disputes took off members' bills for shared costs. The books have these amounts in the
// account `loss`, together with write-offs. They are told apart by the item that caused each loss.
import { findCauseOfLoss, isChangeByDispute } from '@jointly/domain';
import { idsOf, ifSet, sumMinor } from '@jointly/kernel';
import { sql } from 'kysely';
import { unindexed, type Reader } from '../../reader';
import type { accounts } from '../projection';
import type { Cut } from './cuts';

/** Returns what mediators took off bills, in minor units. The `Cut` limits the postings by date and by event number. */
export async function sumMediated(reader: Reader<typeof accounts>, book: string | null, { until, sequence }: Cut) {
  const losses = await reader
    .from('entries', { book, account: 'loss', kind: 'TRANSFER' })
    .where(sql<boolean>`coalesce("belongsAt", "datedAt") < ${until}`)
    .where(unindexed(sql`sequence < ${sequence ?? Number.MAX_SAFE_INTEGER}`))
    .select(['itemId', 'minor'])
    .execute();
  const causeIds = losses.flatMap(({ itemId }) => findCauseOfLoss(itemId) ?? []);
  const causesByDispute = (await reader.byIds('items', causeIds)).filter(({ id, undoesId }) =>
    isChangeByDispute({ itemId: id, ...ifSet({ undoes: undoesId ?? undefined }) }),
  );
  const mediatedIds = new Set(idsOf(causesByDispute));
  return sumMinor(losses.filter(({ itemId }) => mediatedIds.has(findCauseOfLoss(itemId) ?? '')));
}
