// What needs attention in a cluster's plan: the targets that are behind, and the activities that are due.
import { sortBy } from 'es-toolkit';
import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { Badge, Task, TaskCard } from '../../components';
import { describeBasis, formatFigure, getTargetName } from '../../parts/programme/target-texts';
import { joinWithDots } from '../../texts/join';
import { useMemberVisit } from '../../visit';

export const planStateFields = graphql(`
  fragment PlanStateFields on Cluster {
    id
    plans(first: 1) {
      startsAt
    }
    targets(byQuarter: true, onlyWholeSums: true) {
      name
      indicator
      value
      achieved
      expected
      standing
      firms
      members
    }
    activities {
      name
      responsible
      dueAt
      isDue
      isOverdue
    }
  }
`);

interface Props {
  readonly of: ResultOf<typeof planStateFields>;
}

export function PlanState({ of: cluster }: Props) {
  const { t, linkTo } = useMemberVisit();
  if (cluster.plans.length === 0)
    return (
      <TaskCard title={t('programme.title')}>
        <Task title={t('programme.noPlan')} note={t('agent.noPlanHelp')} href={linkTo('clusters', cluster.id)} />
      </TaskCard>
    );
  return (
    <>
      <TargetsBehind of={cluster} />
      <ActivitiesDue of={cluster} />
    </>
  );
}

function TargetsBehind({ of: { id, targets } }: Props) {
  const visit = useMemberVisit();
  const { t, linkTo } = visit;
  const behind = targets?.filter(({ standing }) => standing === 'BEHIND') ?? [];
  const unknownCount = targets?.filter(({ standing }) => ['UNKNOWN', 'INCOMPLETE'].includes(standing)).length ?? 0;
  function describe(target: (typeof behind)[number]): string {
    const write = (figure: string | null) => (figure === null ? '–' : formatFigure(visit, target, figure));
    const { achieved, expected, value } = target;
    return t('agent.behind.figures', { achieved: write(achieved), expected: write(expected), goal: write(value) });
  }
  const note = unknownCount > 0 && t('agent.behind.unknown', { count: unknownCount });
  return (
    <TaskCard title={t('agent.behind.title')} note={note}>
      {behind.map((target) => (
        <Task
          title={getTargetName(visit, target)}
          note={joinWithDots(describe(target), describeBasis(visit, target))}
          href={linkTo('clusters', id, 'cycle')}
        />
      ))}
      {behind.length === 0 && <Task title={t('agent.behind.none')} />}
    </TaskCard>
  );
}

function ActivitiesDue({ of: { id, activities } }: Props) {
  const { t, format, linkTo } = useMemberVisit();
  const dueActivities = activities.filter(({ isDue }) => isDue);
  return (
    <TaskCard title={t('agent.due.title')}>
      {sortBy(dueActivities, ['dueAt']).map(({ name, responsible, dueAt, isOverdue }) => (
        <Task
          title={name}
          note={joinWithDots(t('programme.deadline', { day: format.lastDay(dueAt) }), responsible)}
          href={linkTo('clusters', id)}
        >
          {isOverdue && <Badge tone="bad">{t('programme.activity.overdue')}</Badge>}
        </Task>
      ))}
      {dueActivities.length === 0 && <Task title={t('agent.due.none')} />}
    </TaskCard>
  );
}
