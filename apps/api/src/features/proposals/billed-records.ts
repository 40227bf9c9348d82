// Tells the person who approves an opening list which recorded actions are in the books up to its date already.
import { associationBook, listChanges, type FieldChange } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import type { Instant, RecordedEvent } from '@jointly/kernel';

/** The list is empty for any other event. */
export async function recordsBilledBefore({ type, data }: RecordedEvent, models: ReadModels): Promise<FieldChange[]> {
  const { book = associationBook, datedAt } = data;
  if (type !== 'OpeningListProposed' || book !== associationBook) return [];
  const records = await models.trades.billedUntil(datedAt as Instant);
  return listChanges({}, { billedRecords: records.map(({ actionId }) => actionId) }, {});
}
