// What would raise an enterprise's reliability: paying what is overdue, and keeping its commitments from now on.
// "The figure" is that reliability, from 0 to 1. It is published only once enough obligations were observed.
import { Type, type Static } from '@sinclair/typebox';
import { sumBy } from 'es-toolkit';
import {
  Decimal,
  money,
  moneySchema,
  named,
  nullable,
  orThrow,
  paymentOutcomeByDay,
  type Instant,
} from '@jointly/kernel';
import { count, decimal } from '../figure';
import { isUnpaid, listLateParts, calculateOverdueMinor, type Obligation } from './obligations';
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
 * obligation ended. The discharges that report the rest as unpaid are replaced by late payments.
 */
function asIfPaid(obligation: Obligation, asOf: Instant, midday: Instant): Obligation {
  const { graceDays, discharges } = obligation;
  const latePayments = listLateParts(obligation, asOf).map(({ lateAfter, minor }) => ({
    factId: '',
    outcome: paymentOutcomeByDay(lateAfter, midday, graceDays),
    share: new Decimal(minor).div(requireValue(obligation).minor).toFixed(6),
    observedAt: asOf,
    paidAt: asOf,
    lateAfter,
  }));
  const otherDischarges = discharges.filter((discharge) => !discharge.unpaid);
  return { ...obligation, unpaid: 0, discharges: [...otherDischarges, ...latePayments] };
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
    // Without a usual amount, the month is weighed against its own value, so any value gives the same figure.
    const value = usualAmount(months, month) ?? 1;
    months.push({ month, value, kept: value, missed: 0, unpaid: 0 });
    const obligationCount = observations.n + ahead;
    const endOfMonth = startOfMonth(month + 1);
    figures.push(calculatePublishedFigure({ months, n: obligationCount }, endOfMonth, rules));
    // This is checked last, since `afterNextMonth` needs one further month even if the figure is high enough now.
    if (figures.some(isHighEnough)) break;
  }
  return figures;
}

/** Adds up what is still owed of overdue obligations. The result is null if there are none. */
function sumOverdue(overdueObligations: readonly Obligation[], asOf: Instant): Outlook['overdueAmount'] {
  const [firstObligation] = overdueObligations;
  if (!firstObligation) return null;
  const overdueMinor = sumBy(overdueObligations, (obligation) => calculateOverdueMinor(obligation, asOf));
  return money(overdueMinor, requireValue(firstObligation).currency);
}

/** Calculates how an enterprise's reliability would develop if it paid what is overdue and then kept everything. */
export function calculateOutlook(
  obligations: readonly Obligation[],
  asOf: Instant,
  rules: ReliabilityRules,
  midday: Instant,
): Outlook {
  const isOverdue = (obligation: Obligation) => calculateOverdueMinor(obligation, asOf) > 0;
  const overdueAmount = sumOverdue(obligations.filter(isOverdue), asOf);
  const hasOverdueDebt = overdueAmount !== null;

  const obligationsAfterPaying = obligations.map((obligation) =>
    isOverdue(obligation) ? asIfPaid(obligation, asOf, midday) : obligation,
  );
  const figuresByMonthsAhead = projectFigures(observe(obligationsAfterPaying, asOf), asOf, rules);
  const [ifPaidNow = null, afterNextMonth = null] = figuresByMonthsAhead;

  const monthsNeeded = figuresByMonthsAhead.findIndex(isHighEnough);
  const becomesHighEnough = monthsNeeded !== -1;
  const hasWriteOff = obligations.some((obligation) => obligation.writtenOff && isUnpaid(obligation, asOf));
  const canReachGoodRecord = becomesHighEnough && !hasWriteOff;
  return {
    overdueAmount,
    ifPaidNow: hasOverdueDebt ? ifPaidNow : null,
    afterNextMonth,
    monthsToGoodRecord: canReachGoodRecord ? monthsNeeded : null,
  };
}
