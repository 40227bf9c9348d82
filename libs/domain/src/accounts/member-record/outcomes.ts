// Judges how each amount of a debt was paid. An outcome goes from "1" (in time) to "0" (not within the grace period).
// With 30 days of grace, a payment that is 6 days late gets "0.8". `neutral` counts neither for nor against the member.
//
// A debt has a "part" for each due date. A part consists of amounts, each open or settled `by` one credit.
// `observedAt` is when an outcome is known: at the payment, or at the end of the grace period if that comes first.
//
// Suppose that a bill was due at noon on 10 March, and that the reversal of a wrong payment moved this to noon
// on 20 March:
//   10 March, 24:00   `earnsUntil`   Only a payment until then counts in the member's favour.
//   20 March, 12:00   `dueAt`        The grace period begins.
//   20 March, 24:00   `lateAfter`    A payment after that is late.
//   19 April, 12:00   end of grace   What is still open gets "0".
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
import type { Amount } from './amount';

type Observation = Pick<Discharge, 'outcome' | 'observedAt' | 'paidAt' | 'lateAfter' | 'unpaid'>;
type ObservedPart = Observation & { readonly minor: number };

/** Lists the amounts whose outcome is known: each settled one, and the open one once the grace period has ended. */
function observePart(part: DebtPart, counting: Counting): ObservedPart[] {
  const observe = counting.followsShown ? observeAmount : observeUpToVersion5;
  const observed = part.amounts
    .filter(({ by }) => by !== undefined || part.hasLapsed)
    .map((amount) => ({ minor: amount.minor, ...observe(amount, part.graceDays) }));
  return withoutUnsigned(observed, part, counting);
}

/**
 * Judges all parts of a debt. An amount that was in time only because a correction gave it more time is neutral, and so
 * is the rest of its debt. Otherwise an officer could improve a friend's record by a deliberate mistake. If some amount
 * was late, what was paid by the first due day still counts in the member's favour.
 */
export function observeDebt(parts: readonly DebtPart[], counting: Counting): ObservedPart[] {
  // Formulas before version 6 (without `followsShown`) had no such rule.
  if (!counting.followsShown) return parts.flatMap((part) => observePart(part, counting));
  const observed = parts.flatMap((part) =>
    observePart(part, counting).map((amount) => ({
      amount,
      dueAt: part.dueAt,
      usedExtraTime: hasUsedExtraTime(amount, part),
    })),
  );
  const countsNeitherWay =
    observed.some(({ usedExtraTime }) => usedExtraTime) && !observed.some(({ amount }) => isBroken(amount));
  return observed.map(({ amount, dueAt, usedExtraTime }) =>
    countsNeitherWay || usedExtraTime ? { minor: amount.minor, outcome: neutral, observedAt: dueAt } : amount,
  );
}

const isBroken = ({ outcome }: Observation): boolean => outcome !== '1' && outcome !== neutral;

const hasUsedExtraTime = (amount: Observation, { earnsUntil }: DebtPart): boolean =>
  amount.outcome === '1' && amount.observedAt > earnsUntil;

/**
 * Makes the amount that the member did not sign for neutral. That amount is first taken from the part of the debt that
 * has no outcome yet. The rest is taken from the worst parts, since a member pays first for what it agreed to.
 * That includes a part that used extra time, so that paying for unsigned goods soon is no worse than paying late.
 */
function withoutUnsigned(parts: ObservedPart[], debtPart: DebtPart, { formulaVersion }: Counting): ObservedPart[] {
  const { unsigned, minor: billed, dueAt } = debtPart;
  if (unsigned === 0) return parts;
  const amountWithoutOutcome = billed - sumMinor(parts);
  let remainingUnsignedAmount = Math.max(0, unsigned - amountWithoutOutcome);
  const unpaidFirst = ({ unpaid }: ObservedPart) => (unpaid ? 0 : 1);
  const worstFirst = sortBy(parts, ['outcome', unpaidFirst]);
  return worstFirst.flatMap((part) => {
    const isAfterDueDay = isBroken(part) || (formulaVersion > 6 && hasUsedExtraTime(part, debtPart));
    const minor = isAfterDueDay ? Math.min(remainingUnsignedAmount, part.minor) : 0;
    remainingUnsignedAmount -= minor;
    const split: ObservedPart[] = [
      { ...part, minor: part.minor - minor },
      { minor, outcome: neutral, observedAt: dueAt },
    ];
    return split.filter((piece) => piece.minor > 0);
  });
}

const findEndOfGrace = ({ dueAt, lateAfter }: Amount, graceDays: number): Instant =>
  latest(lateAfter, daysAfter(dueAt, graceDays));

/** A set-off settles a bill with money that the book owes the member. One in time says nothing about the member. */
const isSetOff = (credit: Item): boolean => credit.kind === 'OBLIGATION';

function observeAmount(amount: Amount, graceDays: number): Observation {
  const { dueAt, lateAfter, by: credit, settledAt: paidAt } = amount;
  const isOpen = credit === undefined;
  if (isOpen) return { outcome: '0', observedAt: findEndOfGrace(amount, graceDays), unpaid: true };
  const isWrittenOff = paidAt === undefined;
  if (isWrittenOff) return { outcome: '0', observedAt: dueAt, unpaid: true };
  const isPaidByOthers = Boolean(credit.payer ?? credit.guaranteed);
  if (isPaidByOthers) return { outcome: '0', observedAt: observedAt(dueAt, credit.paidAt ?? dueAt, graceDays) };
  if (isSetOff(credit) && paidAt <= latest(dueAt, lateAfter)) return { outcome: neutral, observedAt: dueAt };
  if (paidAt <= lateAfter) return { outcome: '1', observedAt: paidAt, paidAt };
  const outcome = paymentOutcomeByDay(lateAfter, paidAt, graceDays);
  return { outcome, observedAt: observedAt(dueAt, paidAt, graceDays), paidAt, lateAfter };
}

/**
 * Repeats a formula before version 6, for an audit. It measured lateness from `dueAt`, and not in whole days. A set-off
 * could use the grace period, unless its credit was backdated by a recorded action.
 */
function observeUpToVersion5(amount: Amount, graceDays: number): Observation {
  const { dueAt, lateAfter, by: credit } = amount;
  const observation = observeAmount(amount, graceDays);
  const { paidAt } = observation;
  if (!credit || !paidAt || paidAt <= lateAfter) return observation;
  const hasGrace = isSetOff(credit) && !(credit.countsFrom && isOfRecord(credit));
  if (hasGrace && paidAt <= findEndOfGrace(amount, graceDays)) return { outcome: neutral, observedAt: dueAt };
  return { ...observation, outcome: paymentOutcome(dueAt, paidAt, graceDays) };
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
