// Shows the person who approves it what a corrected basket, or an answer to new prices, changes. That depends on price
// lists, which the round's state does not contain.
import {
  AnswerNewPrices,
  CorrectBasket,
  listAnswerChanges,
  listComparedListIds,
  listOrderChanges,
  type BasketCorrection,
  type FieldChange,
  type PriceAnswer,
} from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { parseStreamId, type RecordedEvent } from '@jointly/kernel';
import { loadLists } from './line-changes';
import { loadRound } from './reading';

/** The event is a proposal from a signed paper: `command` names what it would do, and `said` is its input. */
export async function proposedOrder({ data, stream }: RecordedEvent, models: ReadModels): Promise<FieldChange[]> {
  if (data['command'] !== CorrectBasket.type && data['command'] !== AnswerNewPrices.type) return [];
  const { round, articles } = await loadRound(parseStreamId(stream).id, models);
  if (data['command'] === AnswerNewPrices.type)
    return listAnswerChanges(
      round,
      await loadLists(listComparedListIds(round), models),
      data['said'] as unknown as PriceAnswer,
    );
  return listOrderChanges(round, articles, data['said'] as unknown as BasketCorrection);
}
