// When a correction lowers a bill, the payments that had settled it become free and may pay other bills. If the amount
// is then billed again, these functions find out how much of it can keep its old due date, and move the payments back.
//
// Example: a paid bill of 900 is voided after its due date, and issued again. The new bill keeps the old due date only
// as far as the old payment settles it again at once. If the member got 400 back meanwhile, those 400 are due anew.
//
// An item's `left` is the part that was not reversed, `open` the unmatched part of that, and `nth` its place in the
// order of posting. Its `changed` lists the changes that its posting made to earlier matches. A "chain" is a first bill
// with all bills that charge its amount again ("continue" it).
// A match says how much of a `debit` a `credit` settles, and `by` names the posting that made it. A correction can take
// the place of a reduction from a dispute. `findSwappedDecision` then returns the id of that dispute's decision.
import { maxBy, partition, sumBy } from 'es-toolkit';
import { sumMinor, type Instant } from '@jointly/kernel';
import { getOrThrow } from '../../framework/get-or-throw';
import { isOfRecord, isOutlay } from '../chart';
import type { Posting } from '../events';
import {
  currentDueDate,
  findOriginalItemId,
  type Item,
  type Items,
  type Match,
  type OpenAccount,
} from '../state/account';
import { getMatches } from '../state/balances';
import { billsOfChain, findChainId } from '../state/continued-bills';
import { regainsPayments } from '../state/debt-of-bill';
import { billsOfDebt } from '../state/debts';
import { isPrepayment, isDeferral, isPostedByDecision, toObligationId, redatingId } from '../state/item-ids';
import { findIssueDate, findKnownDate, isPostedAfter, itemsOfAction, itemsOfDecisions } from '../state/items';
import { isShareOfOutlay } from '../state/records';
import { findSwappedDecision, isStandingDecision } from './dispute-reductions';
import type { Draft } from './draft';
import { listRegainedAndLost, sumRecovered, undoRecovery } from './past-matches';
import { spareAmount } from './spare-credit';

/** Lists the bills of a chain. The bills of a recorded action don't continue each other, but belong to one debt. */
const listBills = ({ items }: OpenAccount, bill: Item): Item[] =>
  isOfRecord(bill) ? billsOfDebt(items, bill) : billsOfChain(items, bill);

/** Lists the corrections that lowered a bill's chain, without decisions on disputes and returns of prepayments. */
function listCorrections(account: OpenAccount, bill: Item): Item[] {
  const billIds = listBills(account, bill).map(({ itemId }) => itemId);
  if (!bill.action) return [];
  return itemsOfAction(account.items, bill.action).filter(
    ({ itemId, undoes = '' }) =>
      billIds.includes(undoes) && !isPostedByDecision(itemId) && !isDeferral(itemId) && !isPrepayment(itemId),
  );
}

const isOfSameChain = (items: Items, first: Item, second: Item): boolean =>
  findChainId(items, first) === findChainId(items, second);

/** Whether the match was made by a posting of the same obligation as this correction. */
const isMadeWith = (correction: Item, { by }: Match): boolean =>
  toObligationId(by) === toObligationId(correction.itemId);

/** Whether the item reverses a bill only so that it can be restored with another due date. */
const isRedating = ({ itemId, undoes = '' }: Item): boolean => itemId === redatingId(undoes);

/**
 * Finds the latest voided invoice or credit note that lowered any of these bills. Returns a function that tells how
 * much this document took off a bill's chain since that bill was posted.
 */
export function findLastTakenBack(account: OpenAccount, bills: readonly Item[]): (bill: Item) => number {
  const correctionsSince = (bill: Item) =>
    listCorrections(account, bill).filter(({ nth, left }) => nth > bill.nth && left > 0);
  const latest = maxBy(bills.flatMap(correctionsSince), ({ nth }) => nth);
  if (!latest?.document) return () => 0;
  // A corrected invoice can keep its number. What was taken off before its last bill belongs to an earlier version.
  const billsOfDocument = bills.filter(({ document, nth }) => document === latest.document && nth < latest.nth);
  const isOfLatestVersion = ({ document, nth }: Item) =>
    document === latest.document && billsOfDocument.every((bill) => bill.nth < nth);
  return (bill) => sumBy(correctionsSince(bill).filter(isOfLatestVersion), ({ left }) => left);
}

