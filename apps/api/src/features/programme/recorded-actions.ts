// Reports count the joint actions that members were asked to by when that was recorded. A recorded action counts from
// its own day instead, unless the report asks for what had been recorded.
import { isRecorded, type RecordedDays } from '@jointly/indicators';
import type { ReadModels } from '@jointly/installation';
import type { Instant } from '@jointly/kernel';
import type { Scope } from '@jointly/read-models';
import { readLinesUntil, type ReportPeriod } from './report-period';

/** Returns how many more recorded actions had happened before the period's end than were known then. */
export async function countLateRecords(
  { action }: Scope,
  { end, isAsRecorded }: ReportPeriod,
  { periods }: ReadModels,
) {
  if (isAsRecorded || !end) return 0;
  const wantedIds = action === undefined ? undefined : new Set([action].flat());
  const countRecords = (parts: readonly RecordedDays[], counts: (day: Instant) => boolean) => {
    const counted = parts.filter(({ times }) => times.some(counts));
    return new Set(counted.map(({ actionId }) => actionId)).size;
  };
  const happened = countRecords(await periods.recordedDays(undefined, wantedIds), (day) => day < end);
  return happened - countRecords(await periods.recordedDays(end, wantedIds), (day) => day <= end);
}

/**
 * Counts the members that the figures `SAVED` and `KEPT` rest on: those that met an obligation and, for `SAVED`, those
 * with a proven saving in a record. Any other row in a record adds to neither figure, and so hides nobody in it.
 */
export async function countMembersBehind(scope: Scope, period: ReportPeriod, models: ReadModels) {
  const { members } = (await models.indicators.participation(scope, period.end)).figure;
  const keepers = members.filter(({ tookPart, obligations }) => tookPart > 0 && obligations.k > 0);
  const lines = (await readLinesUntil(scope, period, models)).flatMap((ofAction) =>
    ofAction.filter(({ action, amounts }) => isRecorded(action) && (amounts.costAlone ?? amounts.incomeAlone)),
  );
  const savers = [...keepers.map(({ enterpriseId }) => enterpriseId), ...lines.map(({ enterprise }) => enterprise)];
  return { KEPT: keepers.length, SAVED: new Set(savers).size };
}
