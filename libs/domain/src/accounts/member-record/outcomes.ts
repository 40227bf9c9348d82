// Judges how each amount of a debt was paid. An outcome goes from "1" (in time) to "0" (not within the grace period).
// With 30 days of grace, a payment that is 6 days late gets "0.8". `neutral` counts neither for nor against the member.
//
// A debt has a "part" for each due date. A part consists of amounts, each open or settled `by` one credit. `lateAfter`
// is the end of an amount's time to pay, and `earnsUntil` the end of the due day before any correction moved it.
// `counting.followsShown` is false only where an audit repeats a formula before version 6.
// `observedAt` is when an outcome is known: at the payment, or at the end of the grace period if that comes first.
import { sortBy } from 'es-toolkit';
import type { Discharge } from '@jointly/indicators';
import {
  daysAfter,
  latest,
  neutral,
  observedAt,
  paymentOutcome,
  paymentOutcomeByDay,
  sumMinor,
  type Instant,
} from '@jointly/kernel';
import { isOfRecord } from '../chart';
import type { Item, OpenAccount } from '../state/account';
import type { Counting } from './counting';
import { listParts, type DebtPart } from './debt-parts';
import type { Amount } from './time-to-pay';

type Observation = Pick<Discharge, 'outcome' | 'observedAt' | 'paidAt' | 'lateAfter' | 'unpaid'>;
type ObservedPart = Observation & { readonly minor: number };

/** Lists the amounts whose outcome is known: each settled one, and the open one once the grace period has ended. */
function observePart(part: DebtPart, counting: Counting): ObservedPart[] {
  const observed = part.amounts
    .filter(({ by }) => by ?? part.hasLapsed)
    .map((amount) => ({ minor: amount.minor, ...observeAmount(amount, part, counting) }));
  return withoutUnsigned(observed, part);
}

/**
 * Judges all parts of a debt. An amount that was in time only because a correction gave it more time is neutral, and so
 * is the rest of its debt. Otherwise an officer could improve a friend's record by a deliberate mistake. If some amount
 * was late, what was paid by the first due day still counts in the member's favour.
 */
export function observeDebt(parts: readonly DebtPart[], counting: Counting): ObservedPart[] {
  const observed = parts.flatMap((part) =>
    observePart(part, counting).map((amount) => ({
      amount,
      dueAt: part.dueAt,
      usedExtraTime: counting.followsShown && amount.outcome === '1' && amount.observedAt > part.earnsUntil,
    })),
  );
  const countsNeitherWay =
    observed.some(({ usedExtraTime }) => usedExtraTime) && !observed.some(({ amount }) => isBroken(amount));
  return observed.map(({ amount, dueAt, usedExtraTime }) =>
    countsNeitherWay || usedExtraTime ? { minor: amount.minor, outcome: neutral, observedAt: dueAt } : amount,
  );
}

const isBroken = ({ outcome }: Observation): boolean => outcome !== '1' && outcome !== neutral;

/**
 * Makes the amount that the member did not sign for neutral. That amount is first taken from the part of the debt that
 * has no outcome yet. The rest is taken from the worst parts, since a member pays first for what it agreed to.
 */
function withoutUnsigned(parts: ObservedPart[], { unsigned, minor: billed, dueAt }: DebtPart): ObservedPart[] {
  if (unsigned === 0) return parts;
  const amountWithoutOutcome = billed - sumMinor(parts);
  let remainingUnsignedAmount = Math.max(0, unsigned - amountWithoutOutcome);
  const unpaidFirst = ({ unpaid }: ObservedPart) => (unpaid ? 0 : 1);
  const worstFirst = sortBy(parts, ['outcome', unpaidFirst]);
  return worstFirst.flatMap((part) => {
    const minor = isBroken(part) ? Math.min(remainingUnsignedAmount, part.minor) : 0;
    remainingUnsignedAmount -= minor;
    const split: ObservedPart[] = [
      { ...part, minor: part.minor - minor },
      { minor, outcome: neutral, observedAt: dueAt },
    ];
    return split.filter((piece) => piece.minor > 0);
  });
}

/** A write-off or a payment by somebody else counts as "0". A set-off in time says nothing about the member. */
function observeAmount(amount: Amount, { graceDays }: DebtPart, { followsShown }: Counting): Observation {
  const { dueAt, lateAfter, by, settledAt: at } = amount;
  const endOfGrace = latest(lateAfter, daysAfter(dueAt, graceDays));
  if (!by || !at) return { outcome: '0', observedAt: by ? dueAt : endOfGrace, unpaid: true };
  if (by.payer ?? by.guaranteed)
    return { outcome: '0', observedAt: by.paidAt ? observedAt(dueAt, by.paidAt, graceDays) : dueAt };
  // A credit of the kind `OBLIGATION` is a set-off. Older formulas let it use the grace period, unless it was a
  // backdated credit from a recorded action.
  const setOffHasGrace = !followsShown && !(by.countsFrom && isOfRecord(by));
  if (by.kind === 'OBLIGATION' && at <= (setOffHasGrace ? endOfGrace : latest(dueAt, lateAfter)))
    return { outcome: neutral, observedAt: dueAt };
  if (at <= lateAfter) return { outcome: '1', observedAt: at, paidAt: at };
  return {
    outcome: followsShown ? paymentOutcomeByDay(lateAfter, at, graceDays) : paymentOutcome(dueAt, at, graceDays),
    observedAt: observedAt(dueAt, at, graceDays),
    paidAt: at,
    lateAfter,
  };
}

/** The minor units of a bill that the member itself paid in time. */
export const paidOnTime = (account: OpenAccount, bill: Item, counting: Counting): number =>
  sumMinor(observeDebt(listParts(account, [bill], counting), counting).filter(({ outcome }) => outcome === '1'));

export const isUnpaidOrLate = (part: DebtPart, counting: Counting): boolean =>
  sumMinor(part.amounts.filter(({ settledAt }) => !settledAt)) > part.unsigned ||
  observePart(part, counting).some(isBroken);

/** Whether any of these bills was overdue at this time, or had been paid late. */
export const wasLateAt = (account: OpenAccount, bills: readonly Item[], at: Instant, counting: Counting): boolean =>
  listParts(account, bills, counting).some((part) =>
    isUnpaidOrLate({ ...part, amounts: part.amounts.filter(({ lateAfter }) => lateAfter < at) }, counting),
  );
