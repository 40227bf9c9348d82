// The postings by which an obligation changes earlier items, and the reductions that disputes gave on them.
import type { Instant } from '@jointly/kernel';
import { getOrThrow } from '../../framework/get-or-throw';
import type { NewItem } from '../events';
import { originalIdOf, type Item } from '../state/account';
import { findDecisionId, numberedId, wholeBillId } from '../state/item-ids';
import { itemsToReduce, reductionsToTakeBack } from './corrections';
import { listBillsToReduce, listReductionChanges } from './decided-amounts';
import { reductionsOfBill, reductionsOfDecision } from './dispute-reductions';
import type { Obligation } from './obligation';
import { buildReversal, type Postings } from './postings';
import { restorableAmount } from './taken-back';

/** Correcting several items takes several postings. The first has the obligation's id, and the others are numbered. */
export const nextItemId = ({ events }: Postings, { itemId }: Obligation): string =>
  events.length === 0 ? itemId : numberedId(itemId, events.length + 1);

const nextReversal = (postings: Postings, obligation: Obligation, reversedId: string, limit: number): NewItem =>
  buildReversal(postings.account, nextItemId(postings, obligation), reversedId, limit);

/** Takes as much of the amount as possible off earlier items, and returns the rest. Both are in minor units. */
export function reduceEarlierItems(postings: Postings, obligation: Obligation, minor: number, now: Instant): number {
  const ids = itemsToReduce(postings.account.items, obligation, minor);
  let rest = minor < 0 ? useUpReductions(postings, obligation, ids, minor) : minor;
  for (const id of ids) {
    const limit = rest > 0 && obligation.corrects ? restorableAmount(postings.account, id, now) : Infinity;
    const reversal = nextReversal(postings, obligation, id, Math.min(Math.abs(rest), limit));
    const hasDirectionOfRest = reversal.amount.minor * rest > 0;
    if (hasDirectionOfRest) {
      postings.post(reversal);
      rest -= reversal.amount.minor;
    }
    // A bill that is taken back goes as a whole before another one is lowered.
    if (wholeBillId(id) === obligation.undoes) rest = removeReductions(postings, obligation, id, rest);
  }
  return ids.reduce((unposted, id) => removeReductions(postings, obligation, id, unposted), rest);
}

/** Lowers a bill of which only its reductions are left. `adjustReductions` moves them. Returns the rest of the amount. */
function removeReductions(postings: Postings, obligation: Obligation, billId: string, minor: number): number {
  let rest = minor;
  for (const reduction of reductionsToTakeBack(postings.account.items, obligation, billId))
    rest += replaceReduction(postings, obligation, reduction, { id: billId, limit: -rest });
  return rest;
}

/** A lower bill first takes the place of what a dispute took off it. Returns the rest of the amount. */
function useUpReductions(postings: Postings, obligation: Obligation, ids: readonly string[], minor: number): number {
  let rest = minor;
  for (const id of ids) {
    const billId = originalIdOf(postings.account.items, id);
    for (const reduction of reductionsOfBill(postings.account.items, billId)) {
      const { items } = postings.account;
      const changes = listReductionChanges(items, obligation, rest);
      const { missing = 0 } =
        changes.find(({ decision }) => decision.itemId === findDecisionId(reduction.itemId)) ?? {};
      const limit = Math.min(-missing, -rest, id === billId ? Infinity : getOrThrow(items, id).left);
      rest += replaceReduction(postings, obligation, reduction, { id, limit });
    }
  }
  return rest;
}

/** Takes a reduction back, and lowers an item by as much. So what the member owes stays the same. Returns that amount. */
function replaceReduction(
  postings: Postings,
  obligation: Obligation,
  reduction: Item,
  lowered: { readonly id: string; readonly limit: number },
): number {
  if (lowered.limit <= 0) return 0;
  const takenBack = nextReversal(postings, obligation, reduction.itemId, lowered.limit);
  postings.postUnmatched(takenBack);
  postings.postUnmatched(nextReversal(postings, obligation, lowered.id, takenBack.amount.minor));
  return takenBack.amount.minor;
}

/** Gives each decision's reduction the size that it has to have, once the obligation is posted. */
export function adjustReductions(postings: Postings, obligation: Obligation): void {
  for (const { decision, missing } of listReductionChanges(postings.account.items, obligation, 0)) {
    const { items } = postings.account;
    const isTooSmall = missing > 0;
    const reversed = isTooSmall
      ? listBillsToReduce(items, obligation, decision)
      : reductionsOfDecision(items, decision.itemId);
    let rest = Math.abs(missing);
    for (const { itemId, left } of reversed) {
      const limit = Math.min(rest, left);
      if (limit === 0) continue;
      const postedId = isTooSmall
        ? numberedId(decision.itemId, postings.account.items.size)
        : nextItemId(postings, obligation);
      postings.post(buildReversal(postings.account, postedId, itemId, limit));
      rest -= limit;
    }
  }
}
