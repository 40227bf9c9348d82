// Computes everything that a new item, a rejection, a dispute or the end of a joint action changes on an account.
// A match records how much of a debit, such as a bill, a credit has settled. An item's `open` is its unmatched part. A
// reversal names the item that it reverses in `undoes`. A `Draft` is a working copy of the account.
import { ifSet, latest, type Instant } from '@jointly/kernel';
import { getOrThrow, updateOrThrow } from '../../framework/get-or-throw';
import { isOutlay } from '../chart';
import type { Effects, NewItem, Posting } from '../events';
import type { Action, Standing } from '../events/schemas';
import {
  withPostedItem,
  withoutBinding,
  currentDueDate,
  findItem,
  isMembersPayment,
  findOriginalItemId,
  type OpenAccount,
} from '../state/account';
import { settlingCredits } from '../state/balances';
import { regainsPayments } from '../state/debt-of-bill';
import { billsOfDispute, findHold } from '../state/disputed-bills';
import { getAccountingDate } from '../state/dates';
import { itemsOfAction, type Item, type Items } from '../state/items';
import { changedTakings } from '../state/takings';
import { Draft } from './draft';
import { makeRoom } from './later-credits';
import { doubleEntryLines } from './lines';
import { undoMatches, matchWith, cancelInstalments, matchOpenItems } from './matching';
import { matchInOrderOfTime, releaseLaterPayments } from './members-payments';
import { cancelWrongOutlays, settleOwnShare } from './own-bills';
import { settleLikeVoidedNote, settleLikeVoidedPaper } from './supplier-paper-again';
import { returnUnneededCredit, settleAsBefore } from './taken-back';
import {
  applyWriteOffs,
  limitWriteOffs,
  recoverLostPayments,
  recoverWithLaterPayments,
  returnPaymentsToDebt,
} from './write-offs';

export interface PostingOptions {
  /** Set for one of two reversals that cancel each other out. It undoes no match. */
  readonly isSwap?: boolean;
  /** Set if further items of the same correction follow. Free credit waits for the last of them. */
  readonly isFollowed?: boolean;
  /** For a dispute's reduction that is repeated: the posting by which the same command issued its bill again. */
  readonly newBill?: Posting | undefined;
  /** For a reversal with a new due date: the bills that it must not postpone. */
  readonly isLate?: (bill: Item) => boolean;
}

/**
 * Computes everything that a new item changes on its account. A reversal first undoes matches. Then the item is matched
 * with the items `settlesFirst`. Last, unused write-offs and free credit are matched with what is owed.
 */
export function computePosting(
  before: OpenAccount,
  item: NewItem,
  now: Instant,
  settlesFirst: readonly string[] = [],
  { isSwap = false, isFollowed = false, newBill, isLate }: PostingOptions = {},
): Posting {
  const { itemId, kind, undoes } = item;
  const draft = new Draft(withPostedItem(before, item), itemId);
  const originalId = undoes === undefined ? undefined : findOriginalItemId(before.items, undoes);

  // A bill that is issued again, or that of a recorded action, gets the payments that corrections took off earlier
  // bills.
  const regains = regainsPayments({ minor: item.amount.minor, ...item });
  if (regains) settleAsBefore(draft, originalId ?? itemId, now);
  else if (undoes === undefined) settleLikeVoidedPaper(draft, draft.item(itemId));
  else if (!isSwap) {
    undoMatches(draft, undoes);
    recoverWithLaterPayments(draft, draft.item(undoes));
    settleLikeVoidedNote(draft, draft.item(itemId));
  }
  if (newBill) returnUnneededCredit(draft, newBill);
  if (item.action && kind === 'OBLIGATION' && isOutlay(item) && !isSwap) settleOwnShare(draft, item.action);
  matchAsMeant(before, draft, item, settlesFirst, now);
  if (originalId !== undefined) cancelInstalments(draft, originalId);
  if (!isFollowed) matchWhatIsFree(draft, item);

  // People reverse payments and write-offs, and may name a new due date. Only the system reverses obligations.
  const isNamedByPerson = undoes !== undefined && kind !== 'OBLIGATION';
  const changedIds = originalId === undefined ? [itemId] : [itemId, originalId];
  // A bill that continues an earlier one can take payments back from other bills, and so can an outlay that is raised.
  // Those bills keep their due dates.
  const raisesOutlay = kind === 'OBLIGATION' && isOutlay(item) && item.amount.minor < 0;
  const dueAt = regains || raisesOutlay ? undefined : item.dueAt;
  const effects = collectEffects(before, draft, changedIds, { now, dueAt, isNamedByPerson, isLate });
  const writtenOffId = kind === 'WRITE_OFF' ? settlesFirst[0] : undefined;
  const correctedDate = findItem(before, undoes ?? writtenOffId)?.datedAt;
  const datedAtField = correctionDateField(item, now, correctedDate);
  return { ...item, ...datedAtField, ...before.whose, ...effects, lines: doubleEntryLines(draft, item) };
}

