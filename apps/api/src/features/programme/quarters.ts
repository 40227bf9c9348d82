// Calendar quarters in the association's time zone, and who is limited to them.
import { localTime } from '@jointly/domain';
import type { Period } from '@jointly/indicators';
import type { ReadModels } from '@jointly/installation';
import { earliest, instant, type Instant } from '@jointly/kernel';
import { requireAssociation } from '../../core/queries/states';
import type { Viewer } from '../../core/rights/viewer';

/** Whether the viewer is the agency: they have the role PROGRAMME here, and no role that shows more. */
export const seesOnlyQuarters = (viewer: Viewer): boolean => !viewer.seesTotals && viewer.holds('PROGRAMME');

/** Whether the viewer may see totals, at least those of finished quarters. */
export const followsCluster = (viewer: Viewer): boolean => viewer.seesTotals || viewer.holds('PROGRAMME');

export function quarterOf(at: Instant, timeZone: string): Period {
  const local = localTime(at, timeZone);
  const start = local.with({ month: local.month - ((local.month - 1) % 3), day: 1 }).startOfDay();
  const end = start.add({ months: 3 }).startOfDay();
  return { from: instant(start.epochMilliseconds), until: instant(end.epochMilliseconds) };
}

/** The end of the last quarter that was over at this moment, and is over now. */
export async function lastQuarterEnd(models: ReadModels, moment?: Instant): Promise<Instant> {
  const { timeZone } = await requireAssociation(models);
  const now = models.clock.now();
  return quarterOf(earliest(moment ?? now, now), timeZone).from;
}

/** Lists the quarters from that of `start` to the running one. */
export async function listQuartersSince(start: Instant, models: ReadModels): Promise<Period[]> {
  const { timeZone } = await requireAssociation(models);
  const quarters: Period[] = [];
  let quarter = quarterOf(start, timeZone);
  while (quarter.from <= models.clock.now()) {
    quarters.push(quarter);
    quarter = quarterOf(quarter.until, timeZone);
  }
  return quarters;
}
