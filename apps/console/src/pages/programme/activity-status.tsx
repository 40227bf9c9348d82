// What became of an activity of the plan.
import { Badge, Input, MenuForm } from '../../components';
import { useVisit } from '../../visit';
import type { Activity } from './query';

export function ActivityBadge({ of: { status, statusChangedAt, isDue, isOverdue } }: { readonly of: Activity }) {
  const { t, format } = useVisit();
  if (isOverdue) return <Badge tone="bad">{t('programme.activity.overdue')}</Badge>;
  if (isDue) return <Badge tone="wait">{t('programme.activity.dueSoon')}</Badge>;
  if (status === 'OPEN' || !statusChangedAt) return null;
  const text = t(`programme.activity.since.${status}`, { day: format.day(statusChangedAt) });
  return <Badge tone={status === 'DONE' ? 'good' : undefined}>{text}</Badge>;
}

/** The entries of an activity's menu. The one for its present status corrects the day. */
export function ActivityForms({ clusterId, activity }: { readonly clusterId: string; readonly activity: Activity }) {
  const { t, format } = useVisit();
  const isOpen = activity.status === 'OPEN';
  const statuses = isOpen ? (['DONE', 'DROPPED'] as const) : (['DONE', 'DROPPED', 'OPEN'] as const);
  return statuses.map((status) => (
    <MenuForm
      title={t(status === activity.status ? 'mend.correct' : `programme.activity.mark.${status}`)}
      note={t('programme.activity.dayHelp')}
      mutation="markClusterActivity"
      values={{ clusterId, activity: activity.name, status }}
    >
      {/* With the day of the earlier mark, a new one replaces it in past reports too. */}
      <Input
        name="happenedAt"
        day="start"
        label={t('common.date')}
        value={isOpen ? format.now : activity.statusChangedAt}
      />
    </MenuForm>
  ));
}