/** Lets unused write-offs and free credit settle what is owed. What belongs to one debt comes before other debts. */
function matchWhatIsFree(draft: Draft, { itemId, kind }: NewItem): void {
  cancelWrongOutlays(draft);
  applyWriteOffs(draft);
  if (kind === 'OBLIGATION') {
    limitWriteOffs(draft, itemId);
    returnPaymentsToDebt(draft, itemId);
    recoverLostPayments(draft, itemId);
  }
  matchOpenItems(draft);
}

/**
 * Matches a new item with the items that it names. A member's payment settles what it would have settled on its own
 * day, so later credits make room for it. Without evidence, that day is the one from which it counts for reliability.
 */
function matchAsMeant(before: OpenAccount, draft: Draft, item: NewItem, namedIds: readonly string[], now: Instant) {
  const { itemId, countsFrom, paidAt } = item;
  const at = isMembersPayment(before, item) && before.entered.has(itemId) ? (countsFrom ?? paidAt) : undefined;
  const credits = at ? [{ creditId: itemId, at }, ...releaseLaterPayments(draft, at)] : [];
  for (const id of namedIds) {
    // Other credit that came during a dispute had to wait for its end, so the payment was there before it.
    const since = at && (findHold(before.items, draft.item(id), at)?.from ?? at);
    if (since) credits.push(...makeRoom(draft, id, draft.item(itemId).open, since));
    matchWith(draft, item, id);
  }
  matchInOrderOfTime(draft, credits, now);
}

/**
 * Gives a correction the date of the item that it corrects, if that date is later than its own. So reducing next year's
 * dues leaves this year alone.
 */
function correctionDateField(data: NewItem, now: Instant, correctedDate: Instant | undefined) {
  const ownDate = getAccountingDate({ data, occurredAt: now });
  return correctedDate && correctedDate > ownDate ? { datedAt: correctedDate } : {};
}

/**
 * The changes when a party's part of a joint action is settled: the rest of its advances becomes a debt or free credit.
 */
export function effectsOfFreedAdvances(before: OpenAccount, action: Action, now: Instant, dueAt: Instant): Effects {
  const draft = new Draft(withoutBinding(before, action), action.id);
  matchOpenItems(draft);
  const advances = itemsOfAction(before.items, action).filter(({ bound }) => bound);
  const freedIds = advances.map(({ itemId }) => itemId);
  return collectEffects(before, draft, freedIds, { now, dueAt });
}

/** The changes when an entry is rejected: credit that was reserved to be paid out can be used for debts again. */
export function effectsOfRejection(before: OpenAccount, itemId: string, now: Instant): Effects {
  const draft = new Draft({ ...before, entered: before.entered.delete(itemId) }, itemId);
  matchOpenItems(draft);
  return collectEffects(before, draft, [], { now });
}

/**
 * The changes when an item is disputed, or when the dispute ends. After the dispute, the item is matched like any other
 * again. All disputed bills may have a later due date.
 */
