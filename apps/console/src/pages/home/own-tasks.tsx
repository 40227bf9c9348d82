import { Card } from '../../components';
import { ToDos } from '../../parts/tasks/rows';
import type { ToDo } from '../../parts/tasks/to-do';
import { useMemberVisit } from '../../visit';

const maxShownTasks = 8;

/** The most urgent tasks, and a link to all. */
export function OwnTasks({ toDos }: { readonly toDos: readonly ToDo[] }) {
  const { t, linkTo } = useMemberVisit();
  return (
    <Card
      title={t('home.yourTasks')}
      count={toDos.length || undefined}
      action={toDos.length > 0 && <a href={linkTo('tasks')}>{t('home.allTasks')}</a>}
      isFlush
    >
      <ToDos all={toDos.slice(0, maxShownTasks)} />
    </Card>
  );
}
