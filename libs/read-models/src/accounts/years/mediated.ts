// Adds up what mediators of disputes took off members' bills for shared costs. The books have these amounts in the
// account `loss`, together with write-offs. They are told apart by the item that caused each loss.
import { isChangeByDispute } from '@jointly/domain';
import { ifSet, sumMinor } from '@jointly/kernel';
import { sql } from 'kysely';
import { unindexed, type Reader } from '../../reader';
import type { accounts } from '../projection';
import type { Cut } from './cuts';

/** Returns the id of the item that caused a transfer to `loss`. The transfer's id is that id plus "_loss", "_tax" or "_tax1". */
const toCauseId = (transferId: string): string => transferId.replace(/_(loss|tax\d*)$/, '');

/** Returns what mediators took off bills, in minor units. The `Cut` limits the postings by date and by event number. */
export async function sumMediated(reader: Reader<typeof accounts>, book: string | null, { until, sequence }: Cut) {
  const losses = await reader
    .from('entries', { book, account: 'loss', kind: 'TRANSFER' })
    .where(
      sql<boolean>`coalesce("belongsAt", "datedAt") < ${until} AND ("itemId" GLOB '*_loss' OR "itemId" GLOB '*_tax*')`,
    )
    .where(unindexed(sql`sequence < ${sequence ?? Number.MAX_SAFE_INTEGER}`))
    .select(['itemId', 'minor'])
    .execute();
  const causeIds = losses.map(({ itemId }) => toCauseId(itemId));
  const causesByDispute = (await reader.byIds('items', causeIds)).filter(({ id, undoesId }) =>
    isChangeByDispute({ itemId: id, ...ifSet({ undoes: undoesId ?? undefined }) }),
  );
  const mediatedIds = new Set(causesByDispute.map(({ id }) => id));
  return sumMinor(losses.filter(({ itemId }) => mediatedIds.has(toCauseId(itemId))));
}
