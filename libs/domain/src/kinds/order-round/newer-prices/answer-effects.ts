// What the person who confirms a member's answer to new prices sees.
import { Type } from '@sinclair/typebox';
import { ifSet, money } from '@jointly/kernel';
import { listChanges, type FieldChange } from '../../../framework/changes';
import { getOrThrow } from '../../../framework/get-or-throw';
import { shareSchema } from '../../../framework/schemas';
import { linesAfterAnswer, type PriceAnswer } from '../commands/newer-prices';
import type { LineChange } from '../events/newer-prices';
import { listPriceOf } from '../price-list/article';
import { basketLimit } from '../rules/order';
import type { Round } from '../state';
import type { Lists } from './repricing';
import { linesAwaitingYes } from './state';

const rowsSchema = Type.Array(Type.Object({ name: Type.String({ format: 'visible' }), taxRate: shareSchema }));

function toRow({ article: code, quantity, most }: LineChange, lists: Lists, listId: string) {
  const article = getOrThrow(getOrThrow(lists, listId), code);
  const { name, unit, taxRate, deposit } = article;
  const optionalFields = ifSet({ most: most && { value: most, unit }, deposit });
  return { name, quantity: { value: quantity, unit }, unitPrice: listPriceOf(article), taxRate, ...optionalFields };
}

/** The waiting lines at the old and the new prices, and the most that the basket can cost. */
export function listAnswerChanges(round: Round, lists: Lists, answer: PriceAnswer): FieldChange[] {
  const { priceListId, currency, baskets } = round;
  const basket = baskets.get(answer.enterpriseId);
  const rows = linesAwaitingYes(basket).flatMap((line) => {
    const before = { lines: [toRow(line, lists, line.priceListId)] };
    const after = answer.accepts.includes(line.article) ? { lines: [toRow(line, lists, priceListId)] } : {};
    return listChanges(before, after, { lines: rowsSchema });
  });
  const limit = basketLimit(round, getOrThrow(lists, priceListId), linesAfterAnswer(round, answer));
  return [
    ...rows,
    ...listChanges({ limit: money(basket?.limit ?? 0, currency) }, { limit: money(limit, currency) }, {}),
  ];
}
