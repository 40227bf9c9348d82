// What would raise an enterprise's reliability: paying what is overdue, and keeping its commitments from now on.
import { Type, type Static } from '@sinclair/typebox';
import { sumBy } from 'es-toolkit';
import { Decimal, money, moneySchema, named, nullable, paymentOutcome, type Instant } from '@jointly/kernel';
import { count, decimal } from '../figure';
import { isUnpaid, overdueOf, type Obligation } from './obligations';
import { isHighEnough, publishedFigure, type ReliabilityRules } from './reliability';
import { monthNumber, observe, startOfMonth, usualAmount, type Observed } from './reliability-months';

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

/** The obligation as it would be if the enterprise paid the rest now. */
function asIfPaid(asOf: Instant, obligation: Obligation): Obligation {
  const { dueAt, graceDays, value, unpaid, discharges } = obligation;
  const share = new Decimal(unpaid).div(value!.minor).toFixed(6);
  const rest = { factId: '', outcome: paymentOutcome(dueAt, asOf, graceDays), share, observedAt: asOf, paidAt: asOf };
  return { ...obligation, unpaid: 0, discharges: [...discharges.filter((part) => !part.unpaid), rest] };
}

/** The figure now, and after each further month in which everything is kept. Null while it is not published. */
function figuresAhead(known: Observed, asOf: Instant, rules: ReliabilityRules): (string | null)[] {
  const months = [...known.months];
  // Each further month has one obligation.
  const figureAt = (now: number) =>
    publishedFigure({ months, n: known.n + months.length - known.months.length }, now, rules);
  const figures = [figureAt(Date.parse(asOf))];
  // The next month is always computed, for `afterNextMonth`. Later ones only until the figure is high enough.
  for (let ahead = 1; ahead <= monthsAhead && (ahead === 1 || !figures.some(isHighEnough)); ahead++) {
    const month = monthNumber(asOf) + ahead;
    const value = usualAmount(months, month) ?? 1;
    months.push({ month, value, kept: value, missed: 0, unpaid: 0 });
    figures.push(figureAt(startOfMonth(month + 1)));
  }
  return figures;
}

export function outlookOf(obligations: readonly Obligation[], asOf: Instant, rules: ReliabilityRules): Outlook {
  const overdue = obligations.filter((obligation) => overdueOf(obligation, asOf) > 0);
  const settled = obligations.map((obligation) =>
    overdueOf(obligation, asOf) > 0 ? asIfPaid(asOf, obligation) : obligation,
  );
  const figures = figuresAhead(observe(settled, asOf), asOf, rules);
  const needed = figures.findIndex(isHighEnough);
  const minor = sumBy(overdue, (one) => overdueOf(one, asOf));
  const hasWriteOff = obligations.some((obligation) => obligation.writtenOff && isUnpaid(obligation, asOf));
  return {
    overdueAmount: overdue[0] ? money(minor, overdue[0].value!.currency) : null,
    ifPaidNow: overdue[0] ? figures[0]! : null,
    afterNextMonth: figures[1]!,
    monthsToGoodRecord: needed < 0 || hasWriteOff ? null : needed,
  };
}
