// The period of a report. A report counts things either by when they happened, or by when they were recorded. For
// example, a delivery in March that is entered in April belongs to March in the first case, and to April in the second.
import type { ResultLine } from '@jointly/indicators';
import type { ReadModels } from '@jointly/installation';
import type { Instant } from '@jointly/kernel';
import type { Scope, Tie } from '@jointly/read-models';
import { badInput } from '../../core/http/fault';
import type { ReportPeriodArgs } from './period.args';

export interface ReportPeriod {
  readonly start?: Instant | undefined;
  readonly end?: Instant | undefined;
  /** True if things count by when they were recorded. */
  readonly isAsRecorded?: boolean | undefined;
}

/**
 * Reads the period from a query's arguments. `start` and `end` count by when things were recorded.
 * @throws Fault BAD_USER_INPUT if both pairs of arguments are used
 */
export function chooseReportPeriod({ start, end, periodStartsAt, periodEndsAt }: ReportPeriodArgs): ReportPeriod {
  const isAsRecorded = Boolean(start ?? end);
  if (isAsRecorded && (periodStartsAt ?? periodEndsAt))
    throw badInput('Give either periodStartsAt and periodEndsAt, or start and end.', {
      field: start ? 'start' : 'end',
    });
  return { start: start ?? periodStartsAt ?? undefined, end: end ?? periodEndsAt ?? undefined, isAsRecorded };
}

/** Reads the result lines up to the period's end, in one list for each joint action. */
export async function readLinesUntil(
  { action }: Pick<Scope, 'action'>,
  { end, isAsRecorded }: ReportPeriod,
  { results }: ReadModels,
): Promise<(readonly ResultLine[])[]> {
  if (isAsRecorded || !end) return results.linesByAction(action, { asOf: end });
  const isBefore = ({ at }: ResultLine): boolean => at < end;
  const linesByAction = await results.linesByAction(action);
  // A list that loses no line is returned as the same object, since totals are cached by the identity of the list.
  return linesByAction.map((lines) => (lines.every(isBefore) ? lines : lines.filter(isBefore)));
}

/** Reads who acted together, dated in the way that the period counts. */
export const readTies = ({ isAsRecorded }: ReportPeriod, { ties }: ReadModels): Promise<readonly Tie[]> =>
  isAsRecorded ? ties.all() : ties.byOwnDays();
