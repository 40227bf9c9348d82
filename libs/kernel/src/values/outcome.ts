// Outcomes say how well an obligation was kept, from 0 (not at all) to 1 (in full and on time).
import { countDaysLate, days, daysAfter, later, type Instant } from './clock';
import { Decimal } from './decimal';
import { moneyToDecimal, type Money } from './money';
import { quantityToDecimal, type Quantity } from './quantity';

/** The outcome that counts neither for nor against an enterprise, as for a booking that was cancelled in time. */
export const neutral = 'NEUTRAL';

/** Outcomes and shares are decimal strings from 0 to 1 with at most this many decimals. */
export const shareDecimals = 6;

/**
 * The outcome of a payment: 1 when paid by the due time, then falling in a straight line to 0 at the end of the grace
 * period. There may be no grace period.
 */
export const paymentOutcome = (dueAt: Instant, paidAt: Instant, graceDays: number): string =>
  lateOutcome(dueAt, paidAt, days(graceDays));

/** The same in whole days after the due day, as a member's record shows them. */
export const paymentOutcomeByDay = (lateAfter: Instant, paidAt: Instant, graceDays: number): string =>
  paymentOutcome(lateAfter, daysAfter(lateAfter, countDaysLate(lateAfter, paidAt)), graceDays);

/** The outcome of anything that can be late. For example, 3 days late with 12 days of grace gives "0.75". */
export function lateOutcome(dueAt: Instant, at: Instant, graceMs: number): string {
  const msLate = Date.parse(at) - Date.parse(dueAt);
  if (msLate <= 0) return '1';
  return toOutcomeText(new Decimal(1).minus(new Decimal(msLate).div(graceMs)));
}

/** The outcome of a promise to take a quantity: the share taken, at most 1. It is 1 if nothing was promised. */
export function quantityOutcome(taken: Quantity, committed: Quantity): string {
  const whole = quantityToDecimal(committed);
  return whole.isZero() ? '1' : toOutcomeText(quantityToDecimal(taken).div(whole));
}

/** The share of an obligation's value that a part of it discharges, for `obligationDischarged.share`. */
export const shareOfValue = (part: Money, whole: Money): string =>
  whole.minor === 0 || part.minor === whole.minor
    ? '1'
    : toOutcomeText(moneyToDecimal(part).div(moneyToDecimal(whole)));

/**
 * The time at which the outcome of an obligation is known: at discharge, or at the due time plus the grace period if
 * that is earlier.
 */
export const observedAt = (dueAt: Instant, dischargedAt: Instant, graceDays: number): Instant =>
  observedWithin(dueAt, dischargedAt, days(graceDays));

/** Like `observedAt`, with the grace period in milliseconds. */
export function observedWithin(dueAt: Instant, dischargedAt: Instant, graceMs: number): Instant {
  const graceEndsAt = later(dueAt, graceMs);
  return dischargedAt < graceEndsAt ? dischargedAt : graceEndsAt;
}

/** Limits a value to the range from 0 to 1, and writes it as outcomes are stored. */
const toOutcomeText = (value: Decimal): string =>
  Decimal.max(0, Decimal.min(1, value)).toDecimalPlaces(shareDecimals).toFixed();
