// Links to a cluster's report on a calendar quarter.
import { Temporal } from 'temporal-polyfill';
import { withQuery } from '../../address/with-query';
import { lastMomentBefore } from '../../texts/moments';
import type { MemberVisit, Visit } from '../../visit';

export function findQuarter({ format }: Visit, at: string, quartersBack = 0) {
  const day = Temporal.PlainDate.from(format.field(at).slice(0, 'YYYY-MM-DD'.length));
  const first = day.with({ day: 1 }).subtract({ months: ((day.month - 1) % 3) + 3 * quartersBack });
  const toMoment = (date: Temporal.PlainDate) =>
    new Date(date.toZonedDateTime(format.timeZone).epochMilliseconds).toISOString();
  return { start: toMoment(first), end: toMoment(first.add({ months: 3 })) };
}

export function linkToQuarter(
  { format, linkTo }: MemberVisit,
  clusterId: string,
  { start, end }: ReturnType<typeof findQuarter>,
): string {
  const days = { from: format.field(start), until: format.field(lastMomentBefore(end)) };
  return withQuery(linkTo('clusters', clusterId, 'report'), days);
}

export interface PlannedCluster {
  readonly id: string;
  readonly plans: readonly { readonly startsAt: string }[];
}

/** A development agent reports on the last finished quarter, once a plan had begun by then. */
export function linkToReport(visit: MemberVisit, { id, plans }: PlannedCluster): string {
  const quarter = findQuarter(visit, visit.format.now, 1);
  const reportsOnQuarter = visit.who.me?.roles.includes('CDA') && plans.some(({ startsAt }) => startsAt < quarter.end);
  return reportsOnQuarter ? linkToQuarter(visit, id, quarter) : visit.linkTo('clusters', id, 'report');
}
