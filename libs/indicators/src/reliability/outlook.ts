// What would raise an enterprise's reliability: paying what is overdue, and keeping its commitments from now on.
import { Type, type Static } from '@sinclair/typebox';
import { sumBy } from 'es-toolkit';
import { Decimal, money, moneySchema, named, nullable, orThrow, paymentOutcome, type Instant } from '@jointly/kernel';
import { count, decimal } from '../figure';
import { isUnpaid, calculateOverdueMinor, type Obligation } from './obligations';
import { isHighEnough, calculatePublishedFigure, type ReliabilityRules } from './reliability';
import { monthNumber, observe, startOfMonth, usualAmount, type Observed } from './reliability-months';

/** The outlook looks at most this many months into the future. */
const monthsAhead = 36;

export const outlookShape = named(
  'ReliabilityOutlook',
  'What would raise a member’s reliability, by the formula that computes it.',
  Type.Object({
    overdueAmount: nullable(
      moneySchema,
      'All that is still owed after its due date, without what was written off. Null if nothing is.',
    ),
    ifPaidNow: nullable(
      decimal,
      'The figure if that were paid now. It can be below the present one, which leaves out bills within their grace period. Null if nothing is overdue, or the figure would not be published.',
    ),
    afterNextMonth: nullable(
      decimal,
      'The figure at the end of next month, if the member pays what is overdue now and keeps commitments of its usual amount in that month. Null if it would not be published.',
    ),
    monthsToGoodRecord: nullable(
      count,
      `How many such months the member needs for a good record: 0 if it has one, or has only to pay what is overdue. Null if it needs more than ${monthsAhead}, or if a write-off rules it out.`,
    ),
  }),
);
export type Outlook = Static<typeof outlookShape>;

/** Returns the value of an overdue obligation. Only a payment can be overdue, and every payment has a value. */
const requireValue = ({ value }: Obligation) => orThrow(value, 'the value of an overdue obligation');

/**
 * Returns the obligation as it would be if the enterprise paid the rest now. A discharge reports how a share of an
 * obligation ended. The discharges that report the rest as unpaid are replaced by one for the late payment.
 */
function asIfPaid(asOf: Instant, obligation: Obligation): Obligation {
  const { dueAt, graceDays, unpaid, discharges } = obligation;
  const share = new Decimal(unpaid).div(requireValue(obligation).minor).toFixed(6);
  const latePayment = {
    factId: '',
    outcome: paymentOutcome(dueAt, asOf, graceDays),
    share,
    observedAt: asOf,
    paidAt: asOf,
  };
  return { ...obligation, unpaid: 0, discharges: [...discharges.filter((part) => !part.unpaid), latePayment] };
}

/**
 * Projects the figure: first as it is now, and then after each further month in which the enterprise keeps one
 * obligation of its usual amount. A figure is null while it would not be published.
 */
function projectFigures(observations: Observed, asOf: Instant, rules: ReliabilityRules): (string | null)[] {
  const months = [...observations.months];
  const figures = [calculatePublishedFigure(observations, Date.parse(asOf), rules)];
  for (let ahead = 1; ahead <= monthsAhead; ahead++) {
    const month = monthNumber(asOf) + ahead;
    const value = usualAmount(months, month) ?? 1;
    months.push({ month, value, kept: value, missed: 0, unpaid: 0 });
    figures.push(calculatePublishedFigure({ months, n: observations.n + ahead }, startOfMonth(month + 1), rules));
    // This is checked last, since `afterNextMonth` needs one further month even if the figure is high enough now.
    if (figures.some(isHighEnough)) break;
  }
  return figures;
}

/** Calculates how an enterprise's reliability would develop if it paid what is overdue and then kept everything. */
export function calculateOutlook(obligations: readonly Obligation[], asOf: Instant, rules: ReliabilityRules): Outlook {
  const overdueObligations = obligations.filter((obligation) => calculateOverdueMinor(obligation, asOf) > 0);
  const obligationsAfterPaying = obligations.map((obligation) =>
    calculateOverdueMinor(obligation, asOf) > 0 ? asIfPaid(asOf, obligation) : obligation,
  );
  const figures = projectFigures(observe(obligationsAfterPaying, asOf), asOf, rules);
  const [ifPaidNow = null, afterNextMonth = null] = figures;
  const [firstOverdue] = overdueObligations;
  const monthsNeeded = figures.findIndex(isHighEnough);
  const overdueMinor = sumBy(overdueObligations, (obligation) => calculateOverdueMinor(obligation, asOf));
  const hasWriteOff = obligations.some((obligation) => obligation.writtenOff && isUnpaid(obligation, asOf));
  return {
    overdueAmount: firstOverdue ? money(overdueMinor, requireValue(firstOverdue).currency) : null,
    ifPaidNow: firstOverdue ? ifPaidNow : null,
    afterNextMonth,
    monthsToGoodRecord: monthsNeeded < 0 || hasWriteOff ? null : monthsNeeded,
  };
}
