// Posts the reversals by which an obligation lowers or restores earlier items on an account. An obligation is what a
// joint action asks the account to post, such as a bill or a credit note. `Postings` collects the resulting events, and
// its `account` changes with each of them.
//
// A "reduction" is an item by which the decision on a dispute lowered a bill. When that bill is corrected, the
// reduction has to shrink or grow with it. `decided-amounts.ts` has the rule and an example.
//
// An item's `left` is the part that was not reversed. A reversal names the item that it reverses in `undoes`.
// Amounts above zero raise what the party owes. A "debt" is a bill with its increases. A "chain" is a bill with those
// that were issued again in its place, each of which `continues` an earlier one. `nth` is the order of posting.
import { orderBy, partition, sortBy, sumBy } from 'es-toolkit';
import { ifSet, money, sumMinor, type Instant } from '@jointly/kernel';
import { getOrThrow } from '../../framework/get-or-throw';
import { isOfRecord, isOutlay } from '../chart';
import type { NewItem } from '../events';
import { currentDueDate, findOriginalItemId, type Item, type Items } from '../state/account';
import { getMatches } from '../state/balances';
import { findChainId } from '../state/continued-bills';
import { sumOfDebt } from '../state/debts';
import { billsOfDispute, withDisputeScope } from '../state/disputed-bills';
import { billsAfterIncrease } from '../state/increases';
import { findDecisionId, numberedId, toObligationId } from '../state/item-ids';
import { itemsOfDecisions } from '../state/items';
import { isShareOfOutlay, outlastsCorrection } from '../state/records';
import { listItemsToReduce, reductionsToTakeBack, sumCreditLostSince } from './corrections';
import {
  decisionsOnBill,
  listDecidedBills,
  listDecisions,
  calculateMissingReduction,
  type Decision,
} from './decided-amounts';
import { reductionsOfBill, reductionsOfDecision } from './dispute-reductions';
import { listEarlierAdvances } from './lowered-advances';
import type { Obligation } from './obligation';
import { buildReversal, type Postings } from './postings';
import { trueFirst } from './sort-keys';
import { calculateRestorableAmount } from './taken-back';

/** Returns the id for the obligation's next posting. The first has the obligation's id, and the others are numbered. */
export const nextItemId = ({ events }: Postings, { itemId }: Obligation): string =>
  events.length === 0 ? itemId : numberedId(itemId, events.length + 1);

/** Builds a reversal of as much of the item as possible, up to `limit`. Its sign is opposite to the item's. */
const nextReversal = (postings: Postings, obligation: Obligation, reversedId: string, limit: number): NewItem =>
  buildReversal(postings.account, nextItemId(postings, obligation), reversedId, limit);

/**
 * A member keeps what it was paid for a recorded sale. If that was too much, it gets a bill with the usual term.
 * Proceeds that were set off are taken back, so the bills that they had settled are open again.
 */
function calculateCreditToTakeBack({ account }: Postings, creditId: string, now: Instant): number {
  const credit = getOrThrow(account.items, creditId);
  if (!isOfRecord(credit)) return calculateRestorableAmount(account, creditId, now);
  return credit.left - sumMinor(getMatches(account, creditId).filter((match) => outlastsCorrection(account, match)));
}

/**
 * Lowers the credit for what a member paid to a supplier (its outlay). The member's own share gets a new due date if
 * this opens it again. Other bills keep theirs.
 */
function takeOutlayBack(postings: Postings, { dueAt }: Obligation, reversal: NewItem): void {
  postings.post({ ...reversal, ...ifSet({ dueAt }) }, [], { isLate: (bill) => !isShareOfOutlay(bill, reversal) });
}

/** Takes as much of the amount as possible off earlier items, and returns the rest. Both are in minor units. */
export function reduceEarlierItems(postings: Postings, obligation: Obligation, minor: number, now: Instant): number {
  let remainingAmount = minor;
  const { account } = postings;
  for (const id of [
    ...listItemsToReduce(account.items, obligation, minor),
    ...listEarlierAdvances(account, obligation),
  ]) {
    const lowersDebt = remainingAmount < 0 && getOrThrow(postings.account.items, id).minor > 0;
    const forCredit = lowersDebt ? Math.min(-remainingAmount, sumCreditLostSince(account.items, obligation, id)) : 0;
    if (lowersDebt) remainingAmount += useUpReductions(postings, obligation, id, -remainingAmount - forCredit);
    const restoresDebt = remainingAmount > 0 && obligation.corrects;
    const limit = restoresDebt ? calculateCreditToTakeBack(postings, id, now) : Math.abs(remainingAmount) - forCredit;
    const reversal = nextReversal(postings, obligation, id, Math.min(Math.abs(remainingAmount), limit));
    const hasSameSignAsRest = reversal.amount.minor * remainingAmount > 0;
    if (!hasSameSignAsRest) continue;
    if (restoresDebt && isOutlay(obligation)) takeOutlayBack(postings, obligation, reversal);
    else postings.post(reversal);
    remainingAmount -= reversal.amount.minor;
  }
  return remainingAmount;
}