/**
 * Lists the matches of a bill that a correction undid, the oldest first. It leaves out matches that the same obligation
 * had made just before. The list is empty if the correction only took the place of a dispute's reduction.
 */
function listUndoneMatches({ items }: OpenAccount, correction: Item): Match[] {
  if (findSwappedDecision(items, correction)) return [];
  const billId = findOriginalItemId(items, correction.itemId);
  return correction.changed
    .filter((change) => change.debit === billId && change.minor < 0 && !isMadeWith(correction, change))
    .map((match) => ({ ...match, minor: -match.minor }))
    .reverse();
}

/**
 * Lists the matches by which a credit has paid other debts since a correction. A member's debt that fell due meanwhile
 * is left out. It keeps the credit, because the member saw it as paid. So does a refund that was paid meanwhile.
 */
function listMatchesSince(account: OpenAccount, creditId: string, correction: Item, now: Instant): Match[] {
  const { items, whose } = account;
  return getMatches(account, creditId).filter(({ debit, by }) => {
    const bill = getOrThrow(items, debit);
    const isSameShare = isOfRecord(bill) && !isOutlay(bill) && bill.action?.id === correction.action?.id;
    if (isSameShare || isOfSameChain(items, bill, correction)) return false;
    const dueAt = currentDueDate(items, bill) ?? now;
    const fellDue = whose.party.kind === 'MEMBER' && (findKnownDate(correction) ?? now) < dueAt && dueAt < now;
    // Money that was paid out before the correction was not meant to refund it. It is a debt like any other.
    const isDebt = bill.kind === 'OBLIGATION' || (bill.kind === 'PAYMENT' && bill.nth < correction.nth);
    if (!isDebt || fellDue) return false;
    const causeOfMatch = items.get(by);
    return causeOfMatch !== undefined && causeOfMatch.nth >= correction.nth;
  });
}

/**
 * Lists how much each correction took off the debt that no later bill has charged again, the latest correction first.
 * A later bill first charges what the latest correction before it took off.
 */
function listNotRebilled({ items }: OpenAccount, bill: Item, corrections: readonly Item[]) {
  const amounts = corrections.toReversed().map((correction) => ({ correction, minor: correction.left }));
  for (const { itemId, nth, continues } of billsOfChain(items, bill)) {
    const billPosition = items.get(redatingId(itemId))?.nth ?? nth;
    const earlierAmounts = amounts.filter(({ correction }) => correction.nth < billPosition);
    useUp(earlierAmounts, continues?.minor ?? 0);
  }
  return amounts;
}

/**
 * Calculates how much of a bill's chain can be billed again with its old due date. Once that date has passed, this is
 * only what was overdue already or is settled again at once. So a correction never makes a member late.
 * @param reduction what a decision on a dispute will take off the debt again
 */
export function calculateContinuableAmount(account: OpenAccount, bill: Item, reduction: number, now: Instant): number {
  const dueAt = currentDueDate(account.items, bill) ?? now;
  const corrections = listCorrections(account, bill).filter((correction) => !isRedating(correction));
  const rebilledAmount = sumBy(billsOfChain(account.items, bill), ({ continues }) => continues?.minor ?? 0);
  const takenBackAmount = sumBy(corrections, ({ left }) => left) - rebilledAmount;
  if (dueAt >= now) return takenBackAmount;
  const claimed = new Map<string, number>();
  const overdueOrSettled = sumBy(listNotRebilled(account, bill, corrections), ({ correction, minor: limit }) => {
    if (findSwappedDecision(account.items, correction)) return 0;
    return claimOverdueOrSettled(account, correction, { dueAt, limit, claimed }, now);
  });
  return Math.min(takenBackAmount, overdueOrSettled + reduction);
}

