// The period that `results` is asked for.
import { localTime } from '@jointly/domain';
import { instant, later, type Instant } from '@jointly/kernel';
import { badInput } from '../../core/http/fault';
import type { ResultsArgs } from './results.args';

export interface ResultTimes {
  readonly periodStartsAt: Instant;
  readonly periodEndsAt: Instant;
  readonly asOf?: Instant;
}

/** The times that were asked for, or else the last 12 months. @throws Fault BAD_USER_INPUT */
export function chooseTimes(args: ResultsArgs, timeZone: string, now: Instant): ResultTimes {
  if (args.start ?? args.end) return recordedTimes(args);
  const nextDay = localTime(args.asOf ?? now, timeZone)
    .add({ days: 1 })
    .startOfDay();
  const periodEndsAt = args.periodEndsAt ?? instant(nextDay.epochMilliseconds);
  const lastMoment = localTime(later(periodEndsAt, -1), timeZone);
  const firstOfLastMonth = lastMoment.with({ day: 1 });
  const firstDay = firstOfLastMonth.subtract({ months: 11 }).startOfDay();
  const periodStartsAt = args.periodStartsAt ?? instant(firstDay.epochMilliseconds);
  return { periodStartsAt, periodEndsAt, ...(args.asOf && { asOf: args.asOf }) };
}

/** Reads the arguments `start` and `end`, which ask for a period as it was known at its end. */
function recordedTimes({ start, end, periodStartsAt, periodEndsAt, asOf }: ResultsArgs): ResultTimes {
  const hasOtherTime = Boolean(periodStartsAt || periodEndsAt || asOf);
  if (start && end && !hasOtherTime) return { periodStartsAt: start, periodEndsAt: end };
  const message =
    'Give start and end together, and no other time. Or use periodStartsAt, periodEndsAt and asOf instead.';
  throw badInput(message, { field: start ? 'end' : 'start' });
}
