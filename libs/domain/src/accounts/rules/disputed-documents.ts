// A decision on a dispute holds when a credit note or an invoice is voided and entered again.
import { sortBy, sumBy } from 'es-toolkit';
import { sumMinor } from '@jointly/kernel';
import { getOrThrow } from '../../framework/get-or-throw';
import { firstBill, partsOfBill } from '../state/continued-bills';
import { findDecisionId, isPostedByDecision, numberedId } from '../state/item-ids';
import { itemsOfAction, type Item, type Items } from '../state/items';
import { canBeRepeated, reductionsOfDecision, type RepeatedReduction } from './dispute-reductions';
import type { Obligation } from './obligation';

const sumLeft = (items: readonly Item[]): number => sumBy(items, ({ left }) => left);

/** What voided credit notes have added to a bill since its reduction. A new credit note takes that off first. */
export function raisedSinceReduction(items: Items, obligation: Obligation, reductionId: string): number {
  if (!obligation.document || obligation.undoes !== undefined) return 0;
  const { nth, undoes: billId } = getOrThrow(items, reductionId);
  const later = itemsOfAction(items, obligation.action).filter((item) => item.nth > nth && item.document);
  const changes = later.filter(
    ({ undoes = '' }) => undoes === billId || (items.get(undoes)?.undoes === billId && !isPostedByDecision(undoes)),
  );
  return Math.max(0, sumMinor(changes));
}

const replacedDocuments = ({ document, formerDocuments = [] }: Obligation) => [document, ...formerDocuments];

/** How much of a decision's reduction went with the invoice that a new bill replaces, less what that bill is lower. */
function amountToRepeat(items: Items, obligation: Obligation, decision: Item, billed: number): number {
  const documents = replacedDocuments(obligation);
  const replaced = itemsOfAction(items, obligation.action).filter(
    ({ document }) => document && documents.includes(document),
  );
  const takenBack = replaced.find(({ undoes = '' }) => findDecisionId(undoes) === decision.itemId);
  if (!takenBack) return 0;
  const voidId = takenBack.itemId.replace(/_\d{1,3}$/, '');
  const decidedAmount = -sumMinor(replaced.filter(({ itemId }) => itemId.startsWith(voidId)));
  const inForce = reductionsOfDecision(items, decision.itemId).map((id) => getOrThrow(items, id));
  return Math.min(takenBack.minor, -decision.minor - sumLeft(inForce), billed - decidedAmount);
}

/**
 * A voided invoice can use up what a dispute took off a prepayment or another invoice's bill. That is repeated on the new
 * bill, first on the part that continues the disputed item.
 */
export function reductionsTakenWithInvoice(items: Items, obligation: Obligation, billId: string): RepeatedReduction[] {
  if (!obligation.document || obligation.undoes !== undefined || getOrThrow(items, billId).minor < 0) return [];
  const parts = partsOfBill(items, billId).map((id) => getOrThrow(items, id));
  const isReplaced = (id: string) => replacedDocuments(obligation).includes(items.get(id)?.document);
  const decisions = itemsOfAction(items, obligation.action).filter(
    ({ itemId, undoes = '' }) => !isReplaced(undoes) && canBeRepeated(items, itemId),
  );
  return decisions.flatMap((decision) => {
    let rest = amountToRepeat(items, obligation, decision, sumLeft(parts));
    const continuingFirst = sortBy(parts, [(part) => Number(firstBill(items, part).itemId !== decision.undoes)]);
    return continuingFirst.flatMap(({ itemId, left }, index) => {
      const limit = Math.min(rest, left);
      rest -= limit;
      return limit > 0 ? { itemId: numberedId(decision.itemId, items.size + index), billId: itemId, limit } : [];
    });
  });
}
