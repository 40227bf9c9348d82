import { Badge, Card, Checks, Row, Task, TaskCard } from '../../components';
import { folders } from '../../parts/joint-actions/folders';
import { findStageOfBadge } from '../../parts/joint-actions/shown-stage';
import { writeActionDay } from '../../parts/programme/action-day';
import { ActivityBadge, ActivityForms } from './activity-status';
import type { Action, Activity, Cluster, Plan } from './query';
import { Ready } from './ready';
import { TrainingRow } from './training';
import { joinWithDots } from '../../texts/join';
import { useMemberVisit } from '../../visit';

interface ActivitiesProps {
  readonly cluster: Cluster;
  readonly isPlanner: boolean;
  readonly plan: Plan | undefined;
  readonly actions: readonly Action[];
}

/**
 * Shows the activities of a cluster's plan, each with its joint actions and trainings. The joint actions and trainings
 * that belong to no activity follow in a last card.
 */
export function Activities({ cluster, isPlanner, plan, actions }: ActivitiesProps) {
  const visit = useMemberVisit();
  const { t, format, linkTo } = visit;
  const { id: clusterId, trainings } = cluster;
  const activities = plan?.activities ?? [];
  const plannedActionIds = new Set(activities.flatMap((activity) => activity.actions.map(({ id }) => id)));
  const actionRow = (action: Action) => (
    <Task
      title={action.title}
      note={writeActionDay(visit, action)}
      href={linkTo(folders[action.__typename], action.id)}
    >
      <Badge>
        {t(
          action.__typename === 'RecordedAction'
            ? 'recorded.badge'
            : `programme.actionStages.${findStageOfBadge(action)}`,
        )}
      </Badge>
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
  // Only the current plan, which is the last one, has forms.
  const renderState = (activity: Activity | undefined) =>
    activity &&
    plan === cluster.plans.at(-1) && (
      <Row>
        <ActivityBadge of={activity} />
        <Ready cluster={cluster} activity={activity}>
          {isPlanner && <ActivityForms clusterId={clusterId} activity={activity} />}
        </Ready>
      </Row>
    );
  return (
    <>
      {plan && plan.objectives.length > 0 && (
        <Card title={t('programme.plan.objectives')}>
          <Checks of={plan.objectives.map((text) => ({ text }))} />
        </Card>
      )}
      {plan?.activities.map((activity, index) => (
        <TaskCard
          title={activity.name}
          note={joinWithDots(
            activity.responsible,
            t('programme.deadline', { day: format.lastDay(activity.dueAt ?? plan.endsAt) }),
          )}
          action={renderState(cluster.activities[index])}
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
