import { Card } from '../../components';
import { ToDos } from '../../parts/tasks/rows';
import type { ToDo } from '../../parts/tasks/to-do';
import { useMemberVisit } from '../../visit';

const maxShownTasks = 8;

interface Props {
  readonly toDos: readonly ToDo[];
  /** Set if a task has a card of its own, so that "Nothing to do" would be wrong. */
  readonly hasTaskAbove?: boolean;
}

/** The most urgent tasks, and a link to all. Only the navigation counts them, since a line here may stand for many. */
export function OwnTasks({ toDos, hasTaskAbove }: Props) {
  const { t, linkTo } = useMemberVisit();
  if (hasTaskAbove && toDos.length === 0) return null;
  return (
    <Card
      title={t('home.yourTasks')}
      action={toDos.length > 0 && <a href={linkTo('tasks')}>{t('home.allTasks')}</a>}
      isFlush
    >
      <ToDos all={toDos.slice(0, maxShownTasks)} />
    </Card>
  );
}