/** The due date of the bill, and the most that can count for one correction, in minor units. */
interface Claim {
  readonly dueAt: Instant;
  readonly limit: number;
  /** How much of each credit is counted already. Several corrections can free one credit, but it pays only once. */
  readonly claimed: Map<string, number>;
}

/**
 * Calculates how much of what a correction took off a bill was overdue already, or was settled by credits that can
 * settle it again. What was settled late counts as overdue once its payment or write-off is reversed.
 *
 * Example: a bill of 900 is voided after its due date, when 600 are paid. The other 300 were overdue. The member then
 * gets 400 of its payment back, so 200 can settle the new bill. The result is 500.
 */
function claimOverdueOrSettled(account: OpenAccount, correction: Item, claim: Claim, now: Instant): number {
  const { dueAt, limit, claimed } = claim;
  const undoneMatches = listUndoneMatches(account, correction);
  const wasPastDue = (findIssueDate(correction) ?? now) > dueAt;
  const amountTakenOff = -correction.minor;
  const unpaidAmount = amountTakenOff - sumMinor(undoneMatches);
  let total = wasPastDue ? Math.min(limit, unpaidAmount) : 0;
  for (const { credit, minor } of undoneMatches) {
    const creditItem = getOrThrow(account.items, credit);
    const isOverdueAgain = creditItem.left === 0 && isPostedAfter(creditItem, dueAt);
    const spentElsewhere = sumMinor(listMatchesSince(account, credit, correction, now));
    const spentOnOverdue = wasPastDue ? sumMovedWithinChain(account, credit, correction) : 0;
    const claimedBefore = claimed.get(credit) ?? 0;
    // What the credit has paid of other debts since the correction can be taken back from them.
    const available = Math.max(0, spareAmount(account, credit, correction, claimed) + spentElsewhere - claimedBefore);
    const amount = Math.min(minor, limit - total, isOverdueAgain ? minor : available + spentOnOverdue);
    claimed.set(credit, claimedBefore + Math.max(0, amount - spentOnOverdue));
    total += amount;
  }
  return total;
}

/** What a credit that a correction freed has paid at once of other bills with the same due date. */
function sumMovedWithinChain(account: OpenAccount, creditId: string, correction: Item): number {
  const { items } = account;
  const matches = getMatches(account, creditId).filter((match) => isMadeWith(correction, match));
  return sumMinor(matches.filter(({ debit }) => isOfSameChain(items, getOrThrow(items, debit), correction)));
}

/**
 * When a credit note is voided, its amount returns to the bill. This calculates how much can return without making the
 * member late. The result is Infinity if all of it can.
 */
export function calculateRestorableAmount(account: OpenAccount, creditId: string, now: Instant): number {
  const { items } = account;
  const credit = getOrThrow(items, creditId);
  const bill = getOrThrow(items, findOriginalItemId(items, creditId));
  const dueAt = currentDueDate(items, bill) ?? now;
  const countsForReliability = bill.observed !== undefined;
  const fellDueSinceCredit = (findKnownDate(credit) ?? now) <= dueAt && dueAt < now;
  const canMakeLate = countsForReliability && fellDueSinceCredit;
  const isDecidedSince = itemsOfDecisions(items).some(
    ({ itemId, undoes, nth }) => undoes === bill.itemId && nth > credit.nth && isStandingDecision(items, itemId),
  );
  // A decision on a dispute takes the amount off again if it came after the credit, or if the credit had replaced it.
  const swappedDecisionId = findSwappedDecision(items, credit);
  const isReducedAgain =
    isDecidedSince || (swappedDecisionId !== undefined && isStandingDecision(items, swappedDecisionId));
  return canMakeLate && !isReducedAgain ? sumMinor(listUndoneMatches(account, credit)) : Infinity;
}

/**
 * Settles a bill with the credits that had settled the earlier bills of its chain. If such a credit has paid other
 * bills since, it is taken back from them.
 */
