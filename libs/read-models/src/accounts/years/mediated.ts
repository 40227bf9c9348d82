// What mediators took off members' bills for shared costs. The books have it in one account with what was written off.
import { isChangeByDispute } from '@jointly/domain';
import { ifSet, sumMinor } from '@jointly/kernel';
import { sql } from 'kysely';
import { unindexed, type Reader } from '../../reader';
import type { accounts } from '../projection';
import type { Cut } from './cuts';

/** The id of a transfer that books a loss, or takes its tax off it, is that of its cause with "_loss" or "_tax". */
const toCauseId = (transferId: string): string => transferId.replace(/_(loss|tax)$/, '');

/** The sum of these losses before a cut, in minor units. */
export async function sumMediated(reader: Reader<typeof accounts>, book: string | null, { until, sequence }: Cut) {
  const losses = await reader
    .from('entries', { book, account: 'loss', kind: 'TRANSFER' })
    .where(
      sql<boolean>`coalesce("belongsAt", "datedAt") < ${until} AND ("itemId" GLOB '*_loss' OR "itemId" GLOB '*_tax')`,
    )
    .where(unindexed(sql`sequence < ${sequence ?? Number.MAX_SAFE_INTEGER}`))
    .select(['itemId', 'minor'])
    .execute();
  const causeIds = losses.map(({ itemId }) => toCauseId(itemId));
  const mediated = (await reader.byIds('items', causeIds)).filter(({ id, undoesId }) =>
    isChangeByDispute({ itemId: id, ...ifSet({ undoes: undoesId ?? undefined }) }),
  );
  const mediatedIds = new Set(mediated.map(({ id }) => id));
  return sumMinor(losses.filter(({ itemId }) => mediatedIds.has(toCauseId(itemId))));
}
