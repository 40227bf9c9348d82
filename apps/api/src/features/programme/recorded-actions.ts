// Reports count the joint actions that members were asked to by when that was recorded. A recorded action counts from
// its own day instead, unless the report asks for what had been recorded.
import type { RecordedDays } from '@jointly/indicators';
import type { ReadModels } from '@jointly/installation';
import type { Instant } from '@jointly/kernel';
import type { Scope } from '@jointly/read-models';
import type { ReportPeriod } from './report-period';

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
