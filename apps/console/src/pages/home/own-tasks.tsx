import { Card } from '../../components';
import { ToDos } from '../../parts/tasks/rows';
import type { ToDo } from '../../parts/tasks/to-do';
import { useMemberVisit } from '../../visit';

const mostShownTasks = 4;

interface Props {
  readonly toDos: readonly ToDo[];
  /** Set if a task has a card of its own, so that "Nothing to do" would be wrong. */
  readonly hasTaskAbove?: boolean;
  /** Gives the first task a button, unless such a card has one. */
  readonly hasButton?: boolean;
}

/** Below another card, and among an officer's tasks, an invitation says only what to do, such as "Order". */
const withoutOffer = (toDo: ToDo): ToDo => ({ ...toDo, go: toDo.button ?? toDo.go });

/** The most urgent tasks, and a link to all. Only the navigation counts them, since a line here may stand for many. */
export function OwnTasks({ toDos, hasTaskAbove, hasButton = false }: Props) {
  const { t, linkTo } = useMemberVisit();
  if (hasTaskAbove && toDos.length === 0) return null;
  const showsOffers = hasButton && !hasTaskAbove;
  const shown = toDos.slice(0, mostShownTasks);
  return (
    <Card
      title={t('home.yourTasks')}
      action={toDos.length > 0 && <a href={linkTo('tasks')}>{t('home.allTasks')}</a>}
      isFlush
    >
      <ToDos all={showsOffers ? shown : shown.map(withoutOffer)} hasButton={showsOffers} />
    </Card>
  );
}