/**
 * Lets a correction that lowers a bill first replace what disputes took off it. If a dispute took 200 off a bill and a
 * credit note takes off 150, the reduction shrinks to 50 and the member owes the same as before.
 * @returns the part of `wholeLowering` that has replaced reductions
 */
function useUpReductions(postings: Postings, obligation: Obligation, id: string, wholeLowering: number): number {
  const { items } = postings.account;
  const billId = findOriginalItemId(items, id);
  // An item without a reduction takes no more than is left of it. The rest is taken off the next item.
  const isReduced = reductionsOfBill(items, id).length > 0;
  const lowering = isReduced ? wholeLowering : Math.min(wholeLowering, getOrThrow(items, id).left);
  if (lowering === 0) return 0;
  // These are read anew each time, since every swap changes the account.
  const currentItems = (): Items => postings.account.items;
  const unreversedAmount = (): number => getOrThrow(currentItems(), id).left;
  let remainingAmount = lowering;

  for (const decision of decisionsOnBill(items, obligation, billId))
    for (const { itemId: reductionId, undoes: reducedBillId = '' } of reductionsOfDecision(items, decision.itemId)) {
      const comingChange = -remainingAmount;
      const excessReduction = -calculateMissingReduction(currentItems(), obligation, decision, comingChange);
      const replaceableAmount = Math.min(remainingAmount, excessReduction);
      // The item can be the voiding of a credit note, which has raised the reduced bill.
      const hasRaisedBill = id !== billId && reducedBillId === billId;
      const swap = hasRaisedBill
        ? { reductionId, loweredId: id, limit: Math.min(replaceableAmount, unreversedAmount()) }
        : { reductionId, loweredId: reducedBillId, limit: replaceableAmount };
      remainingAmount -= swapReduction(postings, obligation, swap);
    }

  // A debt that is cancelled as a whole also loses its remaining reductions. `adjustReductions` moves them to another.
  for (const { itemId: reductionId } of reductionsToTakeBack(currentItems(), obligation, id)) {
    const amountBeyondDebt = remainingAmount - sumOfDebt(currentItems(), getOrThrow(items, id), 'left');
    remainingAmount -= swapReduction(postings, obligation, { reductionId, loweredId: id, limit: amountBeyondDebt });
  }
  return lowering - remainingAmount;
}

interface Swap {
  readonly reductionId: string;
  readonly loweredId: string;
  readonly limit: number;
}

/**
 * Reverses a reduction, up to `limit`, and lowers an item by as much, so the member owes the same. Returns that amount.
 * `findSwappedDecision` relies on the two postings following each other.
 */
function swapReduction(postings: Postings, obligation: Obligation, { reductionId, loweredId, limit }: Swap): number {
  if (limit <= 0) return 0;
  const reductionReversal = nextReversal(postings, obligation, reductionId, limit);
  const swappedAmount = reductionReversal.amount.minor;
  const settlesNothing: readonly string[] = [];
  postings.post(reductionReversal, settlesNothing, { isSwap: true });
  const lowering = nextReversal(postings, obligation, loweredId, swappedAmount);
  postings.post(lowering, settlesNothing, { isSwap: true });
  return swappedAmount;
}

/**
 * Lowers the disputed amount of a debt to what mediators decided, beginning with what is due last. What was added since
 * the dispute began stays owed.
 *
 * Example: a bill of 100 is due in March, and its increase of 20 in May. Mediators decide on 70. If all 120 were
 * disputed, the increase loses 20 and the bill 30. If the increase came after the dispute began, it stays, and the
 * bill loses 30.
 */