export function effectsOfDispute(
  { items, ...account }: OpenAccount,
  { itemId, disputeId, isIncreaseOnly, dueAt }: Disputing,
  now: Instant,
): Effects {
  const bills = billsOfDispute(items, { ...getOrThrow(items, itemId), isIncreaseOnly });
  const billIds = bills.map((bill) => bill.itemId);
  let changedItems = updateOrThrow(items, itemId, { disputed: disputeId, isIncreaseOnly });
  const needsTime = dueAt && !bills.every((bill) => isPaidBeforeDue({ ...account, items }, bill));
  if (needsTime) for (const billId of billIds) changedItems = withLaterDueDate(changedItems, billId, dueAt);
  const before = { ...account, items: changedItems };
  const draft = new Draft(before, itemId);
  // Credit that waited for the end of the dispute pays in the same order as a payment that is entered only after it.
  matchOpenItems(draft, { inOrderOfArrival: true });
  return collectEffects(before, draft, billIds, { now });
}

function isPaidBeforeDue(account: OpenAccount, bill: Item): boolean {
  const dueAt = currentDueDate(account.items, bill) ?? '';
  const isInTime = ({ countsFrom, datedAt }: Item) => (countsFrom ?? datedAt ?? '') < dueAt;
  return bill.open === 0 && settlingCredits(account, bill).every(({ credit }) => isInTime(credit));
}

function withLaterDueDate(items: Items, itemId: string, dueAt: Instant): Items {
  const item = getOrThrow(items, itemId);
  const isLater = item.minor > 0 && dueAt > (currentDueDate(items, item) ?? '');
  return isLater ? updateOrThrow(items, itemId, { dues: [...item.dues, { by: itemId, dueAt }] }) : items;
}

interface Disputing {
  readonly itemId: string;
  readonly disputeId?: string;
  readonly isIncreaseOnly?: true;
  readonly dueAt?: Instant;
}

interface Dates {
  readonly now: Instant;
  readonly dueAt?: Instant | undefined;
  /** Whether a person named the date for what a reversal opens again: it counts, even if it is earlier. */
  readonly isNamedByPerson?: boolean;
  readonly isLate?: PostingOptions['isLate'];
}

/**
 * The changed matches, the new status of all affected items, and the new totals of joint actions. `lost` is the part of
 * an item that was written off. `takings` are what the party has paid for joint actions, or received from them.
 */
function collectEffects(before: OpenAccount, draft: Draft, changedIds: readonly string[], dates: Dates): Effects {
  const touchedIds = new Set([...changedIds, ...draft.changes.flatMap(({ debit, credit }) => [debit, credit])]);
  const standing = [...touchedIds].flatMap((itemId): Standing[] => {
    const item = draft.item(itemId);
    const { kind, action, open, lost } = item;
    // A transfer is never matched, so no part of it is open.
    if (kind === 'TRANSFER') return [];
    const dueAt = dueDateAfterChange(before, draft, item, dates);
    return [{ itemId, ...ifSet({ action }), open, ...(lost > 0 && { lost }), ...ifSet({ dueAt }) }];
  });
  const takings = changedTakings(before, draft.account, touchedIds);
  return { matches: draft.changes, standing, ...(takings.length > 0 && { takings }) };
}

/**
 * The due date of an item after the change. An open debt without one is due at `dueAt`, or else now. A debt that had
 * been settled and is open again gets `dueAt`, but only a person can set an earlier date than before.
 */
function dueDateAfterChange(
  before: OpenAccount,
  { account }: Draft,
  item: Item,
  { now, dueAt, isNamedByPerson, isLate }: Dates,
): Instant | undefined {
  const currentDueAt = currentDueDate(account.items, item);
  const isNoOpenDebt = item.open === 0 || item.minor < 0 || item.kind === 'WRITE_OFF';
  const isAdvance = Boolean(item.bound);
  if (isNoOpenDebt || isAdvance) return currentDueAt;
  if (currentDueAt === undefined) return dueAt ?? now;
  if (!dueAt) return currentDueAt;
  const wasSettled = before.items.get(item.itemId)?.open === 0;
  const wouldHideLateness = dueAt > currentDueAt && isLate?.(item);
  if (!wasSettled || wouldHideLateness) return currentDueAt;
  return isNamedByPerson ? dueAt : latest(currentDueAt, dueAt);
}
