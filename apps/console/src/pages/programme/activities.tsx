import { Badge, Card, Checks, Task, TaskCard } from '../../components';
import { folders } from '../../parts/joint-actions/folders';
import type { Action, Cluster, Plan, Training } from './query';
import { Ready } from './ready';
import { TrainingRow } from './training';
import { joinWithDots } from '../../texts/join';
import { useMemberVisit } from '../../visit';

interface ActivitiesProps {
  readonly clusterId: string;
  /** If the cluster is given, each activity shows whether members would take part. Reports don't pass it. */
  readonly cluster?: Cluster;
  readonly plan: Plan | undefined;
  /** `result` is what came of a joint action. Only reports show it. */
  readonly actions: readonly (Action & { readonly result?: string })[];
  readonly trainings: readonly Training[];
}

/**
 * Shows the activities of a cluster's plan, each with its joint actions and trainings. The joint actions and trainings
 * that belong to no activity follow in a last card.
 */
export function Activities({ clusterId, cluster, plan, actions, trainings }: ActivitiesProps) {
  const { t, format, linkTo } = useMemberVisit();
  const activities = plan?.activities ?? [];
  const plannedActionIds = new Set(activities.flatMap((activity) => activity.actions.map(({ id }) => id)));
  const actionRow = ({ __typename, id, title, stage, result }: ActivitiesProps['actions'][number]) => (
    <Task title={title} href={linkTo(folders[__typename], id)} note={result}>
      <Badge>{t(__typename === 'RecordedAction' ? 'recorded.badge' : `programme.actionStages.${stage}`)}</Badge>
    </Task>
  );
  const trainingRows = (belongsHere: (activity: string | null) => boolean) =>
    trainings
      .filter(({ activity }) => belongsHere(activity))
      .map((training) => <TrainingRow clusterId={clusterId} training={training} />);
  const unplannedRows = [
    ...actions.filter(({ id }) => !plannedActionIds.has(id)).map(actionRow),
    ...trainingRows((name) => !activities.some((activity) => activity.name === name)),
  ];
  return (
    <>
      {plan && plan.objectives.length > 0 && (
        <Card title={t('programme.plan.objectives')}>
          <Checks of={plan.objectives.map((text) => ({ text }))} />
        </Card>
      )}
      {plan?.activities.map((activity) => (
        <TaskCard
          title={activity.name}
          note={joinWithDots(
            activity.responsible,
            t('programme.deadline', { day: format.lastDay(activity.dueAt ?? plan.endsAt) }),
          )}
          // Members say whether they would take part only in the current plan, which is the last one.
          action={cluster && plan === cluster.plans.at(-1) && <Ready cluster={cluster} activity={activity.name} />}
        >
          {actions.filter(({ id }) => activity.actions.some((action) => action.id === id)).map(actionRow)}
          {trainingRows((name) => name === activity.name)}
        </TaskCard>
      ))}
      {unplannedRows.length > 0 && (
        <TaskCard title={t(plan ? 'programme.unplanned' : 'programme.levels.ACTIVITY')}>{unplannedRows}</TaskCard>
      )}
    </>
  );
}
