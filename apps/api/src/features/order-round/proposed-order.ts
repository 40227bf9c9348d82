// What a corrected basket changes in the order. It depends on the price list, which the round's state does not contain.
import { CorrectBasket, listOrderChanges, type BasketCorrection, type FieldChange } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { parseStreamId, type RecordedEvent } from '@jointly/kernel';
import { loadRound } from './reading';

export async function proposedOrder({ data, stream }: RecordedEvent, models: ReadModels): Promise<FieldChange[]> {
  if (data['command'] !== CorrectBasket.type) return [];
  const { round, articles } = await loadRound(parseStreamId(stream).id, models);
  return listOrderChanges(round, articles, data['said'] as unknown as BasketCorrection);
}
