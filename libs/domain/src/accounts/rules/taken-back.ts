// What was taken back of a bill, and what became of the payments and write-offs that had settled it.
import { clamp, maxBy, partition, sumBy } from 'es-toolkit';
import { sumMinor, type Instant } from '@jointly/kernel';
import { getOrThrow } from '../../framework/get-or-throw';
import { currentDueDate, originalIdOf, type Item, type Match, type OpenAccount } from '../state/account';
import { freeCredit, getMatches } from '../state/balances';
import { billsOfSameDebt, debtIdOf } from '../state/continued-bills';
import { isPostedByDecision, obligationIdOf, redatingId } from '../state/item-ids';
import { itemsOfAction, itemsOfDecisions } from '../state/items';
import { findSwappedDecision, isStandingDecision } from './dispute-reductions';
import type { Draft } from './draft';
import { isPrepayment } from './waiver';

/** The corrections that lowered a debt. A decision on a dispute is none, and neither is the return of a prepayment. */
function correctionsOf({ items }: OpenAccount, bill: Item): Item[] {
  const billIds = billsOfSameDebt(items, bill).map(({ itemId }) => itemId);
  return (bill.action ? itemsOfAction(items, bill.action) : []).filter(
    ({ itemId, undoes = '' }) => billIds.includes(undoes) && !isPostedByDecision(itemId) && !isPrepayment(itemId),
  );
}

const isRedating = ({ itemId, undoes = '' }: Item): boolean => itemId === redatingId(undoes);

/** What the latest voided invoice or credit note took off each of these bills' debts, unless it was billed again. */
export function lastTakenBack(account: OpenAccount, bills: readonly Item[]): (bill: Item) => number {
  const correctionsSince = (bill: Item) =>
    correctionsOf(account, bill).filter(({ nth, left }) => nth > bill.nth && left > 0);
  const latest = maxBy(bills.flatMap(correctionsSince), ({ nth }) => nth)?.document;
  return (bill) => sumBy(correctionsSince(bill), ({ document, left }) => (latest && document === latest ? left : 0));
}

/**
 * What had settled a bill until a correction undid that, the oldest first. A match that the same obligation had made
 * just before never really stood, and neither did one for the amount of a dispute's reduction.
 */
function undoneMatches({ items }: OpenAccount, correction: Item): Match[] {
  if (findSwappedDecision(items, correction)) return [];
  const billId = originalIdOf(items, correction.itemId);
  return correction.changed
    .filter(
      ({ debit, minor, by }) =>
        debit === billId && minor < 0 && obligationIdOf(by) !== obligationIdOf(correction.itemId),
    )
    .map((match) => ({ ...match, minor: -match.minor }))
    .reverse();
}

/** The other debts that a credit has paid since a correction. One that fell due meanwhile keeps it, since it was shown as paid. */
function matchesSince(account: OpenAccount, creditId: string, correction: Item, now: Instant): Match[] {
  const { items } = account;
  return getMatches(account, creditId).filter(({ debit, by }) => {
    const bill = getOrThrow(items, debit);
    if (debtIdOf(items, bill) === debtIdOf(items, correction)) return false;
    const dueAt = currentDueDate(items, bill) ?? now;
    const fellDue = (correction.datedAt ?? now) < dueAt && dueAt < now;
    return bill.kind === 'OBLIGATION' && (items.get(by)?.nth ?? -1) >= correction.nth && !fellDue;
  });
}

/** The open part of a credit, unless a refund has reserved it. */
function spareAmount(account: OpenAccount, creditId: string): number {
  const { kind, bound, payer, open } = getOrThrow(account.items, creditId);
  return kind === 'WRITE_OFF' || bound ? open : clamp(freeCredit(account, payer), 0, open);
}

/** What each correction took off a debt and no later bill has charged again, by its id. A bill undoes the latest first. */
function amountsNotRebilled({ items }: OpenAccount, bill: Item, corrections: readonly Item[]): Map<string, number> {
  const amounts = new Map(corrections.map(({ itemId, left }) => [itemId, left]));
  for (const { itemId, nth, continues } of billsOfSameDebt(items, bill)) {
    const billedAt = items.get(redatingId(itemId))?.nth ?? nth;
    let rest = continues?.minor ?? 0;
    for (const correction of corrections.filter((earlier) => earlier.nth < billedAt).reverse()) {
      const amount = amounts.get(correction.itemId) ?? 0;
      amounts.set(correction.itemId, Math.max(0, amount - rest));
      rest = Math.max(0, rest - amount);
    }
  }
  return amounts;
}

/**
 * How much of a bill's debt can be billed again with its due date. After that date, it is only what was overdue already or is
 * settled again at once. So a correction never makes a member late.
 * @param reduction what a decision on a dispute will take off the debt again
 */
export function continuableAmount(account: OpenAccount, bill: Item, reduction: number, now: Instant): number {
  const dueAt = currentDueDate(account.items, bill) ?? now;
  const corrections = correctionsOf(account, bill).filter((correction) => !isRedating(correction));
  const continued = sumBy(billsOfSameDebt(account.items, bill), ({ continues }) => continues?.minor ?? 0);
  const takenBack = sumBy(corrections, ({ left }) => left) - continued;
  if (dueAt >= now) return takenBack;
  const notRebilled = amountsNotRebilled(account, bill, corrections);
  const overdueOrSettled = sumBy(corrections, (correction) => {
    if (findSwappedDecision(account.items, correction)) return 0;
    const undone = undoneMatches(account, correction);
    const overdue = (correction.datedAt ?? now) > dueAt ? -correction.minor - sumMinor(undone) : 0;
    const settled = sumBy(undone, ({ credit, minor }) =>
      Math.min(minor, spareAmount(account, credit) + sumMinor(matchesSince(account, credit, correction, now))),
    );
    return Math.min(notRebilled.get(correction.itemId) ?? 0, overdue + settled);
  });
  return Math.min(takenBack, overdueOrSettled + reduction);
}

/** How much of a credit that is taken back can return to its bill without making the member late. Infinity if all can. */
export function restorableAmount(account: OpenAccount, creditId: string, now: Instant): number {
  const { items } = account;
  const credit = getOrThrow(items, creditId);
  const bill = getOrThrow(items, originalIdOf(items, creditId));
  const dueAt = currentDueDate(items, bill) ?? now;
  const canMakeLate = bill.observed !== undefined && dueAt < now && (credit.datedAt ?? now) <= dueAt;
  const isDecidedSince = itemsOfDecisions(items).some(
    ({ itemId, undoes, nth }) => undoes === bill.itemId && nth > credit.nth && isStandingDecision(items, itemId),
  );
  const isReducedAgain = isDecidedSince || isStandingDecision(items, findSwappedDecision(items, credit) ?? '');
  return canMakeLate && !isReducedAgain ? sumMinor(undoneMatches(account, credit)) : Infinity;
}

/** Settles a bill with what had settled the earlier ones, even if that has paid other bills since. */
export function settleAsBefore(draft: Draft, billId: string, now: Instant): void {
  const [redatings, corrections] = partition(correctionsOf(draft.account, draft.item(billId)), isRedating);
  for (const correction of [...corrections.reverse(), ...redatings])
    for (const { credit, minor } of undoneMatches(draft.account, correction)) {
      const needed = Math.min(minor, draft.item(billId).open);
      const elsewhere = matchesSince(draft.account, credit, correction, now);
      for (const match of elsewhere) draft.reduce(match, needed - spareAmount(draft.account, credit));
      draft.match(billId, credit, Math.min(needed, spareAmount(draft.account, credit)));
    }
}
