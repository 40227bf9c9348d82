// Tasks as the rows of a card.
import { Badge, EmptyState, Task, Tasks } from '../../components';
import { joinWithDots } from '../../texts/join';
import { lastMomentBefore } from '../../texts/moments';
import { useVisit } from '../../visit';
import { isDueToday, isPastDueDay } from '../money/days-overdue';
import type { ToDo } from './to-do';

/** A deadline needs attention on its last three days. */
const urgentDays = 3;

/**
 * "Due 13 Nov". `at` is the first moment after the deadline. With `isByDay`, there is time until the end of that day,
 * as for a bill. `isFirst` says that this is the earliest due day of several bills.
 */
export function Due({ at, isByDay, isFirst }: Readonly<{ at: string; isByDay: boolean; isFirst?: boolean }>) {
  const { t, format } = useVisit();
  const daysLeft = format.daysLeft(at);
  const day = format.shortDay(lastMomentBefore(at));
  const isOverdue = isByDay ? isPastDueDay(format, at) : daysLeft < 0;
  if (isOverdue) return <Badge tone="bad">{t('tasks.overdue', { day })}</Badge>;
  if (!isFirst && isDueToday(format, at)) return <Badge tone="bad">{t('tasks.dueToday')}</Badge>;
  return (
    <Badge tone={daysLeft < urgentDays ? 'bad' : undefined}>
      {t(isFirst ? 'tasks.firstDue' : 'tasks.due', { day })}
    </Badge>
  );
}

/**
 * The note below a title says what the task is `about` or, failing that, what to do (`go`). `as` adds the member for
 * which the viewer acts, or the joint action.
 */
export const ToDos = ({ all: toDos }: { readonly all: readonly ToDo[] }) =>
  toDos.length === 0 ? (
    <EmptyState icon="check" title={useVisit().t('tasks.none')} />
  ) : (
    <Tasks>
      {toDos.map(({ due, isDueByDay = false, hasLaterBills = false, as, title, href, go, about, icon }) => (
        <Task title={title} href={href} icon={icon ?? 'tasks'} note={joinWithDots(about ?? go, as)}>
          {due && <Due at={due} isByDay={isDueByDay} isFirst={hasLaterBills} />}
        </Task>
      ))}
    </Tasks>
  );
