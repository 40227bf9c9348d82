// A report counts by when things happened, or by when they were recorded.
import type { ResultLine } from '@jointly/indicators';
import type { ReadModels } from '@jointly/installation';
import type { Instant } from '@jointly/kernel';
import type { Scope } from '@jointly/read-models';
import { badInput } from '../../core/http/fault';
import type { ReportPeriodArgs } from './period.args';

export interface ReportPeriod {
  readonly start?: Instant | undefined;
  readonly end?: Instant | undefined;
  readonly isAsRecorded?: boolean | undefined;
}

/** @throws Fault BAD_USER_INPUT */
export function chooseReportPeriod({ start, end, periodStartsAt, periodEndsAt }: ReportPeriodArgs): ReportPeriod {
  const isAsRecorded = Boolean(start ?? end);
  if (isAsRecorded && (periodStartsAt ?? periodEndsAt))
    throw badInput('Give either periodStartsAt and periodEndsAt, or start and end.', {
      field: start ? 'start' : 'end',
    });
  return { start: start ?? periodStartsAt ?? undefined, end: end ?? periodEndsAt ?? undefined, isAsRecorded };
}

/** For each joint action, the lines of all that had happened before the period's end, or had been recorded by then. */
export async function readLinesUntil(
  { action }: Pick<Scope, 'action'>,
  { end, isAsRecorded }: ReportPeriod,
  { results }: ReadModels,
): Promise<(readonly ResultLine[])[]> {
  if (isAsRecorded || !end) return results.linesByAction(action, { asOf: end });
  const isBefore = ({ at }: ResultLine): boolean => at < end;
  const linesByAction = await results.linesByAction(action);
  // A list from which nothing is removed is returned itself, so that its cached total is found again.
  return linesByAction.map((lines) => (lines.every(isBefore) ? lines : lines.filter(isBefore)));
}
