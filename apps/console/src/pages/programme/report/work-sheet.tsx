// The report's second sheet: what was done, and how the cluster and its firms have grown.
import { orderBy } from 'es-toolkit';
import { Card, ChartGrid, Columns, Facts, ShortenedFacts, Stack } from '../../../components';
import { folders } from '../../../parts/joint-actions/folders';
import { writeActionDay } from '../../../parts/programme/action-day';
import { describeSaving } from '../../../parts/results/estimate';
import { joinWithDots } from '../../../texts/join';
import { useMemberVisit, useVisit } from '../../../visit';
import { ActivityBadge } from '../activity-status';
import { Totals } from '../firms';
import { FirmChart } from '../progress/firm-charts';
import { Independence } from '../progress/independence';
import { describeAttendance } from '../training';
import type { ClusterReport } from './query';

/** Lists what is due first, and then what was marked last. */
function Activities({ activities }: ClusterReport) {
  const { t, format } = useVisit();
  const count = (wanted: string) => activities.filter(({ status }) => status === wanted).length;
  const note = t('programme.report.activityCounts', {
    done: count('DONE'),
    dropped: count('DROPPED'),
    open: count('OPEN'),
  });
  const ordered = orderBy(activities, ['isOverdue', 'isDue', ({ statusChangedAt }) => statusChangedAt ?? ''], ['desc']);
  const facts = ordered.map((activity) => {
    const deadline = activity.status === 'OPEN' && t('programme.deadline', { day: format.lastDay(activity.dueAt) });
    const state = (
      <>
        {deadline} <ActivityBadge of={activity} />
      </>
    );
    return [joinWithDots(activity.name, activity.responsible), state] as const;
  });
  return (
    <Card title={t('programme.levels.ACTIVITY')} note={note}>
      <ShortenedFacts of={facts} onPaper={8} />
    </Card>
  );
}

/** Lists the largest savings first. */
function JointActions({ results }: ClusterReport) {
  const visit = useMemberVisit();
  const { t, linkTo } = visit;
  const facts = orderBy(results, [({ saved }) => Number(saved.amount)], ['desc']).map(
    ({ action, members, ...savings }) => {
      const link = action && <a href={linkTo(folders[action.__typename], action.id)}>{action.title}</a>;
      const result = t('programme.report.actionResult', { members, saved: describeSaving(visit, savings) });
      return [link, joinWithDots(action && writeActionDay(visit, action), result)] as const;
    },
  );
  return (
    <Card title={t('common.jointActions')}>
      <ShortenedFacts of={facts} onPaper={5} />
    </Card>
  );
}

function Trainings({ trainings, attendance }: ClusterReport) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  return (
    <Card title={t('programme.report.trainings')} note={attendance && describeAttendance(visit, attendance)}>
      <ShortenedFacts of={trainings.map(({ topic, heldAt }) => [topic, format.day(heldAt)])} onPaper={3} />
    </Card>
  );
}

function Network({ network }: ClusterReport) {
  const { t, format } = useVisit();
  if (!network) return null;
  const figures = ['members', 'linked', 'withoutAgent', 'withoutFirst', 'alone'] as const;
  return (
    <Card title={t('programme.network.title')}>
      <Facts of={figures.map((name) => [t(`programme.network.figures.${name}`), format.number(network[name])])} />
    </Card>
  );
}

export function WorkSheet(report: ClusterReport) {
  const { independence, firmTotals, activities, results, trainings } = report;
  return (
    <>
      <ChartGrid>
        <Independence quarters={independence} isSmall />
        <FirmChart totals={firmTotals} indicator="JOBS" />
        <FirmChart totals={firmTotals} indicator="SALES" />
      </ChartGrid>
      {activities.length > 0 && <Activities {...report} />}
      {results.length > 0 && <JointActions {...report} />}
      <Columns>
        {firmTotals[0] && <Totals of={firmTotals[0]} />}
        <Stack isTight>
          <Network {...report} />
          {trainings.length > 0 && <Trainings {...report} />}
        </Stack>
      </Columns>
    </>
  );
}
