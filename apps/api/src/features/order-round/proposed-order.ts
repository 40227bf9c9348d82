// Lists what a proposal would change in a member's order, for the person who has to approve it. The proposal is a
// moved or corrected basket, or an answer to new prices. The changes depend on price lists, which the round's state does not
// contain, so they are calculated here.
import {
  AnswerNewPrices,
  CorrectBasket,
  listAnswerChanges,
  listComparedListIds,
  listMoveChanges,
  listOrderChanges,
  MoveRoundBasket,
  type BasketCorrection,
  type FieldChange,
  type PriceAnswer,
} from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { parseStreamId, type RecordedEvent } from '@jointly/kernel';
import { loadLists } from './line-changes';
import { withArticleNames } from './proposed-articles';
import { loadRound } from './reading';

/**
 * Returns the changes that the event proposes, or none if it proposes something else. The event records a command that
 * an officer entered from a signed paper: `command` is the command's type, and `said` is its input.
 */
export async function proposedOrder({ data, stream }: RecordedEvent, models: ReadModels): Promise<FieldChange[]> {
  if (![CorrectBasket, AnswerNewPrices, MoveRoundBasket].some(({ type }) => type === data['command'])) return [];
  const { round, articles } = await loadRound(parseStreamId(stream).id, models);
  if (data['command'] === MoveRoundBasket.type) {
    const changes = listMoveChanges(round, articles, data['said'] as Parameters<typeof listMoveChanges>[2]);
    return withArticleNames(changes, round.roundId, models);
  }
  if (data['command'] === AnswerNewPrices.type)
    return listAnswerChanges(
      round,
      await loadLists(listComparedListIds(round), models),
      data['said'] as unknown as PriceAnswer,
    );
  return listOrderChanges(round, articles, data['said'] as unknown as BasketCorrection);
}