export function postDecision(postings: Postings, obligation: Obligation, disputedBill: Item, decided: number): void {
  const { items, currency } = postings.account;
  const bills = listBillsToDecide(items, withDisputeScope(items, disputedBill));
  const billed = sumBy(bills, ({ left }) => left);
  const firstDisputed = obligation.disputed?.minor ?? Math.min(billed, disputedBill.minor);
  // A second decision that lowers the debt is about the debt as corrections have left it.
  const lowersAgain = disputedBill.isDecided && decided < billed;
  const disputed = lowersAgain ? Math.min(billed, firstDisputed) : firstDisputed;
  if (decided >= disputed) return;
  const decision = { reduction: disputed - decided, undisputed: billed - disputed };
  // The bills are stacked by their due dates: 0 to 100, and 100 to 120. Each loses its part between `decided` and
  // `disputed`.
  let top = billed;
  for (const { itemId, left } of bills) {
    const minor = Math.min(top, disputed) - Math.max(top - left, decided);
    top -= left;
    if (minor <= 0) continue;
    const reduction = nextReversal(postings, obligation, itemId, minor);
    // Only the first posting states the decision.
    postings.post(postings.events.length === 0 ? { ...reduction, decision } : reduction);
  }
  if (postings.events.length > 0) return;
  // A correction has lowered the debt enough. A reduction of zero keeps the decision in case the debt rises again.
  const emptyReduction = { ...nextReversal(postings, obligation, disputedBill.itemId, 0), amount: money(0, currency) };
  postings.post({ ...emptyReduction, decision }, [], { isSwap: true });
}

/** Lists the bills from the top of the debt down. A decision on an increase leaves out the bills below it. */
function listBillsToDecide(items: Items, disputedBill: Item): Item[] {
  // Among bills with the same due date, the disputed one is lowered first, at its own rates of tax.
  const bills = sortBy(billsOfDispute(items, disputedBill), [
    trueFirst((bill: Item) => bill.itemId === disputedBill.itemId),
  ]);
  const laterIncreases = disputedBill.isIncreaseOnly ? billsAfterIncrease(items, disputedBill) : [];
  return [...latestDueFirst(items, laterIncreases), ...latestDueFirst(items, bills)];
}

const latestDueFirst = (items: Items, bills: readonly Item[]): Item[] =>
  orderBy(bills, [(bill) => currentDueDate(items, bill)], ['desc']);

/** Gives each decision's reduction the size that it has to have, once the obligation is posted. */
export function adjustReductions(postings: Postings, obligation: Obligation): void {
  for (const decision of listDecisions(postings.account.items, obligation)) {
    const { items } = postings.account;
    const missingReduction = calculateMissingReduction(items, obligation, decision);
    // A reduction grows by reversing a part of a bill, and shrinks by being reversed itself.
    const mustGrow = missingReduction > 0;
    const itemsToReverse = mustGrow
      ? billsToReduce(items, obligation, decision)
      : reductionsOfDecision(items, decision.itemId);
    let remainingAmount = Math.abs(missingReduction);
    for (const { itemId, left } of itemsToReverse) {
      const limit = Math.min(remainingAmount, left);
      if (limit === 0) continue;
      const postedId = mustGrow
        ? numberedId(decision.itemId, postings.account.items.size)
        : nextItemId(postings, obligation);
      // If this obligation has just issued the bill again, the reduction frees credit that the bill took back.
      const newBill = postings.events.find(({ data }) => data.itemId === itemId && data.continues)?.data;
      postings.post(buildReversal(postings.account, postedId, itemId, limit), [], { newBill });
      remainingAmount -= limit;
    }
  }
}

/**
 * Lists the bills on which a reduction can grow, in the order in which they are reduced. The chains that the decision
 * lowered come first, beginning with what is due last. Among equals, the bill that this obligation posted comes first,
 * and then the bill that the decision named.
 */
function billsToReduce(items: Items, obligation: Obligation, decision: Decision): Item[] {
  const bills = sortBy(listDecidedBills(items, obligation, decision), [
    trueFirst((bill: Item) => toObligationId(bill.itemId) === obligation.itemId),
    trueFirst((bill: Item) => bill.itemId === decision.undoes),
  ]);
  const loweredChainIds = itemsOfDecisions(items)
    .filter(({ itemId }) => findDecisionId(itemId) === decision.itemId)
    .map((reduction) => findChainId(items, reduction))
    .filter((chainId) => getOrThrow(items, chainId).nth < decision.nth);
  const [lowered, others] = partition(bills, (bill) => loweredChainIds.includes(findChainId(items, bill)));
  return [...latestDueFirst(items, lowered), ...others];
}
