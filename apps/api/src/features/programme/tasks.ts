// The tasks of a programme: the diagnostic study of each chosen cluster, the figures that somebody has to report for a
// cluster's targets, and the yearly reports of firms.
import { localTime, maxClusters, RecordClusterStudy, ReportFirmFigures } from '@jointly/domain';
import { daysAfter, earliest, later, latest, orThrow, type Instant } from '@jointly/kernel';
import type { ClusterDocument } from '@jointly/read-models';
import { flatMapAsync } from 'es-toolkit';
import type { Viewer } from '../../core/rights/viewer';
import { askToAnswer, type FindTasks, type PossibleTask, type TaskSearch, type ToDo } from '../joint-actions/tasks';
import { isReportedByFirms } from './figures';
import { findLastPeriod, type Now, type Plan } from './reporting-periods';
import { loadProgramme } from './selection.fields';

const daysToReport = 30;

/**
 * Finds since when a target has had its present reporter and interval. That is when the first version of the plan with
 * this assignment was adopted, without a later version that lacked it.
 */
function findAssignmentDate(plans: readonly Plan[], { name, reporterId, every }: Plan['targets'][number]): Instant {
  const hasAssignment = ({ targets }: Plan) =>
    targets.some((target) => target.name === name && target.reporterId === reporterId && target.every === every);
  const lastPlanWithout = plans.findLastIndex((plan) => !hasAssignment(plan));
  return orThrow(plans[lastPlanWithout + 1], 'the plan that assigns a report').adoptedAt;
}

/**
 * Finds the viewer's task to report a cluster's figures by hand. A figure is due unless it was counted after the last
 * finished period began. Several due figures give one task, with the earliest deadline.
 */
function findReportsDue(viewer: Viewer, { id: subjectId, plans, figures }: ClusterDocument, now: Now): ToDo[] {
  const plan = plans.at(-1);
  if (!plan) return [];
  const deadlines: Instant[] = [];
  for (const target of plan.targets) {
    const { name, indicator, reporterId, every } = target;
    const isReporter = reporterId ? reporterId === viewer.person : viewer.holds('COORDINATOR', 'CDA');
    const isEnteredByHand = !indicator;
    // `every` is the interval between two reports. A target without one needs no regular report.
    if (!isReporter || !isEnteredByHand || !every) continue;
    const period = findLastPeriod(plan, every, now);
    if (!period) continue;
    const isReported = figures.some((figure) => figure.name === name && figure.countedAt > period.from);
    if (isReported) continue;
    // A reporter who was named after the period ended gets the full number of days too.
    const assignedAt = findAssignmentDate(plans, target);
    deadlines.push(daysAfter(latest(period.until, assignedAt), daysToReport));
  }
  return deadlines.length > 0 ? [{ command: 'reportClusterFigure', dueAt: deadlines.reduce(earliest), subjectId }] : [];
}

/**
 * Finds the tasks of the viewer's enterprises (`own`) to report last year's figures. These tasks exist only if the plan
 * has a target that needs firms' reports.
 */
async function findFirmReportsDue(
  cluster: ClusterDocument,
  now: Now,
  { own, models }: TaskSearch,
): Promise<PossibleTask[]> {
  const plan = cluster.plans.at(-1);
  const year = localTime(now.at, now.timeZone).year - 1;
  if (!plan?.targets.some(({ indicator }) => isReportedByFirms(indicator))) return [];
  // `endsAt` is the first moment after the plan.
  const lastYearOfPlan = localTime(later(plan.endsAt, -1), now.timeZone).year;
  if (lastYearOfPlan < year || own.length === 0 || cluster.publishedYears.includes(year)) return [];
  const reports = await models.directory.firmReports(cluster.id, year);
  const input = { clusterId: cluster.id, year };
  return askToAnswer(own, reports, { definition: ReportFirmFigures, input, subjectId: cluster.id });
}

async function findDiagnosticsDue(
  clusters: readonly ClusterDocument[],
  { viewer, models }: TaskSearch,
): Promise<PossibleTask[]> {
  if (!viewer.hasOfficeAnywhere) return [];
  const { decision } = await loadProgramme(models);
  const chosenClusterIds = decision?.data.clusterIds ?? [];
  return clusters
    .filter(({ id, study }) => !study && chosenClusterIds.includes(id))
    .map(({ id }) => ({ definition: RecordClusterStudy, input: { clusterId: id }, subjectId: id }));
}

export const findProgrammeTasks: FindTasks = async (search) => {
  const { viewer, models } = search;
  const { entries } = await models.directory.clusters({ first: maxClusters });
  const diagnostics = await findDiagnosticsDue(entries, search);
  const needsReports = ({ every, indicator }: Plan['targets'][number]) =>
    Boolean(every) || isReportedByFirms(indicator);
  const clustersWithReports = entries.filter(({ plans }) => plans.at(-1)?.targets.some(needsReports));
  if (clustersWithReports.length === 0) return diagnostics;
  const at = models.clock.now();
  const { timeZone } = orThrow(await models.directory.association(), 'the association');
  const now = { at, timeZone };
  const reports = await flatMapAsync(clustersWithReports, async (cluster) => [
    ...findReportsDue(await viewer.within(cluster.id), cluster, now),
    ...(await findFirmReportsDue(cluster, now, search)),
  ]);
  return [...diagnostics, ...reports];
};
