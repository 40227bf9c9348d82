import { Card } from '../../components';
import { ToDos } from '../../parts/tasks/rows';
import type { ToDo } from '../../parts/tasks/to-do';
import { useMemberVisit } from '../../visit';

const mostShown = 8;

/** The most urgent tasks, and a link to all. */
export function OwnTasks({ all }: { readonly all: readonly ToDo[] }) {
  const { t, linkTo } = useMemberVisit();
  return (
    <Card
      title={t('home.yourTasks')}
      count={all.length || undefined}
      action={all.length > 0 && <a href={linkTo('tasks')}>{t('home.allTasks')}</a>}
      isFlush
    >
      <ToDos all={all.slice(0, mostShown)} />
    </Card>
  );
}
