// Builds the items of a bill that is issued again after a correction. The amount that was billed before keeps its due
// date: the new item "continues" the earlier bill. Only an increase gets a new due date ("is due anew"). So a
// correction does not change the member's reliability.
//
// Example: a bill of 900, due on 1 March, is voided and issued again for 1,000. The account gets an item of 900 that is
// due on 1 March, and an item of 100 with the new due date.
//
// A "chain" is a first bill with all bills that continue it. An item's `left` is the part that was not reversed, and
// `nth` is its place in the order of posting. Only bills that count for reliability have `observed`.
import { partition, sortBy, sumBy, uniqBy } from 'es-toolkit';
import { daysAfter, ifSet, money, sumMinor, type Instant } from '@jointly/kernel';
import type { NewItem } from '../events';
import { currentDueDate, findItem, type Item, type Items, type OpenAccount } from '../state/account';
import { findChainId, firstBill, partsOfBill } from '../state/continued-bills';
import { findBillForGoods } from '../state/debt-of-bill';
import { billsOfDebt, findDebtId, wasDisputed } from '../state/debts';
import {
  isPrepayment,
  billPartId,
  cancellationId,
  isChangeByDispute,
  toObligationId,
  redatingId,
} from '../state/item-ids';
import { decisionsOnBill, calculateMissingReduction } from './decided-amounts';
import type { Obligation } from './obligation';
import { buildReversal, type Postings } from './postings';
import { billsForSameThing, itemsForSameThing, sharesDocument } from '../state/same-thing';
import { falseFirst } from './sort-keys';
import { calculateContinuableAmount, findLastTakenBack } from './taken-back';

/** A part of a new bill, in minor units. */
interface Part {
  readonly minor: number;
  /** The bill that it continues. */
  readonly earlier?: Item;
  /** How much of this part is an increase over the earlier bill. */
  readonly added?: number;
  /** Absent if it is due anew. */
  readonly dueAt?: Instant;
  /** The bill for another invoice, if this part only restores what a correction took off that one. */
  readonly otherBill?: Item | undefined;
}

/**
 * Returns what decisions on disputes will take off the parts that continue a bill's debt.
 * @param available how much of the new bill those parts can get at most
 */
type ReductionCalculator = (bill: Item, available: number) => number;

/**
 * Divides a new debt among the earlier bills that it continues. The oldest chain is served first, so prepayments come
 * first, as they did on the first bill.
 */
function divideAmongEarlierBills(
  account: OpenAccount,
  bills: readonly Item[],
  debt: NewItem,
  calculateReduction: ReductionCalculator,
  now: Instant,
): Part[] {
  const { items } = account;
  let remainingAmount = debt.amount.minor;
  const chainNumber = (bill: Item): number => firstBill(items, bill).nth;
  const latestOfEachChain = uniqBy(bills.toReversed(), chainNumber);
  const shares = sortBy(latestOfEachChain, [chainNumber]).map((earlier) => ({
    minor: 0,
    earlier,
    dueAt: currentDueDate(items, earlier) ?? now,
  }));

  /** A decision reduces the whole debt, so a share gets only the part of the reduction that the others don't rely on. */
  function calculateReductionOf(bill: Item): number {
    const sharesOfDebt = shares.filter(({ earlier }) => findDebtId(items, earlier) === findDebtId(items, bill));
    const reliedOn = sumBy(sharesOfDebt, ({ earlier, minor }) =>
      earlier === bill ? 0 : Math.max(0, minor - calculateContinuableAmount(account, earlier, 0, now)),
    );
    return Math.max(0, calculateReduction(bill, remainingAmount + sumMinor(sharesOfDebt)) - reliedOn);
  }

  function fillShares(limitForBill: (bill: Item) => number): void {
    for (const share of shares) {
      const reduction = calculateReductionOf(share.earlier);
      const room = calculateContinuableAmount(account, share.earlier, reduction, now) - share.minor;
      const minor = Math.max(0, Math.min(remainingAmount, room, limitForBill(share.earlier)));
      share.minor += minor;
      remainingAmount -= minor;
    }
  }

  // Each bill first gets what the latest correction took off it, and then as much as it has room for.
  const upToLastCorrection = findLastTakenBack(account, latestOfEachChain);
  const withoutLimit = () => Infinity;
  fillShares(upToLastCorrection);
  fillShares(withoutLimit);
  return shares.filter(({ minor }) => minor > 0);
}

/**
 * Adds the increase as a part of its own. It joins the last part instead if their due dates are less than a day apart,
 * and that part is neither overdue nor a prepayment.
 */
