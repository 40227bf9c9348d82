// Tasks as the rows of a card.
import { Badge, EmptyState, Task, Tasks } from '../../components';
import { joinWithDots } from '../../texts/join';
import { lastMomentBefore } from '../../texts/moments';
import { useVisit } from '../../visit';
import type { ToDo } from './to-do';

/** A deadline needs attention on its last three days. */
const urgentDays = 3;

/** "Due 13 Nov". `at` is the first moment after the deadline. */
function Due({ at }: { readonly at: string }) {
  const { t, format } = useVisit();
  const days = format.daysLeft(at);
  const day = format.shortDay(lastMomentBefore(at));
  return <Badge tone={days < urgentDays ? 'bad' : undefined}>{t('tasks.due', { days, day })}</Badge>;
}

export const ToDos = ({ all: toDos }: { readonly all: readonly ToDo[] }) =>
  toDos.length === 0 ? (
    <EmptyState icon="check" title={useVisit().t('tasks.none')} />
  ) : (
    <Tasks>
      {toDos.map(({ due, as, title, href, go, about, icon }) => (
        <Task title={title} href={href} icon={icon ?? 'tasks'} note={joinWithDots(about ?? go, as)}>
          {due && <Due at={due} />}
        </Task>
      ))}
    </Tasks>
  );
