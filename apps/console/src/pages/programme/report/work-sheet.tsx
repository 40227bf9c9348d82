// The report's second sheet: what was done, and how the cluster and its firms have grown.
import { orderBy } from 'es-toolkit';
import { Card, ChartGrid, Columns, Facts, ShortenedFacts, Stack } from '../../../components';
import { folders } from '../../../parts/joint-actions/folders';
import { writeActionDay } from '../../../parts/programme/action-day';
import { describeSaving, sortByEstimate } from '../../../parts/results/estimate';
import { joinWithDots } from '../../../texts/join';
import { useMemberVisit, useVisit } from '../../../visit';
import { ActivityBadge } from '../activity-status';
import { Totals } from '../firms';
import { ExplainedPicture } from '../network/page';
import { memberCounts, numberMembers, rankMembers } from '../network/query';
import { FirmChart } from '../progress/firm-charts';
import { Independence } from '../progress/independence';
import { describeAttendance } from '../training';
import type { ClusterReport } from './query';

/** On paper, the lists are shorter if the sheet has both the network's picture and an officer's seal. */
type ListProps = ClusterReport & { readonly isCrowded: boolean };

/** Lists what is due first, and then what was marked last. */
function Activities({ activities, isCrowded }: ListProps) {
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
      <ShortenedFacts of={facts} onPaper={isCrowded ? 4 : 8} />
    </Card>
  );
}

/** Lists the largest savings first. */
function JointActions({ results, isCrowded }: ListProps) {
  const visit = useMemberVisit();
  const { t, linkTo } = visit;
  const facts = orderBy(sortByEstimate(results), [({ saved }) => Number(saved.amount)], ['desc']).map(
    ({ action, members, ...savings }) => {
      const link = action && <a href={linkTo(folders[action.__typename], action.id)}>{action.title}</a>;
      const result = t('programme.report.actionResult', { members, saved: describeSaving(visit, savings) });
      return [link, joinWithDots(action && writeActionDay(visit, action), result)] as const;
    },
  );
  return (
    <Card title={t('common.jointActions')}>
      <ShortenedFacts of={facts} onPaper={isCrowded ? 3 : 5} />
    </Card>
  );
}

function Trainings({ trainings, attendance, isCrowded }: ListProps) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  return (
    <Card title={t('programme.report.trainings')} note={attendance && describeAttendance(visit, attendance)}>
      <ShortenedFacts
        of={trainings.map(({ topic, heldAt }) => [topic, format.day(heldAt)])}
        onPaper={isCrowded ? 2 : 3}
      />
    </Card>
  );
}

function NetworkFigures({ network }: ClusterReport) {
  const { t, format } = useVisit();
  if (!network) return null;
  return (
    <Card title={t('programme.network.inFigures')}>
      <Facts of={memberCounts.map((name) => [t(`programme.network.figures.${name}`), format.number(network[name])])} />
      {network.nodes.length < network.members && <small class="no-print">{t('programme.network.noNames')}</small>}
    </Card>
  );
}

function NetworkPicture({ network }: ClusterReport) {
  const { t } = useVisit();
  if (!network?.ties.length) return null;
  return (
    <Card id="network" title={t('programme.network.title')}>
      <ExplainedPicture network={network} numbers={numberMembers(rankMembers(network))} />
    </Card>
  );
}

export function WorkSheet(report: ClusterReport) {
  const { independence, firmTotals, activities, results, trainings, network, checkpoint } = report;
  const isCrowded = Boolean(network?.ties.length && checkpoint);
  return (
    <>
      <ChartGrid>
        <Independence quarters={independence} isSmall />
        <FirmChart totals={firmTotals} indicator="JOBS" />
        <FirmChart totals={firmTotals} indicator="SALES" />
      </ChartGrid>
      {activities.length > 0 && <Activities {...report} isCrowded={isCrowded} />}
      {results.length > 0 && <JointActions {...report} isCrowded={isCrowded} />}
      <Columns>
        <Stack isTight>
          <NetworkFigures {...report} />
          {firmTotals[0] && <Totals of={firmTotals[0]} />}
        </Stack>
        <Stack isTight>
          <NetworkPicture {...report} />
          {trainings.length > 0 && <Trainings {...report} isCrowded={isCrowded} />}
        </Stack>
      </Columns>
    </>
  );
}