function withIncrease(parts: readonly Part[], added: number, dueAt: Instant, now: Instant): Part[] {
  if (added === 0) return [...parts];
  const last = parts.at(-1);
  const withSeparateIncrease = [...parts, { minor: added }];
  if (last?.dueAt === undefined) return withSeparateIncrease;
  const isOverdue = last.dueAt < now;
  const isDueMuchEarlier = daysAfter(last.dueAt, 1) <= dueAt;
  const isPrepaid = last.earlier !== undefined && isPrepayment(last.earlier.debtId ?? last.earlier.itemId);
  if (isOverdue || isDueMuchEarlier || isPrepaid) return withSeparateIncrease;
  const increasedLast = { ...last, minor: last.minor + added, added };
  return [...parts.slice(0, -1), increasedLast];
}

/** Adds what no earlier bill can take as an increase. Parts of other invoices get none of it, and come last. */
function completeParts(parts: readonly Part[], { amount, dueAt }: NewItem, now: Instant): Part[] {
  const [ownParts, otherParts] = partition(parts, ({ otherBill }) => otherBill === undefined);
  return [...withIncrease(ownParts, amount.minor - sumMinor(parts), dueAt ?? now, now), ...otherParts];
}

/**
 * Voiding an invoice can take off more than is left of its bill, as after a moved order. The rest comes off the bill
 * for another invoice, such as freight. This finds that bill, if the part restores it.
 */
function findOtherBill({ items }: OpenAccount, obligation: Obligation, { earlier }: Part): Item | undefined {
  if (!earlier || obligation.document === undefined || isPrepayment(findDebtId(items, earlier))) return undefined;
  const bills = billsOfDebt(items, earlier);
  if (bills.some((bill) => sharesDocument(bill, obligation))) return undefined;
  return bills.findLast(({ left, document }) => left > 0 && document !== undefined);
}

/** Builds one item for each part. The first item has the bill's id, so a part that was paid ahead comes last. */
function buildBillItems({ items }: OpenAccount, debt: NewItem, parts: readonly Part[]): NewItem[] {
  const isPrepaid = ({ earlier }: Part) => earlier !== undefined && isPrepayment(firstBill(items, earlier).itemId);
  const { unsigned = 0 } = debt.observed ?? {};
  // The member signed for this much of the bill. The first parts use it up, and the rest of the bill is unsigned.
  let remainingSignedAmount = debt.amount.minor - unsigned;
  const prepaidLast = sortBy(parts, [falseFirst(isPrepaid)]);
  return prepaidLast.map(({ minor, earlier, added = 0, dueAt, otherBill }, index) => {
    const reliabilityTerms = earlier?.observed ?? debt.observed;
    const unsignedPart = minor > remainingSignedAmount && { unsigned: minor - remainingSignedAmount };
    remainingSignedAmount = Math.max(0, remainingSignedAmount - minor);
    return {
      ...debt,
      itemId: index === 0 ? debt.itemId : billPartId(debt.itemId, index + 1),
      amount: money(minor, debt.amount.currency),
      ...ifSet({ dueAt, document: otherBill?.document, formerDocuments: otherBill?.formerDocuments }),
      ...(earlier && { continues: { billId: earlier.itemId, minor: minor - added } }),
      ...(reliabilityTerms && {
        observed: { graceDays: reliabilityTerms.graceDays, reference: reliabilityTerms.reference, ...unsignedPart },
      }),
    };
  });
}

/**
 * Calculates what decisions on disputes will take off a new part of this bill's chain. They first reduce what the
 * obligation has already restored of that chain.
 */
function calculateComingReduction(
  { items }: OpenAccount,
  obligation: Obligation,
  bill: Item,
  unpostedAmount: number,
): number {
  const decisions = decisionsOnBill(items, obligation, bill.itemId);
  if (decisions.length === 0) return 0;
  const isPostedByObligation = (item: Item) => toObligationId(item.itemId) === obligation.itemId;
  const raisesThisChain = (item: Item) =>
    item.minor > 0 && !isChangeByDispute(item) && findChainId(items, item) === findChainId(items, bill);
  const restored = itemsForSameThing(items, obligation).filter(isPostedByObligation).filter(raisesThisChain);
  const missingReduction = sumBy(decisions, (decision) =>
    calculateMissingReduction(items, obligation, decision, unpostedAmount),
  );
  return Math.max(0, missingReduction - sumMinor(restored));
}

/**
 * Lists the earlier bills that an obligation can continue. An invoice for something else, such as freight, has none.
 */
function continuableBills({ items }: OpenAccount, obligation: Obligation): Item[] {
  const bills = billsForSameThing(items, obligation);
  if (obligation.document === undefined) return withoutOtherInvoices(items, obligation, bills);
  const replaced = itemsForSameThing(items, obligation).filter((item) => sharesDocument(item, obligation));
  const chainIds = replaced.map((item) => findChainId(items, item));
  return bills.filter((bill) => chainIds.includes(findChainId(items, bill)));
}

/**
 * If a member of a purchase takes more goods, that does not bill again what the supplier took off another invoice, such
 * as that for freight. Such a bill is left out, unless an earlier change of quantities has lowered it.
 */
