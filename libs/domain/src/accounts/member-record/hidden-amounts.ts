// Gives a member more time for the part of a bill that a wrong entry hid from it.
//
// A bill of 100 is due on 31 March. On 5 March, another member's payment of 40 is entered for it, so the account shows
// only 60. That payment is moved on 10 May, which reopens the 40. The 60 are late after 31 March, and the 40 after 17
// May. If the member paid 60 in March, that payment counts for the amount that it saw.
//
// A bill's `shown` is the history of its open amount. An `Amount` is a piece of a bill that is open, or was settled
// `by` one credit. It has `replaced` if that credit corrects a wrong entry, and is then called a correction.
import { clamp, partition, sortBy, sumBy, uniq } from 'es-toolkit';
import { later, latest, sumMinor, type Instant } from '@jointly/kernel';
import type { Item, Items } from '../state/account';
import { replacedReversalId } from '../state/item-ids';
import { isSettledLate, type Amount } from './amount';
import { findEndOfDay, findEndOfWeek, findWeekBefore } from './calendar';
import type { Counting } from './counting';
import { listReopenings, sumShown } from './shown-amounts';

/** The postings of one correction reach the account within this time. */
const postingDelayMs = 3_600_000;

/**
 * Gives what the account did not show at `lateAfter`, or a week before, a week from the day on which it reappeared.
 * Each day on which the bills changed moves the deadline of what was hidden until then. In the example, 10 May gives
 * the 40 until 17 May. Nothing is hidden after that, so a payment on 12 May moves no deadline.
 * @param amounts all amounts of the bills, settled or open
 * @param lateAfter the end of the bills' due day
 */
export function withTimeToPay(amounts: Amount[], bills: readonly Item[], lateAfter: Instant, counting: Counting) {
  const [billedAt, ...changes] = bills.flatMap(({ shown = [] }) => shown.map(({ at }) => at)).sort();
  // An opening balance was known before it reached the account.
  if (!billedAt || billedAt > lateAfter) return amounts;
  const mostHiddenAt = (times: Instant[]) => Math.max(...times.map((at) => calculateHidden(amounts, bills, at)));
  const earlyChecks = listEarlyChecks(bills, billedAt, lateAfter, counting);
  let hidden = mostHiddenAt([...earlyChecks, lateAfter]);
  if (hidden <= 0) return amounts;

  const [firstCheck = billedAt] = earlyChecks;
  const changeDays = uniq(changes.filter((at) => at > firstCheck).map((at) => findEndOfDay(at, counting)));
  let waiting = sortHiddenLast(amounts, lateAfter);
  const corrections: Amount[] = [];
  let deadlines = [lateAfter];
  for (const day of changeDays) {
    const deadline = findEndOfWeek(day, counting);
    // Once a correction has settled its amount, further weeks go to the rest.
    const isCorrectedByThen = (amount: Amount) =>
      isLateCorrection(amount, lateAfter) && amount.lateAfter === deadline && !isLateCorrection(amount, day);
    const [corrected, rest] = partition(postponeLast(waiting, hidden, deadline), isCorrectedByThen);
    corrections.push(...corrected);
    waiting = rest;
    // What is hidden at a coming deadline waits for its next reopening.
    deadlines = [...deadlines.filter((at) => at > day), deadline];
    hidden = Math.min(hidden - sumMinor(corrected), mostHiddenAt([day, ...deadlines]));
  }
  return [...waiting, ...corrections];
}

/**
 * Lists the earlier moments at which the account has to show a bill. Usually that is one: a week before the deadline.
 * A bill with less than a week to pay must be shown for all of its first day, so also just before each reopening on it.
 */
function listEarlyChecks(bills: readonly Item[], billedAt: Instant, lateAfter: Instant, counting: Counting): Instant[] {
  const from = latest(billedAt, findWeekBefore(lateAfter, counting));
  const until = latest(from, findEndOfDay(billedAt, counting));
  const reopenings = listReopenings(bills).filter(({ at }) => at > from && at <= until);
  return [...reopenings.map(({ at }) => later(at, -1)), until];
}

const isLateCorrection = (amount: Amount, lateAfter: Instant): boolean =>
  Boolean(amount.replaced) && isSettledLate({ ...amount, lateAfter });

/**
 * A member first pays what it sees. So the hidden amounts are those that it settled last, or not at all. A late
 * correction comes after all of them, since it takes the place of the entry that hid the amount.
 */
const sortHiddenLast = (amounts: Amount[], lateAfter: Instant): Amount[] =>
  sortBy(amounts, [
    (amount) => (isLateCorrection(amount, lateAfter) ? 1 : 0),
    ({ settledAt, by }) => {
      const endedAt = settledAt ?? by?.postedAt;
      return endedAt ? Date.parse(endedAt) : Infinity;
    },
  ]);

/** Calculates how much more was owed at a time than the account showed. In the example, that is 100 - 60 on 6 March. */
function calculateHidden(amounts: readonly Amount[], bills: readonly Item[], time: Instant): number {
  // An amount also reopens if it is billed again.
  const lastBilledAt = bills.at(-1)?.shown?.[0]?.at ?? time;
  const reopenedAt = listReopenings(bills).find(({ at }) => at > time)?.at ?? latest(time, lastBilledAt);
  const owedAmounts = amounts.filter(({ by, settledAt }) => {
    // A payment that was entered before the reopening paid what the account showed, whatever its date.
    const paysShown = by?.postedAt !== undefined && by.postedAt < reopenedAt;
    const endedAt = paysShown ? by.postedAt : (settledAt ?? by?.postedAt);
    return !endedAt || endedAt > time;
  });
  // What a wrong entry hid needs no more time if the right entry settled it in time.
  const corrected = sumBy(owedAmounts, (amount) => {
    const { minor = 0, since = time } = amount.replaced ?? {};
    return since <= time && !isSettledLate(amount) ? Math.min(minor, amount.minor) : 0;
  });
  return sumMinor(owedAmounts) - corrected - sumShown(bills, time);
}

/** Moves the deadline of the last `minor` units of the list. Moving 40 of [70, 30] keeps 60, and moves 10 and 30. */
function postponeLast(amounts: readonly Amount[], minor: number, deadline: Instant): Amount[] {
  let remainingAmount = sumMinor(amounts) - minor;
  return amounts.flatMap((amount) => {
    const unmoved = clamp(remainingAmount, 0, amount.minor);
    remainingAmount -= unmoved;
    const moved = { ...amount, minor: amount.minor - unmoved, dueAt: deadline, lateAfter: deadline };
    return [{ ...amount, minor: unmoved }, moved].filter((piece) => piece.minor > 0);
  });
}

/**
 * If a credit corrects a wrong entry, this finds how much of the bills that entry had settled. A corrected payment
 * names the wrong one. A corrected set-off does not, so it is matched with what was reopened when it was entered.
 */
export function findReplaced(items: Items, credit: Item, bills: readonly Item[]): Amount['replaced'] {
  const reversal = items.get(replacedReversalId(credit.itemId));
  const replacedAt = credit.kind === 'OBLIGATION' ? credit.countsFrom : reversal?.postedAt;
  if (!replacedAt) return undefined;
  const postedBy = later(replacedAt, postingDelayMs);
  const minor = sumMinor(listReopenings(bills).filter(({ at }) => at >= replacedAt && at < postedBy));
  return reversal || minor > 0 ? { minor, since: items.get(reversal?.undoes ?? '')?.postedAt } : undefined;
}
