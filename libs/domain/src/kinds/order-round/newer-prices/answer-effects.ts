// After a round takes newer prices, a member says which dearer lines of its basket it accepts. If that answer comes on
// a signed paper, a second person confirms it. This file lists the changes that this person is shown.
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

/** Tells `listChanges` how to show the fields of a row. */
const rowsSchema = Type.Array(Type.Object({ name: Type.String({ format: 'visible' }), taxRate: shareSchema }));

function toRow({ article: code, quantity, most }: LineChange, lists: Lists, listId: string) {
  const article = getOrThrow(getOrThrow(lists, listId), code);
  const { name, unit, taxRate, deposit } = article;
  const optionalFields = ifSet({ most: most && { value: most, unit }, deposit });
  return { name, quantity: { value: quantity, unit }, unitPrice: listPriceOf(article), taxRate, ...optionalFields };
}

/**
 * Lists each waiting line at its old price and, if accepted, at its new one. The last change is that of the
 * basket's limit, which is the most that the basket can cost.
 */
export function listAnswerChanges(round: Round, lists: Lists, answer: PriceAnswer): FieldChange[] {
  const { priceListId, currency, baskets } = round;
  const basket = baskets.get(answer.enterpriseId);
  const rows = linesAwaitingYes(basket).flatMap((line) => {
    const before = { lines: [toRow(line, lists, line.priceListId)] };
    const after = answer.accepts.includes(line.article) ? { lines: [toRow(line, lists, priceListId)] } : {};
    return listChanges(before, after, { lines: rowsSchema });
  });
  const limit = basketLimit(round, getOrThrow(lists, priceListId), linesAfterAnswer(round, answer));
  const oldLimit = { limit: money(basket?.limit ?? 0, currency) };
  const newLimit = { limit: money(limit, currency) };
  const noSchemas = {};
  return [...rows, ...listChanges(oldLimit, newLimit, noSchemas)];
}