function withoutOtherInvoices(items: Items, obligation: Obligation, bills: Item[]): Item[] {
  if (obligation.action.kind !== 'bulkPurchase') return bills;
  const isPrepaid = (bill: Item) => isPrepayment(findDebtId(items, bill));
  const [prepayments, finalBills] = partition(bills, isPrepaid);
  const billForGoods = findBillForGoods(items, finalBills);
  const changes = itemsForSameThing(items, obligation).filter(({ undoes, document }) => undoes && !document);
  const debtIds = [...prepayments, billForGoods ?? [], ...changes].flat().map((item) => findDebtId(items, item));
  return bills.filter((bill) => debtIds.includes(findDebtId(items, bill)));
}

/**
 * Builds the item for a corrected line of dues or of an opening list. Such a line counts for no member's reliability.
 * So it stays one item with the old due date, even if its amount rises.
 */
function replaceBatchLine({ items }: OpenAccount, line: Item, debt: NewItem): NewItem {
  const continues = { billId: line.itemId, minor: Math.min(line.minor, debt.amount.minor) };
  return { ...debt, ...ifSet({ dueAt: currentDueDate(items, line) }), ...(line.minor > 0 && { continues }) };
}

/** The items to post for a new debt: one for each earlier bill that it continues, and one for the rest. */
export function buildItemsOfDebt(account: OpenAccount, obligation: Obligation, debt: NewItem, now: Instant): NewItem[] {
  const replaced = findItem(account, obligation.replaces);
  if (replaced) {
    const item = replaceBatchLine(account, replaced, debt);
    return [obligation.isDueAnew ? { ...item, ...ifSet({ dueAt: debt.dueAt }) } : item];
  }
  // The terms of a purchase say when a prepayment is due.
  if (!debt.observed || !obligation.corrects || isPrepayment(debt.itemId)) return [debt];
  const calculateReduction = (bill: Item, available: number) =>
    calculateComingReduction(account, obligation, bill, available);
  const parts = divideAmongEarlierBills(account, continuableBills(account, obligation), debt, calculateReduction, now);
  const markedParts = parts.map((part) => ({ ...part, otherBill: findOtherBill(account, obligation, part) }));
  return buildBillItems(account, debt, completeParts(markedParts, debt, now));
}

/**
 * Finds the right bill that was posted before the obligation took the wrong one back, and the bills that it replaces.
 */
function findReplacement({ account: { items }, events }: Postings, obligation: Obligation) {
  const { replacedBy, undoes } = obligation;
  if (!replacedBy) return undefined;
  const bills = billsForSameThing(items, obligation);
  const lowered = bills.filter(({ itemId }) => events.some(({ data }) => data.undoes === itemId));
  // A credit note for a part of a bill leaves that bill in place.
  if (undoes === undefined && lowered.some(({ left }) => left > 0)) return undefined;
  const isUntouched = (item: Item) =>
    item.left === item.minor &&
    !item.continues &&
    !wasDisputed(items, item) &&
    partsOfBill(items, item.itemId).length === 1;
  const hasReplacingDocument = (item: Item) => replacedBy.includes(item.document ?? '');
  const isPostedAfterWrongBills = (item: Item) => lowered.every(({ nth }) => nth < item.nth);
  const bill = bills.find((item) => hasReplacingDocument(item) && isPostedAfterWrongBills(item) && isUntouched(item));
  return bill && { bill, lowered };
}

/**
 * Gives a right bill the due date of the wrong bill, if the right bill was posted before the wrong one was taken back.
 * To do that, it reverses the right bill and posts it again.
 */
export function redateReplacement(postings: Postings, obligation: Obligation, now: Instant): void {
  const replacement = findReplacement(postings, obligation);
  if (!replacement) return;
  const { account } = postings;
  const { itemId, kind, minor, action, against, observed, document } = replacement.bill;
  const dueAt = currentDueDate(account.items, replacement.bill);
  const debt = {
    itemId,
    kind,
    amount: money(minor, account.currency),
    ...ifSet({ action, against, observed, document, dueAt }),
  };
  // The right bill is on the account already.
  const unpostedAmount = 0;
  const calculateReduction = (bill: Item) => calculateComingReduction(account, obligation, bill, unpostedAmount);
  const parts = divideAmongEarlierBills(account, replacement.lowered, debt, calculateReduction, now);
  const [first, ...furtherItems] = buildBillItems(account, debt, completeParts(parts, debt, now));
  if (!first?.continues) return;

  // The bill is reversed as a whole. Reversing a part of that reversal restores the first part, with the old due date.
  const reversalId = redatingId(itemId);
  postings.post({ ...buildReversal(account, reversalId, itemId), ...ifSet({ document }) });
  const restored = buildReversal(postings.account, cancellationId(reversalId), reversalId, first.amount.minor);
  postings.post({ ...restored, continues: first.continues, ...ifSet({ dueAt: first.dueAt, document }) });
  for (const item of furtherItems) postings.post(item);
}
