// Tasks as the rows of a card.
import { Badge, classes, EmptyState, Task, Tasks, useLook, type WithChildren } from '../../components';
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
 * which the viewer acts, or the joint action. With `hasButton`, the first task shows its button.
 */
export function ToDos({ all: toDos, hasButton }: { readonly all: readonly ToDo[]; readonly hasButton?: boolean }) {
  if (toDos.length === 0) return <EmptyState icon="check" title={useVisit().t('tasks.none')} />;
  return (
    <Tasks>
      {toDos.map((toDo, index) => (
        <Entry {...toDo} button={hasButton && index === 0 ? toDo.button : undefined} />
      ))}
    </Tasks>
  );
}

function Entry({ due, isDueByDay = false, hasLaterBills = false, as, title, href, go, about, button, ...mark }: ToDo) {
  const note = joinWithDots(about ?? (go === button ? undefined : go), as);
  return (
    <Task title={title} href={href} icon={mark.icon ?? 'tasks'} tone={mark.tone} note={note}>
      {due && <Due at={due} isByDay={isDueByDay} isFirst={hasLaterBills} />}
      {button && <ButtonOfRow>{button}</ButtonOfRow>}
    </Task>
  );
}

/** The whole row is a link, so this only has to look like a button. */
const ButtonOfRow = ({ children }: WithChildren) => <span class={classes('btn', useLook('primary'))}>{children}</span>;
