import { listHeadings } from '../../../downloads/columns';
import type { Sheet } from '../../../downloads/sheet';
import { getTargetName } from '../../../parts/programme/target-texts';
import type { MemberVisit } from '../../../visit';
import type { ChosenCluster } from '../header';
import { listNoticeRows } from '../incomplete-sums';
import type { ClusterReport } from './query';

export function buildSpreadsheet(visit: MemberVisit, cluster: ChosenCluster, report: ClusterReport): Sheet {
  const [totals] = report.firmTotals;
  return {
    name: `${visit.t('programme.report.title')} ${cluster.name}`,
    head: listHeadings(visit.t, 'report'),
    rows: [
      ...report.targets.map((target) => buildTargetRow(visit, target)),
      ...report.results.map((result) => buildActionRow(visit, result)),
      ...report.trainings.map((training) => buildTrainingRow(visit, training)),
      ...(totals ? buildPracticeRows(visit, totals) : []),
      ...listNoticeRows(visit, cluster.hasIncompleteSums),
    ],
  };
}

// All rows of the spreadsheet share their columns, and each kind of row leaves some of them empty. The columns are:
// kind, name, date, figure at the start, figure at the end, target, saved, members, women, men, under 35, firms,
// firms at the start, and status.

const emptyCells = (count: number) => Array<null>(count).fill(null);

function buildTargetRow(visit: MemberVisit, target: ClusterReport['targets'][number]) {
  const level = visit.t(`programme.levels.${target.level}`);
  const figures = [target.atStart, target.achieved, target.value].map((value) => value && Number(value));
  const lastCells = [target.firms, target.firmsAtStart, visit.t(`programme.standings.${target.standing}`)];
  return [level, getTargetName(visit, target), ...emptyCells(1), ...figures, ...emptyCells(5), ...lastCells];
}

function buildActionRow({ t, format }: MemberVisit, { action, members, saved }: ClusterReport['results'][number]) {
  const day = action && 'day' in action ? format.field(action.day) : null;
  return [t('common.jointActions'), action?.title, day, ...emptyCells(3), { amount: saved.amount }, members];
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
