import { listHeadings } from '../../../downloads/columns';
import type { Sheet } from '../../../downloads/sheet';
import { getTargetName } from '../../../parts/programme/target-texts';
import type { MemberVisit } from '../../../visit';
import type { ChosenCluster } from '../header';
import { listNoticeRows } from '../incomplete-sums';
import type { ClusterReport } from './query';

export function buildSpreadsheet(visit: MemberVisit, cluster: ChosenCluster, report: ClusterReport): Sheet {
  const [totals] = report.firmTotals;
  // Officers' programs expect only the targets that had been adopted by the period's end.
  const targets = report.isLaterPlan && !cluster.visibleUntil ? [] : report.targets;
  return {
    name: `${visit.t('programme.report.title')} ${cluster.name}`,
    head: listHeadings(visit.t, 'report'),
    rows: [
      ...targets.map((target) => buildTargetRow(visit, target)),
      ...report.results.map((result) => buildActionRow(visit, result)),
      ...report.trainings.map((training) => buildTrainingRow(visit, training)),
      ...(totals ? buildPracticeRows(visit, totals) : []),
      ...listNoticeRows(visit, cluster.hasIncompleteSums),
    ],
  };
}

// All rows of the spreadsheet share twelve columns, and each kind of row leaves some of them empty. The columns are:
// kind, name, date, figure at the start, figure at the end, target, saved, members, women, men, under 35, and firms.

const emptyCells = (count: number) => Array<null>(count).fill(null);

function buildTargetRow(visit: MemberVisit, target: ClusterReport['targets'][number]) {
  const level = visit.t(`programme.levels.${target.level}`);
  const figures = [target.atStart, target.achieved, target.value].map((value) => value && Number(value));
  return [level, getTargetName(visit, target), ...emptyCells(1), ...figures, ...emptyCells(5), target.firms];
}

function buildActionRow({ t }: MemberVisit, { action, members, saved }: ClusterReport['results'][number]) {
  return [t('common.jointActions'), action?.title, ...emptyCells(4), { amount: saved.amount }, members];
}

function buildTrainingRow(
  { t, format }: MemberVisit,
  { topic, heldAt, attendance }: ClusterReport['trainings'][number],
) {
  const counts = attendance ? [attendance.members, attendance.women, attendance.men, attendance.under35] : [];
  return [t('programme.report.trainings'), topic, format.field(heldAt), ...emptyCells(4), ...counts];
}

function buildPracticeRows({ t }: MemberVisit, totals: ClusterReport['firmTotals'][number]) {
  return totals.practices.map(({ practice, firms }) => [
    t('programme.firms.practices'),
    t(`programme.practices.${practice}`),
    String(totals.year),
    ...emptyCells(1),
    firms,
    ...emptyCells(6),
    totals.firms,
  ]);
}