export function settleAsBefore(draft: Draft, billId: string, now: Instant): void {
  const [redatings, corrections] = partition(listCorrections(draft.account, draft.item(billId)), isRedating);
  const latestCorrectionsFirst = corrections.toReversed();
  // A bill of 100 was paid and voided. Its replacement regained the payment, and was voided too. Both corrections have
  // undone a match of 100, but the third bill claims only 100. `regained` has such amounts, so that they count once.
  const regained = listBills(draft.account, draft.item(billId)).flatMap((bill) => listRegainedAndLost(draft, bill));
  for (const correction of [...latestCorrectionsFirst, ...redatings])
    for (const { credit, minor, by } of listUndoneMatches(draft.account, correction)) {
      const regainedSince = regained.filter((entry) => entry.credit === credit && entry.nth > correction.nth);
      const repeatedAmount = useUp(regainedSince, minor);
      const laterBill = draft.account.items.get(by);
      if (laterBill && regainsPayments(laterBill)) regained.push({ credit, minor, nth: laterBill.nth });
      const neededAmount = Math.min(minor - repeatedAmount, draft.item(billId).open);
      regainCredit(draft, { billId, credit, correction }, neededAmount, now);
    }
}

interface CreditToRegain {
  readonly billId: string;
  readonly credit: string;
  readonly correction: Item;
}

/**
 * Settles up to `minor` of a bill with a credit that a correction had freed. Suppliers' invoices and credit notes have
 * `regain` in supplier-paper-again.ts, where due dates don't matter and the freed item can have either direction.
 */
function regainCredit(draft: Draft, { billId, credit, correction }: CreditToRegain, minor: number, now: Instant): void {
  // If a record's day is corrected, its outlay is reversed and posted again under another id.
  const isReposted = draft.item(credit).left === 0 && isShareOfOutlay(draft.item(billId), draft.item(credit));
  const credits = isReposted ? billsOfDebt(draft.account.items, draft.item(credit)) : [draft.item(credit)];
  // What later payments have replaced of a write-off is not written off again.
  const bills = billsOfDebt(draft.account.items, draft.item(billId));
  const usedUp = draft.item(credit).kind === 'WRITE_OFF' ? sumRecovered(draft, draft.item(credit), bills) : 0;
  let neededAmount = minor;
  for (const { itemId } of credits) {
    const findSpare = () => Math.max(0, spareAmount(draft.account, itemId, correction) - usedUp);
    undoRecovery(draft, itemId, correction, neededAmount);
    const matchesWithOtherBills = listMatchesSince(draft.account, itemId, correction, now);
    for (const match of matchesWithOtherBills) draft.reduce(match, neededAmount - findSpare());
    neededAmount -= draft.match(billId, itemId, Math.min(neededAmount, findSpare()));
  }
}

/** Takes up to `limit` off these amounts, and returns what it took. */
function useUp(amounts: readonly { minor: number }[], limit: number): number {
  let usedAmount = 0;
  for (const amount of amounts) {
    const minor = Math.min(amount.minor, limit - usedAmount);
    amount.minor -= minor;
    usedAmount += minor;
  }
  return usedAmount;
}

/**
 * A bill that is issued again takes its credits back before a dispute's reduction is repeated on it. What it then no
 * longer needs returns to the bills that had it before the latest correction.
 */
export function returnUnneededCredit(draft: Draft, newBill: Posting): void {
  const correction = listCorrections(draft.account, draft.item(newBill.itemId)).at(-1);
  if (!correction) return;
  for (const change of newBill.matches.toReversed()) {
    const causeOfMatch = draft.account.items.get(change.by);
    if (!causeOfMatch || causeOfMatch.nth >= correction.nth) continue;
    // Only a match that the new bill lowered has an amount above zero here.
    const minor = Math.min(-change.minor, draft.item(change.debit).open, spareAmount(draft.account, change.credit));
    if (minor > 0) draft.restore({ ...change, minor });
  }
}
