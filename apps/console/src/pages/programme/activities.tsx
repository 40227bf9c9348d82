import { Badge, Card, Checks, Task, TaskCard } from '../../components';
import { folders } from '../../parts/joint-actions/folders';
import type { Action, Cluster, Plan, Training } from './query';
import { Ready } from './ready';
import { TrainingRow } from './training';
import { joinWithDots } from '../../texts/join';
import { useMemberVisit } from '../../visit';

interface ActivitiesProps {
  readonly clusterId: string;
  /** Shows which members would take part in an activity. Absent in reports. */
  readonly cluster?: Cluster;
  readonly plan: Plan | undefined;
  /** `result` is what came of a joint action. Only reports show it. */
  readonly actions: readonly (Action & { readonly result?: string })[];
  readonly trainings: readonly Training[];
}

/** The planned activities, each with its joint actions and trainings. What belongs to no activity follows below. */
export function Activities({ clusterId, cluster, plan, actions, trainings }: ActivitiesProps) {
  const { t, format, linkTo } = useMemberVisit();
  const activities = plan?.activities ?? [];
  const plannedActionIds = new Set(activities.flatMap((activity) => activity.actions.map(({ id }) => id)));
  const row = ({ __typename, id, title, stage, result }: ActivitiesProps['actions'][number]) => (
    <Task title={title} href={linkTo(folders[__typename], id)} note={result}>
      <Badge>{t(`programme.actionStages.${stage}`)}</Badge>
    </Task>
  );
  const trainingRows = (belongs: (activity: string | null) => boolean) =>
    trainings
      .filter(({ activity }) => belongs(activity))
      .map((training) => <TrainingRow clusterId={clusterId} training={training} />);
  const others = [
    ...actions.filter(({ id }) => !plannedActionIds.has(id)).map(row),
    ...trainingRows((name) => !activities.some((activity) => activity.name === name)),
  ];
  return (
    <>
      {plan && plan.objectives.length > 0 && (
        <Card title={t('programme.plan.objectives')}>
          <Checks of={plan.objectives.map((text) => ({ text }))} />
        </Card>
      )}
      {activities.map((activity) => (
        <TaskCard
          title={activity.name}
          note={joinWithDots(
            activity.responsible,
            t('programme.deadline', { day: format.lastDay(activity.dueAt ?? plan!.endsAt) }),
          )}
          // Members say whether they would take part only in the current plan, which is the last one.
          action={cluster && plan === cluster.plans.at(-1) && <Ready cluster={cluster} activity={activity.name} />}
        >
          {actions.filter(({ id }) => activity.actions.some((action) => action.id === id)).map(row)}
          {trainingRows((name) => name === activity.name)}
        </TaskCard>
      ))}
      {others.length > 0 && (
        <TaskCard title={t(plan ? 'programme.unplanned' : 'programme.levels.ACTIVITY')}>{others}</TaskCard>
      )}
    </>
  );
}
