import { Badge, EmptyState, Task, TaskCard } from '../../components';
import { useMemberVisit } from '../../visit';
import { type SectionProps } from './consortium.query';

/** Lists the meetings, the latest first. */
export function Meetings({ of, mostRows = Infinity }: SectionProps & { readonly mostRows?: number }) {
  const { t, format, linkTo } = useMemberVisit();
  return (
    <TaskCard
      title={t('meeting.title')}
      action={
        of.meetings.nodes.length > mostRows && <a href={linkTo('consortia', of.id, 'activity')}>{t('meeting.all')}</a>
      }
      empty={<EmptyState icon="people" title={t('meeting.none')} />}
    >
      {of.meetings.nodes.slice(0, mostRows).map(({ id, title, startsAt, isCancelled, items }) => (
        <Task title={title} href={linkTo('meetings', id)} note={format.dayAndTime(startsAt)}>
          {isCancelled && <Badge>{t('meeting.cancelled')}</Badge>}
          {items.some(({ reportId }) => reportId) && <Badge tone="wait">{t('meeting.countToConfirm')}</Badge>}
        </Task>
      ))}
    </TaskCard>
  );
}
