import type { Server } from '@jointly/console-contract';
import { graphql } from '../../../api/graphql';
import { Notice, Task, TaskCard } from '../../../components';
import type { PageContent } from '../../../frame';
import { loadMember } from '../../../member';
import { takesPart, type Visit } from '../../../visit';
import { chooseDay, Totals } from './totals';
import { loadToDos } from '../../../parts/tasks/payments';
import { toDoFields } from '../../../parts/tasks/to-do.query';
import { othersTaskFields, OthersTasks, listOthersTasks } from '../of-others';
import { withHeader } from '../../../parts/page-content';

const document = graphql(
  `
    query MyDay($quarter: DateTime!) {
      totals: quarterTotals(at: $quarter) {
        participants {
          k
          n
        }
        achieved {
          amount
          currency
        }
        saved {
          amount
          currency
        }
      }
      me {
        toDo {
          ...ToDoFields
        }
      }
      stuck {
        ...OthersTaskFields
      }
    }
  `,
  [othersTaskFields, toDoFields],
);

/**
 * `/my-day` is an overview of all associations in which this browser is signed in. It shows the number of the person's
 * tasks in each association, the tasks that wait for other officers, and the totals of a quarter.
 */
export async function myDay(visit: Visit, server: Server): Promise<PageContent> {
  const { t } = visit;
  const signIns = await server.everywhere();
  // Each association gets a visit of its own, with the person's rights in that association.
  const visits = await Promise.all(
    signIns.map(({ association, ask }) => loadMember({ ...server, ask }, visit, association)),
  );
  // This page has no time zone of its own, so the first association says which day it is.
  const day = chooseDay(visits.find(takesPart) ?? visit);
  const groups = await Promise.all(
    visits.filter(takesPart).map(async (associationVisit) => ({
      member: associationVisit,
      name: associationVisit.who.association?.name,
      // The API identifies a quarter by any moment within it.
      ...(await associationVisit.query(document, { quarter: associationVisit.format.noonOf(day) })),
    })),
  );
  const ownTasks = await Promise.all(groups.map(({ member, me }) => loadToDos(member, me?.toDo ?? [])));
  const othersTasks = groups.flatMap(({ member: associationVisit, name: association, stuck }) =>
    listOthersTasks(associationVisit, stuck).map((task) => ({ ...task, association })),
  );
  return withHeader(
    { title: t('myDay.title') },
    <>
      {visits.some(({ answers }) => answers?.areIncomplete) && (
        <Notice tone="bad">{t('waiting.incomplete.text')}</Notice>
      )}
      <TaskCard title={t('myDay.associations')} action={<a href="/enter">{t('myDay.signInElsewhere')}</a>}>
        {groups.map(({ member: associationVisit, name }, index) => (
          <Task
            title={name}
            href={associationVisit.linkTo()}
            note={t('myDay.taskCount', { count: ownTasks[index]?.length ?? 0 })}
          />
        ))}
      </TaskCard>
      <OthersTasks title={t('tasks.ofOthers')} rows={othersTasks} />
      <Totals groups={groups} day={day} />
    </>,
  );
}
