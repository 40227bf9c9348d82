// The tasks of a programme: diagnostics of chosen clusters, and reports that are due.
import { calendarLater, localTime, maxClusters, RecordClusterStudy, ReportFirmFigures } from '@jointly/domain';
import { daysAfter, earliest, later, latest, type Instant } from '@jointly/kernel';
import type { ClusterDocument } from '@jointly/read-models';
import { flatMapAsync } from 'es-toolkit';
import type { Viewer } from '../../core/rights/viewer';
import { askToAnswer, type FindTasks, type PossibleTask, type TaskSearch, type ToDo } from '../joint-actions/tasks';
import { isReportedByFirms } from './figures';
import { loadProgramme } from './selection.fields';

const monthsIn = { MONTH: 1, QUARTER: 3, HALF_YEAR: 6, YEAR: 12 } as const;
const daysToReport = 30;

interface Now {
  readonly at: Instant;
  readonly timeZone: string;
}

/** The last finished period of so many months, counted from the start of the plan. */
function lastPeriod({ startsAt, endsAt }: ClusterDocument['plans'][number], months: number, { at, timeZone }: Now) {
  const end = earliest(endsAt, at);
  const first = localTime(startsAt, timeZone);
  const last = localTime(end, timeZone);
  const endOfPeriod = (periods: number) => calendarLater(startsAt, { months: periods * months }, timeZone);
  const periodsByMonths = Math.floor(((last.year - first.year) * 12 + last.month - first.month) / months);
  // Counting whole months ignores the day, so the last of these periods may not be over yet.
  const finished = endOfPeriod(periodsByMonths) > end ? periodsByMonths - 1 : periodsByMonths;
  return finished > 0 ? { from: endOfPeriod(finished - 1), until: endOfPeriod(finished) } : undefined;
}

/** The task to report figures by hand. A figure is due unless it was counted since the last finished period began. */
function findReportsDue(viewer: Viewer, { id: subjectId, plans, figures }: ClusterDocument, now: Now): ToDo[] {
  const plan = plans.at(-1);
  const due = (plan?.targets ?? []).flatMap(({ name, indicator, reporterId, every }) => {
    const isTheirs = reporterId ? reporterId === viewer.person : viewer.holds('COORDINATOR', 'CDA');
    const period = isTheirs && !indicator && every ? lastPeriod(plan!, monthsIn[every], now) : undefined;
    if (!period || figures.some((figure) => figure.name === name && figure.countedAt > period.from)) return [];
    // Somebody who was named after the period ended has the whole time too.
    const lastWithout = plans.findLastIndex(({ targets }) =>
      targets.every((target) => target.name !== name || target.reporterId !== reporterId || target.every !== every),
    );
    return daysAfter(latest(period.until, plans[lastWithout + 1]!.adoptedAt), daysToReport);
  });
  return due.length > 0 ? [{ command: 'reportClusterFigure', dueAt: due.reduce(earliest), subjectId }] : [];
}

/** Members are asked for last year's figures if the plan has a target that needs them. */
async function findFirmReportsDue(
  cluster: ClusterDocument,
  now: Now,
  { own, models }: TaskSearch,
): Promise<PossibleTask[]> {
  const plan = cluster.plans.at(-1);
  const year = localTime(now.at, now.timeZone).year - 1;
  const isAsked =
    plan?.targets.some(({ indicator }) => isReportedByFirms(indicator)) &&
    localTime(later(plan.endsAt, -1), now.timeZone).year >= year;
  if (!isAsked || own.length === 0 || cluster.publishedYears.includes(year)) return [];
  const reports = await models.directory.firmReports(cluster.id, year);
  const input = { clusterId: cluster.id, year };
  return askToAnswer(own, reports, { definition: ReportFirmFigures, input, subjectId: cluster.id });
}

async function findDiagnosticsDue(
  clusters: readonly ClusterDocument[],
  { viewer, models }: TaskSearch,
): Promise<PossibleTask[]> {
  const chosen = viewer.hasOfficeAnywhere ? ((await loadProgramme(models)).decision?.data.clusterIds ?? []) : [];
  return clusters
    .filter(({ id, study }) => !study && chosen.includes(id))
    .map(({ id }) => ({ definition: RecordClusterStudy, input: { clusterId: id }, subjectId: id }));
}

export const findProgrammeTasks: FindTasks = async (search) => {
  const { viewer, models } = search;
  const { entries } = await models.directory.clusters({ first: maxClusters });
  const diagnostics = await findDiagnosticsDue(entries, search);
  const planned = entries.filter(({ plans }) =>
    plans.at(-1)?.targets.some(({ every, indicator }) => every ?? isReportedByFirms(indicator)),
  );
  if (planned.length === 0) return diagnostics;
  const now = { at: models.clock.now(), timeZone: (await models.directory.association())!.timeZone };
  const reports = await flatMapAsync(planned, async (cluster) => [
    ...findReportsDue(await viewer.within(cluster.id), cluster, now),
    ...(await findFirmReportsDue(cluster, now, search)),
  ]);
  return [...diagnostics, ...reports];
};
