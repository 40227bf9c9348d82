import type { Server } from '@jointly/console-contract';
import { graphql } from '../../../api/graphql';
import { Task, TaskCard } from '../../../components';
import type { PageContent } from '../../../frame';
import { loadMember } from '../../../member';
import { takesPart, type Visit } from '../../../visit';
import { readDay, Totals } from './totals';
import { listToDos } from '../../../parts/tasks/to-do';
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
 * `/my-day`: what waits for others, since when and whom to call, and how much waits for the person, in all associations
 * in which this browser is signed in.
 */
export async function myDay(visit: Visit, server: Server): Promise<PageContent> {
  const { t } = visit;
  // Any moment in the quarter selects it.
  const quarter = visit.format.noonOf(readDay(visit));
  const signIns = await server.everywhere();
  // Each association gets a visit of its own, with the person's rights in that association.
  const visits = await Promise.all(
    signIns.map(({ association, ask }) => loadMember({ ...server, ask }, visit, association)),
  );
  const groups = await Promise.all(
    visits.filter(takesPart).map(async (associationVisit) => ({
      member: associationVisit,
      name: associationVisit.who.association?.name,
      ...(await associationVisit.query(document, { quarter })),
    })),
  );
  const othersTasks = groups.flatMap(({ member: associationVisit, name: association, stuck }) =>
    listOthersTasks(associationVisit, stuck).map((task) => ({ ...task, association })),
  );
  return withHeader(
    { title: t('myDay.title') },
    <>
      <TaskCard title={t('myDay.associations')} action={<a href="/enter">{t('myDay.signInElsewhere')}</a>}>
        {groups.map(({ member: associationVisit, name, me }) => (
          <Task
            title={name}
            href={associationVisit.linkTo()}
            note={t('myDay.taskCount', { count: listToDos(associationVisit, me?.toDo ?? []).length })}
          />
        ))}
      </TaskCard>
      <OthersTasks title={t('tasks.ofOthers')} rows={othersTasks} />
      <Totals groups={groups} />
    </>,
  );
}
